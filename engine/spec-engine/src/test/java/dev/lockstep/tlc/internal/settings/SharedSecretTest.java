package dev.lockstep.tlc.internal.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.lockstep.tlc.SpecException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SharedSecretTest {

  @TempDir private Path directory;

  private SharedSecret read(byte[] content) throws Exception {
    return SharedSecret.read(Files.write(directory.resolve("secret.txt"), content));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void a_byte_order_mark_and_a_last_line_break_make_no_difference(Charset encoding)
      throws Exception {
    byte[] expected = SharedSecret.ofVariable("sésame").orElseThrow().proof();

    for (String text : new String[] {"sésame", "sésame\n", "\uFEFFsésame", "\uFEFFsésame\r\n"}) {
      assertThat(read(text.getBytes(encoding)).proof()).as(text).isEqualTo(expected);
    }
    assertThat(read("sésame2".getBytes(encoding)).proof()).isNotEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\n", "\uFEFF\r\n", " "})
  void an_empty_secret_is_rejected(String text) {
    assertThatExceptionOfType(SpecException.class)
        .isThrownBy(() -> SharedSecret.ofVariable(text))
        .withMessageContaining("the secret is empty")
        .matches(e -> e.file().equals("LOCKSTEP_SECRET"));
  }

  @Test
  void a_large_file_is_rejected() {
    assertThatExceptionOfType(SpecException.class)
        .isThrownBy(() -> read(new byte[5000]))
        .withMessageContaining("at most 4096 bytes")
        .matches(e -> e.file().endsWith("secret.txt"));
  }

  /** The addresses are only values: the test neither listens at them nor connects to them. */
  @Test
  void only_an_address_other_than_loopback_without_a_secret_causes_a_warning() throws Exception {
    Optional<SharedSecret> secret = SharedSecret.ofVariable("sesame");

    for (String bytes : new String[] {"00000000", "c0000201", "00".repeat(16)}) {
      assertThat(warning(bytes, Optional.empty()).orElseThrow())
          .contains("not a loopback address", "--secret-file");
      assertThat(warning(bytes, secret)).isEmpty();
    }
    for (String bytes : new String[] {"7f000001", "7f000002", "00".repeat(15) + "01"}) {
      assertThat(warning(bytes, Optional.empty())).isEmpty();
    }
  }

  private static Optional<String> warning(String bytes, Optional<SharedSecret> secret)
      throws Exception {
    InetAddress host = InetAddress.getByAddress(HexFormat.of().parseHex(bytes));
    return SharedSecret.warningIfExposed(new InetSocketAddress(host, 1), secret, "it is risky");
  }
}
