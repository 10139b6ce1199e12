package dev.lockstep.cli.internal.tlc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.value.TlaValue;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BinaryValuesTest {

  @Test
  void a_value_with_characters_beyond_latin_1_is_read_as_it_was_written() throws IOException {
    List<String> modelValues = List.of("first", "second");
    TlaValue prices = TlaValue.set(List.of(TlaValue.of("5 €"), TlaValue.of("café")));
    TlaValue value =
        TlaValue.record(
            Map.of("menu", TlaValue.function(Map.of(new TlaValue.ModelValue("second"), prices))));
    ByteArrayOutputStream file = new ByteArrayOutputStream();

    BinaryValues.write(value, modelValues, file);

    assertThat(BinaryValues.read(new ByteArrayInputStream(file.toByteArray()), modelValues))
        .isEqualTo(value);
  }
}
