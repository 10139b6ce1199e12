package dev.lockstep.tlc.internal;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

class JsonOutputTest {

  @Test
  void escapes_have_short_forms_or_lower_case_digits() throws IOException {
    StringWriter text = new StringWriter();

    try (JsonGenerator json = JsonOutput.to(text)) {
      json.writeString("a\n\"" + (char) 0x1f + (char) 0x2028 + (char) 0xe9);
    }

    assertThat(text).hasToString("\"a\\n\\\"\\u001f\\u2028" + (char) 0xe9 + "\"");
  }
}
