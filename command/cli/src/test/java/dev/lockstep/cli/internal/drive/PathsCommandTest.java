package dev.lockstep.cli.internal.drive;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.cli.CommandRun;
import dev.lockstep.cli.internal.error.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PathsCommandTest {

  @TempDir Path directory;

  @Test
  void the_paths_have_the_minimum_total_length_and_the_output_says_so() {
    CommandRun run = CommandRun.of("paths", "lamport-clock");
    assertThat(run.err()).isEmpty();
    run.assertSucceeded()
        .isEqualTo(
            """
            lamport-clock small  2,197 states, 7,332 steps
              3,177 paths with 18,354 steps cover all edges; the longest has 6
              starts and steps add up to 21,531, which is the minimum
            """);
  }

  @Test
  void the_written_paths_are_reproducible_and_are_behaviours_of_the_spec() throws Exception {
    Path once = directory.resolve("once.ndjson");
    Path again = directory.resolve("again.ndjson");
    List<String> paths =
        List.of("paths", "lamport-clock", "--cover", "actions", "--seed", "7", "--out");
    for (Path file : new Path[] {once, again}) {
      assertThat(CommandRun.of(paths, file.toString()).exitCode()).isEqualTo(ExitCode.OK);
    }
    assertThat(Files.mismatch(once, again)).isEqualTo(-1);
    CommandRun validated = CommandRun.of("validate", "lamport-clock", once.toString());
    validated.assertSucceeded().contains("holds");
  }

  @Test
  void the_file_passes_strict_validation_even_if_an_action_changes_a_variable_only_sometimes()
      throws Exception {
    String spec = directory.resolve("Lamp.tla").toString();
    String file = directory.resolve("lamp.ndjson").toString();
    Files.writeString(
        Path.of(spec),
        """
        ---- MODULE Lamp ----
        EXTENDS Integers
        VARIABLES uses, on, broken
        Init == uses = 0 /\\ on = FALSE /\\ broken = FALSE
        Press == uses < 2 /\\ uses' = uses + 1 /\\ on' = TRUE /\\ UNCHANGED broken
        Drop == uses = 2 /\\ uses' = 3 /\\ broken' \\in BOOLEAN /\\ UNCHANGED on
        Next == Press \\/ Drop
        ====
        """);
    Files.writeString(directory.resolve("Lamp.cfg"), "INIT Init NEXT Next");
    CommandRun.of("paths", "--spec", spec, "--out", file);

    CommandRun validated = CommandRun.of("validate", "--spec", spec, "--strict", file);

    validated.assertSucceeded().doesNotContain("warning");
  }

  @Test
  @Tag("ci")
  void json_is_one_document_with_the_counts() throws Exception {
    CommandRun run = CommandRun.of("paths", "two-phase-commit", "--format=json");
    JsonNode document = run.json();
    assertThat(document.path("states").asLong()).isEqualTo(12_960);
    assertThat(document.path("edges").asLong()).isEqualTo(96_096);
    assertThat(document.path("minimum").asLong()).isEqualTo(210_785);
    assertThat(document.path("ratio").asDouble()).isBetween(1.0, 1.001);
    assertThat(document.path("longest").asInt()).isLessThanOrEqualTo(100);
  }

  @Test
  void partial_coverage_of_a_spec_is_inconclusive() {
    CommandRun run = CommandRun.of("paths", "two-phase-commit", "--budget-states", "100");
    run.assertInconclusive()
        .contains("inconclusive: only a part of the spec is covered: the limit of 100 states");
  }

  @Test
  void a_single_path_is_reported_in_the_singular() {
    assertThat(CommandRun.of("paths", "lamport-clock", "--cover", "actions").out())
        .containsPattern("\\b1 path with [0-9]+ steps covers all actions");
  }

  @Test
  void an_invalid_number_is_explained_without_java_type_names() {
    CommandRun fraction = CommandRun.of("watch", "2pc", "-", "--idle-timeout", "0.2");
    fraction.assertBadInput().contains("--idle-timeout: '0.2' is not a whole number");
    assertThat(CommandRun.of("paths", "2pc", "--max-length", "99999999999").err())
        .contains("--max-length: '99999999999' has too many digits");
    assertThat(CommandRun.of("simulate", "2pc", "--loss", "5%").err())
        .contains("--loss: '5%' is not a number");
  }

  @Test
  void bad_input_says_what_to_do() {
    CommandRun near = CommandRun.of("paths", "two-phase-commit", "--max-length", "3");
    near.assertBadInput().contains("some of the edges are 19 steps away");
    assertThat(CommandRun.of("paths").err()).contains("a protocol is needed");
    assertThat(CommandRun.of("paths", "--spec", "My.tla").err())
        .contains("there is no file My.tla");
    assertThat(CommandRun.of("paths", "lamport-clock", "--config", "My.cfg").err())
        .contains("--config and --path require --spec");
    assertThat(CommandRun.of("paths", "lamport-clok").err()).contains("lamport-clock");
    assertThat(CommandRun.of("paths", "lamport-clock", "--out", "/no/such/place/x").err())
        .contains("the directory of this file does not exist");
  }
}
