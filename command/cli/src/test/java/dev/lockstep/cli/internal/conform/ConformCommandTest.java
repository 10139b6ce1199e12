package dev.lockstep.cli.internal.conform;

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

class ConformCommandTest {

  @TempDir Path folder;

  @Test
  void conforming_code_holds_with_exit_code_0() {
    CommandRun run = conform("--model", "small");
    assertThat(run.err()).isEmpty();
    run.assertSucceeded()
        .contains("two-phase-commit small  holds")
        .contains(
            "12,960 states and 96,096 edges, the same in code and spec, as many as TLC counts")
        .contains("all 16 actions taken on both sides:", "TMCommit ")
        .endsWith("holds: code and spec are the same in 1 model\n");
  }

  @Test
  void diverging_code_is_violated_with_exit_code_1_and_a_counterexample() {
    CommandRun run = CommandRun.of("conform", "lamport-clock", "--mutant", "receive-without-max");
    run.assertViolated()
        .contains("The code takes the step to another state than the spec: Receive(p2, ")
        .contains("clock[p2]: the spec has 2, the code 1")
        .contains("How to get there:")
        .endsWith("violated: code and spec differ\n");
  }

  @Test
  void json_is_one_document_with_the_counts_and_the_divergence() throws Exception {
    CommandRun run = conform("--model=small", "--mutant=commit-on-some-votes", "--format=json");
    JsonNode document = run.json();
    assertThat(document.path("verdict").asText()).isEqualTo("violated");
    JsonNode model = document.path("models").path(0);
    assertThat(model.path("pinnedStates").asLong()).isEqualTo(12_960);
    assertThat(model.path("pinnedEdges").asLong()).isEqualTo(96_096);
    JsonNode divergence = model.path("divergence");
    assertThat(divergence.path("kind").asText()).isEqualTo("not-allowed");
    assertThat(divergence.path("action").asText()).isEqualTo("TMCommit");
    assertThat(divergence.path("falseConjunct").path("text").asText()).isEqualTo("tmPrepared = RM");
    assertThat(divergence.path("run")).hasSize(4);
    assertThat(divergence.path("run").path(3).path("state").path("tmPrepared").path(0).asText())
        .isEqualTo("rm1");
    assertThat(divergence.path("observed").path("tmLog").asText()).isEqualTo("committed");
  }

  @Test
  void a_budget_that_runs_out_ends_with_exit_code_3() {
    CommandRun run = conform("--model", "small", "--budget-states", "10");
    run.assertInconclusive()
        .contains("the limit of 10 states was reached")
        .contains("use --checkpoint FILE to be able to resume later");
  }

  @Test
  @Tag("ci")
  void an_unfinished_comparison_resumes_with_the_command_that_it_prints() {
    String file = folder.resolve("half.json").toString();
    CommandRun first = conform("--model=no-loss", "--budget-states=2000", "--checkpoint", file);
    assertThat(first.exitCode()).isEqualTo(ExitCode.INCONCLUSIVE);
    String next = "lockstep conform two-phase-commit --model no-loss --recover " + file;
    assertThat(first.out()).contains("to go on: " + next + "\n");
    CommandRun resumed = CommandRun.of(next.substring("lockstep ".length()).split(" "));
    assertThat(resumed.err()).isEmpty();
    resumed.assertSucceeded().contains("5,224 states and 35,916 edges, the same");
    assertThat(folder.resolve("half.json")).doesNotExist();
  }

  @Test
  void a_checkpoint_that_cannot_be_used_is_bad_input() throws Exception {
    Path file = Files.writeString(folder.resolve("there.json"), "{}");
    String[][] commands = {
      {"--model=small", "--checkpoint", file.toString()},
      {"--model=small", "--recover", file.toString()},
      {"--model=small", "--recover", folder.resolve("missing.json").toString()},
      {"--model=small", "--checkpoint", folder.resolve("no/such/folder.json").toString()},
      {"--model=small", "--scenario", folder.resolve("no/such/run.ndjson").toString()},
      {"--checkpoint", folder.resolve("all.json").toString()}
    };
    for (String[] options : commands) {
      CommandRun run = conform(options);
      run.assertBadInput().contains("lockstep conform: ").doesNotContain("Exception");
    }
    assertThat(file).hasContent("{}");
  }

