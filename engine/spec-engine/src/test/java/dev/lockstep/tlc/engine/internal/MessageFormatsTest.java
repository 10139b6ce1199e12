package dev.lockstep.tlc.engine.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.text.SimpleDateFormat;
import java.util.Date;
import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class MessageFormatsTest {

  @ParameterizedTest
  @ValueSource(longs = {1_700_000_040_000L, 1_700_000_040_999L, 1_720_000_001_500L})
  @SuppressWarnings("JavaUtilDate") // TLC passes this type.
  void a_time_looks_as_it_does_in_tlc(long millis) {
    String pattern = "yyyy-MM-dd HH:mm:ss";
    Date time = new Date(millis);

    assertThat(new MessageFormats.Times(pattern).format(time))
        .isEqualTo(new SimpleDateFormat(pattern, Locale.ROOT).format(time));
  }
}
