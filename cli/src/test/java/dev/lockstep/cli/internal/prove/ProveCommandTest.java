package dev.lockstep.cli.internal.prove;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.lockstep.cli.CommandRun;
import dev.lockstep.cli.internal.error.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ProveCommandTest {
  private static final String EXAMPLE = "../examples/lock-server";

  @TempDir Path folder;

  private CommandRun prove(String body, String... options) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("My.tla"),
            "---- MODULE My ----\nEXTENDS LockServer\n" + body + "\n====\n");
    return CommandRun.of(
        Stream.concat(
                Stream.of("prove", "--spec", file.toString(), "--path", EXAMPLE),
                Stream.of(options))
            .toArray(String[]::new));
  }

  @Test
  void an_inductive_invariant_is_proved_and_its_obligations_are_written() {
    CommandRun run =
        CommandRun.of(
            "prove", "--spec", EXAMPLE + "/LockServerProof.tla", "--emit", folder.toString());

    assertThat(run.exitCode()).as("%s", run).isEqualTo(ExitCode.OK);
    assertThat(run.out())
        .contains("LockServerProof  proved", "TypeOK, Mutex, OneGrant, FreeIsUnused");
    assertThat(folder.resolve("LockServerProof")).isDirectoryContaining("glob:**-proved.smt2");
  }

  @Test
  void too_weak_an_invariant_is_inconclusive_with_two_states() throws IOException {
    CommandRun run = prove("THEOREM Spec => [](TypeOK /\\ Mutex)", "--format", "json");

    assertThat(run.exitCode()).as("%s", run).isEqualTo(ExitCode.INCONCLUSIVE);
    JsonNode open = new ObjectMapper().readTree(run.out()).at("/proofs/0/open/0");
    assertThat(open.path("action").asText()).isEqualTo("Acquire");
    assertThat(open.path("subject").asText()).isEqualTo("Mutex");
    assertThat(open.at("/counterexample/trace")).hasSize(2);
  }

  @Test
  void a_false_invariant_is_violated_by_a_run() throws IOException {
    CommandRun run = prove("Idle == holders = {}\nTHEOREM Spec => [](TypeOK /\\ Idle)");

    assertThat(run.exitCode()).as("%s", run).isEqualTo(ExitCode.VIOLATED);
    assertThat(run.out()).containsSubsequence("violated", "Idle", "Grant", "Acquire");
  }

  @Test
  void assumptions_that_contradict_each_other_prove_nothing() throws IOException {
    CommandRun run =
        prove(
            """
            CONSTANTS Admin, Guest, root
            ASSUME root \\in Admin /\\ Admin \\subseteq Guest /\\ root \\notin Guest
            THEOREM Spec => [](TypeOK /\\ Mutex)
            """);

    assertThat(run.exitCode()).as("%s", run).isEqualTo(ExitCode.INCONCLUSIVE);
    assertThat(run.out()).contains("not proved", "assumptions");
  }

  @Test
  void the_bounds_of_a_configuration_are_no_part_of_the_proof() throws IOException {
    Files.writeString(folder.resolve("My.cfg"), "CONSTANTS Client <- One Acquire <- Never");

    CommandRun run =
        prove(
            """
            One == {"c"}
            Never(c) == FALSE /\\ UNCHANGED vars
            THEOREM Spec => [](TypeOK /\\ Mutex)
            """);

    assertThat(run.exitCode()).as("%s", run).isEqualTo(ExitCode.INCONCLUSIVE);
    assertThat(run.out()).contains("Acquire keeps Mutex");
  }

  @Test
  void premises_assumptions_and_replaced_operators_are_listed() throws IOException {
    Files.writeString(folder.resolve("My.cfg"), "CONSTANTS Client = {c1} May <- Anybody");

    CommandRun run =
        prove(
            """
            CONSTANT May(_)
            ASSUME Client # {}
            Anybody(c) == TRUE
            Alone == \\A c, d \\in Client : May(c) => c = d
            THEOREM Spec /\\ Alone => [](TypeOK /\\ Mutex)
            """);

    assertThat(run.exitCode()).as("%s", run).isEqualTo(ExitCode.OK);
    assertThat(run.out()).contains("Mutex (if Alone)", "Client # {}", "May <- Anybody");
  }

  @Test
  void liveness_is_refused_with_its_place() throws IOException {
    CommandRun run = prove("THEOREM Spec => <>free");

    assertThat(run.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(run.err()).contains(folder.resolve("My.tla") + ":3:17: ", "liveness");
  }

  @ParameterizedTest
  @CsvSource({
    "2pc --effort 0, --effort must be",
    "2pc --seed -1, --seed must be",
    "2pc --spec My.tla, exclude each other",
    "2pc --emit pom.xml, needs a directory",
    "2pc --solver ./no-such-solver, cannot start the solver",
    "--spec Missing.tla, there is no file",
    "--spec " + EXAMPLE + "/LockServer.tla, nothing to prove",
    "raft-lease-transfer, has no proof"
  })
  void bad_input_is_explained(String arguments, String message) {
    CommandRun run = CommandRun.of(("prove " + arguments).split(" ", -1));

    assertThat(run.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(run.err()).contains(message);
  }
}
