package dev.lockstep.cli.internal.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.common.internal.text.TextFormats;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandOutputTest {

  @ParameterizedTest
  @CsvSource({
    "0, 0.0 s",
    "449, 0.4 s",
    "9940, 9.9 s",
    "9999, 10 s",
    "59400, 59 s",
    "59600, 1 min 0 s",
    "185000, 3 min 5 s"
  })
  void durations_are_rounded_to_readable_units(long millis, String text) {
    assertThat(TextFormats.duration(Duration.ofMillis(millis))).isEqualTo(text);
  }

  @Test
  void numbers_have_thousands_separators() {
    assertThat(TextFormats.number(8013025)).isEqualTo("8,013,025");
    assertThat(TextFormats.number(94)).isEqualTo("94");
    assertThat(TextFormats.number(-123_000)).isEqualTo("-123,000");
  }
}
