package dev.lockstep.cli.internal.prove;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.cli.CommandRun;
import dev.lockstep.cli.internal.error.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ProveCommandTest {
  private static final String EXAMPLE = "../../examples/lock-server";

  @TempDir Path folder;

  private CommandRun prove(String body, String... options) throws IOException {
    Path file = write("My.tla", "---- MODULE My ----\nEXTENDS LockServer\n" + body + "\n====\n");
    return CommandRun.of(List.of("prove", "--spec", file.toString(), "--path", EXAMPLE), options);
  }

  @Test
  void an_inductive_invariant_is_proved_and_its_obligations_are_written() throws IOException {
    Path scripts = Files.createDirectory(folder.resolve("LockServerProof"));
    Path outdated = Files.createFile(scripts.resolve("0001-1-open.smt2"));
    Path notes = Files.createFile(scripts.resolve("0001-notes-open.smt2"));

    CommandRun run =
        CommandRun.of(
            "prove",
            "--spec",
            EXAMPLE + "/LockServerProof.tla",
            "--strict",
            "--emit",
            folder.toString());

    run.assertSucceeded()
        .contains("LockServerProof  proved", "TypeOK, Mutex, OneGrant, FreeIsUnused")
        .contains("Spec of the module LockServer", "assumes: Client is a set", "(complete)");
    assertThat(scripts).isDirectoryContaining("glob:**-proved.smt2");
    assertThat(outdated).doesNotExist();
    assertThat(notes).exists();
  }

  @Test
  @Tag("ci")
  void a_non_inductive_invariant_is_inconclusive_with_a_counterexample_to_induction()
      throws IOException {
    CommandRun run = prove("THEOREM Spec => [](TypeOK /\\ Mutex)", "--format", "json");

    assertThat(run.exitCode()).as("%s", run).isEqualTo(ExitCode.INCONCLUSIVE);
    JsonNode open = run.json().at("/proofs/0/open/0");
    assertThat(open.path("action").asText()).isEqualTo("Acquire");
    assertThat(open.path("subject").asText()).isEqualTo("Mutex");
    assertThat(open.at("/counterexample/trace")).hasSize(2);
  }

  @Test
  void a_false_invariant_is_violated_by_a_run() throws IOException {
    CommandRun run = prove("Idle == holders = {}\nTHEOREM Spec => [](TypeOK /\\ Idle)");

    run.assertViolated().containsSubsequence("violated", "Idle", "Grant", "Acquire");
  }

  @Test
  @Tag("ci")
  void assumptions_that_contradict_each_other_prove_nothing() throws IOException {
    CommandRun run =
        prove(
            """
            CONSTANTS Admin, Guest, root
            ASSUME root \\in Admin /\\ Admin \\subseteq Guest /\\ root \\notin Guest
            THEOREM Spec => [](TypeOK /\\ Mutex)
            """);

    run.assertInconclusive().contains("not proved", "assumptions");
  }

  @Test
  @Tag("ci")
  void the_bounds_of_a_configuration_are_not_used_in_the_proof() throws IOException {
    write("My.cfg", "CONSTANTS Client <- One Acquire <- Never");

    CommandRun run =
        prove(
            """
            One == {"c"}
            Never(c) == FALSE /\\ UNCHANGED vars
            THEOREM Spec => [](TypeOK /\\ Mutex)
            """);

    run.assertInconclusive().contains("Acquire keeps Mutex");
  }

  @Test
  @Tag("ci")
  void premises_assumptions_and_replaced_operators_are_listed() throws IOException {
    write("My.cfg", "CONSTANTS Client = {c1} May <- Anybody");

    CommandRun run =
        prove(
            """
            CONSTANT May(_)
            ASSUME Client # {}
            Anybody(c) == TRUE
            Alone == \\A c, d \\in Client : May(c) => c = d
            THEOREM Spec /\\ Alone => [](TypeOK /\\ Mutex)
            """);

    run.assertSucceeded().contains("Mutex (if Alone)", "Client # {}", "May <- Anybody");
  }

  @Test
  @Tag("ci")
  void unproved_properties_get_warnings_and_strict_makes_them_inconclusive() throws IOException {
    write(
        "Base.tla",
        """
        ---- MODULE Base ----
        EXTENDS Naturals
        CONSTANT N
        ASSUME N \\in Nat /\\ N > 2
        VARIABLE n
        Spec == n = 0 /\\ [][n' = (n + 1) % N]_n
        Other == n = 1 /\\ [][n' = n]_n
        TypeOK == n \\in 0..N
        Small == n < 2
        Returns == []<>(n = 0)
        THEOREM Spec => []TypeOK
        THEOREM Spec => Returns
        ====
        """);
    write("My.cfg", "CONSTANT N = 1 SPECIFICATION Other INVARIANTS TypeOK Small PROPERTY Returns");

    Path module =
        write(
            "My.tla",
            "---- MODULE My ----\nEXTENDS Base\nTHEOREM Spec => []TypeOK /\\ Small\n====\n");

    CommandRun run =
        CommandRun.of("prove", "--spec", module.toString(), "--strict", "--format", "json");

    assertThat(run.exitCode()).as("%s", run).isEqualTo(ExitCode.INCONCLUSIVE);
    JsonNode proof = run.json().at("/proofs/0");
    assertThat(proof.path("module").asText()).isEqualTo("Base");
    assertThat(proof.at("/theorems/0/properties/1").asText()).isEqualTo("Small (initially)");
    assertThat(proof.at("/modelChecks/0/constants/N").asInt()).isEqualTo(3);
    assertThat(proof.path("warnings").valueStream().map(JsonNode::asText))
        .satisfiesExactly(
            text -> assertThat(text).contains("invariant Small", "only for the initial states"),
            text -> assertThat(text).contains("property Returns", "not checked"),
            text -> assertThat(text).contains("SPECIFICATION Other", "not checked"),
            text -> assertThat(text).contains("Base.tla:12:1", "not checked"),
            text -> assertThat(text).contains("does not use the configuration's values"));
  }

  @Test
  @Tag("ci")
  void a_theorem_is_not_proved_if_the_configuration_contradicts_an_inferred_assumption()
      throws IOException {
    write("My.cfg", "CONSTANTS Client = {c1} Nil = 7");

    CommandRun run = prove("CONSTANT Nil ASSUME Nil \\notin Client THEOREM Spec => [](Nil # 0)");

    run.assertInconclusive().contains("contradicts the assumption that Nil differs");
  }

  @Test
  @Tag("ci")
  void large_constants_are_made_small_for_the_model_check() throws IOException {
    write("My.cfg", "CONSTANTS Client = {c1} Max = 2000000000");

    CommandRun run =
        prove(
            """
            INSTANCE Naturals
            CONSTANT Max ASSUME Max \\in Nat
            THEOREM Spec => [](TypeOK /\\ \\A i \\in 1..Max : free => i > 0)\
            """,
            "--strict");

    run.assertSucceeded().contains("(complete)", "Max = 3");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the solver is a shell script")
  void a_proof_that_the_model_checker_refutes_is_reported_as_a_bug() throws IOException {
    Path solver = write("liar", "#!/bin/sh\ncat >/dev/null\necho unsat\n");
    assertThat(solver.toFile().setExecutable(true)).isTrue();
    write("My.cfg", "CONSTANT Client = {c1}");

    CommandRun run =
        prove("Idle == holders = {} THEOREM Spec => []Idle", "--solver", solver.toString());

    assertThat(run.exitCode()).as("%s", run).isEqualTo(ExitCode.INTERNAL_ERROR);
    assertThat(run.out()).containsSubsequence("not proved", "Idle", "Grant(c1)", "Acquire(c1)");
    assertThat(run.err()).contains("bug");
  }

  @Test
  void a_theorem_about_fairness_is_rejected_with_its_location() throws IOException {
    CommandRun run = prove("THEOREM Spec => WF_free(Next)");

    run.assertBadInput().contains(folder.resolve("My.tla") + ":3:17: ", "claims fairness");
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
    "raft-node, has no proof"
  })
  void bad_input_is_explained(String arguments, String message) {
    CommandRun run = CommandRun.of(("prove " + arguments).split(" ", -1));

    run.assertBadInput().contains(message);
  }

  private Path write(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text);
  }
}
