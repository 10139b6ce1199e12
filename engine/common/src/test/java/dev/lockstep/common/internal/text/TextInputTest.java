package dev.lockstep.common.internal.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import org.junit.jupiter.api.Test;

class TextInputTest {

  @Test
  void only_the_marks_at_the_start_of_a_line_are_removed_whatever_the_size_of_a_read()
      throws IOException {
    byte[] text = "\uFEFF\uFEFFa\n\uFEFFb\uFEFF\n\uFEFC\n\uFF01\n\uFEFF".getBytes(UTF_8);
    for (int size = 1; size <= text.length; size++) {
      InputStream input = TextInput.withoutMarks(new ByteArrayInputStream(text));
      var read = new ByteArrayOutputStream();
      byte[] buffer = new byte[size + 1];
      for (int count = 0; count >= 0; count = input.read(buffer, 1, size)) {
        read.write(buffer, 1, count);
      }

      assertThat(read.toString(UTF_8))
          .as("size %d", size)
          .isEqualTo("a\nb\uFEFF\n\uFEFC\n\uFF01\n");
    }
  }

  @Test
  void the_place_of_an_invalid_byte_is_not_confused_with_a_character_that_looks_like_one()
      throws IOException {
    byte[] bytes = "\uFEFF\uFFFD\uF7E9?x".getBytes(UTF_8);
    bytes[bytes.length - 2] = (byte) 0xe9;

    TextInput.Decoded decoded = TextInput.decodeWithErrors(bytes);

    assertThat(decoded.text()).isEqualTo("\uFFFD\uF7E9\uF7E9x");
    assertThat(decoded.invalid().stream()).containsExactly(2);
  }
}
