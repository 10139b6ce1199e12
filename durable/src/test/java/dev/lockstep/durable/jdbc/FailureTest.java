package dev.lockstep.durable.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A failure keeps its causes, and versions of the library read each other's. */
class FailureTest {

  /** What version 0.1 reads a failure as. */
  record Earlier(String type, String message) {}

  private final Failure failure =
      Failure.of(new IllegalStateException("no way", new IOException("\"expired\" \uD83D")));

  @Test
  void it_is_read_as_it_was_stored() {
    assertThat(Failure.read(failure.stored())).isEqualTo(failure);
  }

  @Test
  void an_earlier_version_reads_type_and_message() throws IOException {
    assertThat(new ObjectMapper().readValue(failure.stored(), Earlier.class))
        .isEqualTo(new Earlier("java.lang.IllegalStateException", "no way"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"type\":\"T\",\"message\":\"m\"}",
        "{\"Type\":\"T\",\"Message\":\"m\"}",
        "{\"Failure\":{\"message\":\"m\",\"type\":\"T\"}}",
        "[\"dev.lockstep.durable.jdbc.Failure\",{\"type\":\"T\",\"message\":\"m\"}]"
      })
  void what_an_earlier_version_wrote_with_any_mapper_is_read(String stored) {
    assertThat(Failure.read(stored)).isEqualTo(new Failure("T", "m"));
  }

  @Test
  void a_long_chain_keeps_its_root_and_a_circle_ends() {
    Exception root = new IOException("the root");
    Exception outer = root;
    for (int i = 0; i < 2000; i++) {
      outer = new Exception("layer " + i, outer);
    }
    root.initCause(outer);

    assertThat(Failure.read(Failure.of(outer).stored()).toString())
        .startsWith("java.lang.Exception: layer 1999")
        .endsWith("caused by java.io.IOException: the root");
  }
}
