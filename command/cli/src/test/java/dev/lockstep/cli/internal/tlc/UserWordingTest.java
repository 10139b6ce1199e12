package dev.lockstep.cli.internal.tlc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.CommandRun;
import dev.lockstep.cli.internal.error.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a spec which quotes TLC or Lockstep has the result of a spec that does not. */
class UserWordingTest {

  /** The text of a TLA+ string, in which each phrase would begin a line if it were not escaped. */
  private static final String PHRASES =
      String.join(
          "\\n",
          "java.lang.OutOfMemoryError: Java heap space, memory ran out, it was interrupted",
          "The exception was a java.lang.OutOfMemoryError",
          "The exception was a java.io.IOException: full",
          "Error: This was a Java StackOverflowError",
          "Evaluating invariant Inv failed. Overflow when computing the number of elements",
          "line 99999999999, col 1 to line 1, col 1 of module M %1% %s",
          "While working on the initial state: x",
          "The error occurred when TLC was evaluating the nested");

  private static final String ASSERTION =
      "The first argument of Assert evaluated to FALSE; the second argument was: no";

  private static final String SPEC =
      """
      ---- MODULE M ----
      EXTENDS Integers, TLC
      VARIABLE x
      Fault == FAULT
      Init == x = 0
      Next == x' = 1 - x
      BadInit == x = 1 /\\ Fault
      BadNext == Fault /\\ Next
      Spec == Init /\\ [][Next]_x /\\ WF_x(Next)
      Moves == <>(x = 1)
      ====
      """;

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"auto", "tlc"})
  void a_false_assertion_is_a_violation_and_keeps_its_message(String engine) throws IOException {
    write(assertion(PHRASES), "INIT Init NEXT BadNext");

    CommandRun run = check(engine);

    assertThat(run.exitCode()).isEqualTo(ExitCode.VIOLATED);
    assertThat(run.out()).contains(PHRASES);
  }

  @Tag("ci")
  @ParameterizedTest
  @CsvSource({
    "auto, INIT Init NEXT BadNext, false",
    "tlc,  INIT Init NEXT BadNext, false",
    "auto, INIT Init NEXT Next INVARIANT Fault, false",
    "tlc,  INIT Init NEXT Next INVARIANT Fault, false",
    "auto, INIT BadInit NEXT Next, false",
    "auto, INIT Init NEXT BadNext, true",
    "tlc,  INIT Init NEXT Next INVARIANT Fault, true"
  })
  void no_string_changes_an_exit_code(String engine, String config, boolean simulates)
      throws IOException {
    List<Integer> ofAssertion = exitCodes(assertion("no"), config, engine, simulates);
    List<Integer> ofError = exitCodes(error("no"), config, engine, simulates);

    assertThat(ofAssertion).startsWith(ExitCode.VIOLATED);
    assertThat(ofError).startsWith(ExitCode.BAD_INPUT);
    assertThat(exitCodes(assertion(PHRASES), config, engine, simulates)).isEqualTo(ofAssertion);
    assertThat(exitCodes(error(PHRASES), config, engine, simulates)).isEqualTo(ofError);
    assertThat(exitCodes(error(ASSERTION), config, engine, simulates)).isEqualTo(ofError);
  }

  @ParameterizedTest
  @ValueSource(strings = {"auto", "tlc"})
  void a_name_changes_no_verdict(String engine) throws IOException {
    write(
        "Assert(x = 0, [OutOfMemoryError |-> 1])\nStackOverflowError == Fault",
        "INIT Init NEXT Next INVARIANT StackOverflowError");

    assertThat(check(engine).exitCode()).isEqualTo(ExitCode.VIOLATED);
  }

  @Test
  void a_comment_in_the_configuration_causes_no_warning() throws IOException {
    write("x = 1", "SPECIFICATION Spec PROPERTY Moves _POSSIBLE Fault \\* no CONSTRAINT");

    assertThat(check("auto", "--strict").exitCode()).isEqualTo(ExitCode.OK);
  }

  private static String assertion(String text) {
    return "Assert(x = 0, \"%s\")".formatted(text);
  }

  private static String error(String text) {
    return "IF x = 0 THEN TRUE ELSE x = \"%s\"".formatted(text);
  }

  /** Returns the exit codes of the verbs {@code check} and {@code tlc}. */
  private List<Integer> exitCodes(String fault, String config, String engine, boolean simulates)
      throws IOException {
    write(fault, config);
    // Only TLC applies a limit below the default, so such a limit selects that engine.
    String limit = engine.equals("tlc") ? "999999" : "1000000";
    TlcMain tlc =
        new TlcMain(new PrintWriter(new StringWriter()), new Properties(), folder, List.of());
    return simulates
        ? List.of(
            check(engine, "--simulate", "--seed=1").exitCode(),
            tlc.run(List.of("-simulate", "num=1", "-seed", "1", "-maxSetSize", limit, "M")))
        : List.of(check(engine).exitCode(), tlc.run(List.of("-maxSetSize", limit, "M")));
  }

  private void write(String fault, String config) throws IOException {
    Files.writeString(folder.resolve("M.tla"), SPEC.replace("FAULT", fault));
    Files.writeString(folder.resolve("M.cfg"), config + "\n");
  }

  private CommandRun check(String engine, String... options) {
    return CommandRun.of(
        List.of("check", "--spec=" + folder.resolve("M.tla"), "--workers=1", "--engine=" + engine),
        options);
  }
}