  @Test
  void the_path_to_a_divergence_can_be_written_replayed_and_validated() throws Exception {
    String file = folder.resolve("wrong.ndjson").toString();
    List<String> wrong =
        List.of("conform", "two-phase-commit", "--model=small", "--mutant=presumes-abort");
    CommandRun found = CommandRun.of(wrong, "--scenario", file);
    found
        .assertViolated()
        .contains(
            "to replay it step by step: lockstep conform two-phase-commit --model small --mutant"
                + " presumes-abort --replay "
                + file);

    CommandRun replayed = CommandRun.of(wrong, "--replay", file, "--step");
    replayed
        .assertViolated()
        .contains("1  TMPrepare", "   both: ", "RMRestart(rm1): code and spec differ")
        .contains("   code: rmState[rm1]: \"crashed\" -> \"aborted\"")
        .contains("   spec: rmState[rm1]: \"crashed\" -> \"prepared\"")
        .endsWith("violated: code and spec differ\n");

    CommandRun right = conform("--replay", file);
    right.assertSucceeded().endsWith("holds: code and spec take the same steps\n");

    JsonNode document = CommandRun.of(wrong, "--replay", file, "--format=json").json();
    assertThat(document.path("verdict").asText()).isEqualTo("violated");
    JsonNode last = document.path("steps").path(document.path("steps").size() - 1);
    assertThat(last.path("same").asBoolean()).isFalse();
    assertThat(last.path("code").path("rmState").path("rm1").asText()).isEqualTo("aborted");

    CommandRun validated = CommandRun.of("validate", "two-phase-commit", file);
    validated.assertViolated().contains("RMRestart(rm1)");
  }

  @Test
  void a_scenario_that_cannot_be_replayed_is_bad_input() throws Exception {
    Path other =
        Files.writeString(
            folder.resolve("other.ndjson"),
            "{\"lockstep-trace\":1,\"spec\":\"LamportClock\",\"protocol\":\"lamport-clock\","
                + "\"constants\":{\"Process\":[\"p1\"]}}\n");
    CommandRun protocol = conform("--replay", other.toString());
    protocol.assertBadInput().contains(":1: this is a scenario of lamport-clock");
    CommandRun constants = CommandRun.of("conform", "lamport-clock", "--replay", other.toString());
    constants.assertBadInput().contains("no model has these constants");
    Path text = Files.writeString(folder.resolve("text.ndjson"), "hello\n");
    assertThat(CommandRun.of("conform", "lamport-clock", "--replay", text.toString()).exitCode())
        .isEqualTo(ExitCode.BAD_INPUT);
    assertThat(CommandRun.of("conform", "lamport-clock", "--step").err())
        .contains("--step requires --replay");
  }

  @Test
  void steps_that_a_replay_does_not_reach_are_counted_in_a_warning() throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("early.ndjson"),
            """
            {"lockstep-trace":1,"spec":"TwoPhaseCommit","constants":{"RM":["rm1","rm2"]}}
            {"action":"TMCommit","args":[]}
            {"action":"TMPrepare","args":[]}
            """);
    CommandRun run = conform("--replay", file.toString(), "--strict");

    run.assertInconclusive().contains("1 later step of the scenario could not be replayed");
  }

  @Test
  void unknown_names_are_usage_errors_with_a_suggestion() {
    assertThat(CommandRun.of("conform", "two-phase-comit").err())
        .contains("did you mean 'two-phase-commit'?");
    assertThat(conform("--model", "smal").err()).contains("did you mean 'small'?");
    CommandRun twin = conform("--model", "no-answer");
    twin.assertBadInput().contains("not one that code is compared with").contains("small");
    CommandRun mutant = conform("--mutant", "presume-abort");
    mutant.assertBadInput().contains("Did you mean 'presumes-abort'?");
    assertThat(conform("--workers", "0").exitCode()).isEqualTo(ExitCode.BAD_INPUT);
  }

  /** Runs {@code conform} on the protocol two-phase-commit. */
  private static CommandRun conform(String... arguments) {
    return CommandRun.of(List.of("conform", "two-phase-commit"), arguments);
  }
}
