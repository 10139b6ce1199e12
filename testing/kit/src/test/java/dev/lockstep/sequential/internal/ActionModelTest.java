package dev.lockstep.sequential.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.lockstep.api.Design;
import dev.lockstep.api.Result;
import dev.lockstep.tlc.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests histories against specs whose actions have parameters, and no variable for results. */
final class ActionModelTest {

  private static final Design JAR = Design.of("design/Jar.tla");
  private static final Design SLOTS = Design.of("design/Slots.tla");

  @TempDir Path folder;

  /** Checks operations of the form {@code name argument response}, where {@code ?} is a timeout. */
  private Result check(Design design, String operations) throws IOException {
    var text = new StringBuilder();
    int process = 0;
    for (String operation : operations.replace('`', '"').split("; ", -1)) {
      String[] words = operation.split(" ", -1);
      String line = "{\"process\":%d,\"type\":\"%s\",\"f\":\"%s\",\"value\":%s}\n";
      boolean isUnknown = words[2].equals("?");
      text.append(line.formatted(process, "invoke", words[0], words[1]))
          .append(
              line.formatted(
                  process++, isUnknown ? "info" : "ok", words[0], isUnknown ? null : words[2]));
    }
    return design.checkHistory(Files.writeString(folder.resolve("history.ndjson"), text));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          add null true; count null 1                  | HOLDS
          add null true; count null 0                  | VIOLATED
          count null 0; add null ?; count null 1       | HOLDS
          add null ?; count null 1; count null 0       | VIOLATED
          take null false; count null 0                | HOLDS
          add null false; count null 0                 | VIOLATED
          take null true; count null 0                 | VIOLATED
          add null true; count null null               | VIOLATED
          """)
  void an_operation_is_a_step_or_a_justified_refusal(String operations, Verdict verdict)
      throws IOException {
    assertThat(check(JAR, operations).verdict()).isEqualTo(verdict);
  }

  @Test
  @Tag("ci")
  void a_list_holds_the_arguments_and_null_is_nil() throws IOException {
    check(SLOTS, "put [`x`,`a`] null; get `x` `a`; get [`y`] null").assertHolds();
    check(SLOTS, "put [`x`,`a`] null; get `x` null").assertViolated();
  }

  @Test
  @Tag("ci")
  void hidden_actions_may_happen_between_operations() throws IOException {
    check(JAR.withHidden(1, "Clear"), "add null true; count null 0").assertHolds();
  }

  @Test
  void a_response_that_may_be_an_echo_or_a_refusal_is_bad_input() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> check(JAR, "count `refused` `refused`"))
        .withMessageContaining("log the argument as [\"refused\"]");
  }

  @Test
  void an_operation_must_fit_an_action() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> check(JAR, "drop null true"))
        .withMessageContaining("must name one action of module Jar");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> check(JAR, "count [1,2] 0"))
        .withMessageContaining("the value lists more arguments");
  }
}
