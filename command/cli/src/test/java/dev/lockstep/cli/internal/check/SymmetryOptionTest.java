package dev.lockstep.cli.internal.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.CommandRun;
import dev.lockstep.cli.internal.error.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class SymmetryOptionTest {

  private static final String CLOCKS =
      """
      ---- MODULE Clocks ----
      EXTENDS Naturals
      CONSTANT Node
      VARIABLE clock
      Init == clock = [n \\in Node |-> 0]
      Next == \\E n \\in Node : clock' = [clock EXCEPT ![n] = (@ + 1) % 10]
      Spec == Init /\\ [][Next]_clock
      Moves == <>(\\E n \\in Node : clock[n] = 1)
      ====
      """;

  @TempDir private Path directory;

  private CommandRun check(int nodes, String config, String... options) throws IOException {
    String names =
        IntStream.rangeClosed(1, nodes).mapToObj(i -> "n" + i).collect(Collectors.joining(", "));
    Path module = Files.writeString(directory.resolve("Clocks.tla"), CLOCKS);
    Files.writeString(
        directory.resolve("Clocks.cfg"),
        "SPECIFICATION Spec CONSTANT Node = {%s} %s".formatted(names, config));
    return CommandRun.of(List.of("check", "--spec", module.toString()), options);
  }

  @Test
  void a_large_check_suggests_the_option_without_failing_a_strict_run() throws IOException {
    CommandRun run = check(5, "", "--strict");

    assertThat(run.exitCode()).isEqualTo(ExitCode.OK);
    assertThat(run.out()).contains("holds; 100,000 distinct");
    assertThat(run.err()).contains("note: the model is symmetric in Node", "up to 120");
  }

  @Test
  void the_option_reduces_the_states_and_reports_the_sets() throws IOException {
    CommandRun run = check(2, "", "--symmetry", "--strict", "--format", "json");

    assertThat(run.exitCode()).isEqualTo(ExitCode.OK);
    assertThat(run.json().get("distinct").asInt()).isEqualTo(55);
    assertThat(run.json().at("/symmetry/used").asBoolean()).isTrue();
    assertThat(run.json().at("/symmetry/sets")).hasToString("[[\"n1\",\"n2\"]]");
  }

  @Test
  void temporal_properties_are_checked_without_the_symmetry() throws IOException {
    CommandRun run = check(2, "PROPERTY Moves", "--symmetry");

    run.assertViolated().contains("Moves");
    assertThat(run.err()).contains("--symmetry is not used", "temporal properties");
  }
}
