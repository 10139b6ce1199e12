package dev.lockstep.cli.internal.prove;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.cli.CommandRun;
import dev.lockstep.cli.internal.error.ExitCode;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code prove} on modules that were written for TLAPS, or that have no theorem. */
@Tag("ci")
final class ProveTlapsModulesTest {

  /** A spec in which {@code Safe} is true, but inductive only together with {@code Equal}. */
  private static final String PAIR =
      """
      VARIABLES a, b
      vars == <<a, b>>
      Init == a = 0 /\\ b = 0
      Next == a < 3 /\\ a' = a + 1 /\\ b' = b + 1
      Safe == b <= 3
      """;

  @TempDir Path folder;

  private CommandRun prove(String body, String... options) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("My.tla"),
            "---- MODULE My ----\nEXTENDS Integers, TLAPS, NaturalsInduction\n"
                + body
                + "\n====\n");
    return CommandRun.of(List.of("prove", "--effort", "1", "--spec", file.toString()), options);
  }

  @Test
  void an_invariant_is_not_proved_if_the_configuration_replaces_an_action() throws IOException {
    Files.writeString(folder.resolve("My.cfg"), "INIT Init\nNEXT Next\nCONSTANT Next <- Jump\n");
    String body = PAIR + "Equal == a = b\nJump == a' = a /\\ b' = 7";

    CommandRun plain = prove(body, "--invariant", "Equal");
    CommandRun inferred =
        prove(body, "--invariant", "Equal", "--infer", "--out", folder.toString());

    assertThat(List.of(plain, inferred))
        .allSatisfy(
            run -> {
              assertThat(run.exitCode()).as("%s", run).isEqualTo(3);
              assertThat(run.out())
                  .contains("replaces Next, and the proof covers only the original");
            });
  }

  @ParameterizedTest
  @CsvSource({
    "Step <- Jump, 3, but Equal is false for the spec that the configuration describes",
    "Both <- Jump, 3, but Equal is false for the spec that the configuration describes",
    "Step <- [My] Jump, 3, but Equal is false for the spec that the configuration describes",
    "Spec <- Jumps, 3, 'replaces Spec, and the proof covers only the original'",
    "Step <- Rest, 3, 'My  partly proved for the module as written, not as configured ('"
  })
  void a_theorem_is_not_plainly_proved_if_the_configuration_changes_the_spec(
      String replacement, int exitCode, String message) throws IOException {
    Files.writeString(folder.resolve("My.cfg"), "CONSTANT " + replacement);

    CommandRun run =
        prove(
            PAIR
                + """
                Step == Next \\/ UNCHANGED vars
                Both == Step /\\ a < 2
                Spec == Init /\\ [][Both]_vars
                Jump == a' = a /\\ b' = 7
                Jumps == Init /\\ [][Jump]_vars
                Rest == UNCHANGED vars
                Equal == a = b
                THEOREM Spec => []Equal
                """);

    assertThat(run.exitCode()).as("%s", run).isEqualTo(exitCode);
    assertThat(run.out()).contains(message);
  }

  @Test
  void a_lemma_that_holds_only_in_reachable_states_is_not_reported_as_proved() throws IOException {
    prove(
            PAIR
                + """
                TypeOK == a \\in 0..3 /\\ b \\in Int
                Equal == a = b
                Natural == b >= 0
                LEMMA Valid == TypeOK /\\ Equal => Natural
                LEMMA Invalid == Equal => Safe
                THEOREM Init /\\ [][Next]_vars => [](TypeOK /\\ Equal /\\ Natural /\\ Safe)
                """)
        .assertInconclusive()
        .contains(
            "My  partly proved, with 1 lemma only for reachable states (",
            "The lemma at My.tla:12:1 is not proved as stated")
        .doesNotContain("Valid");
  }

  @Test
  void no_definition_turns_off_the_check_of_assumptions() throws IOException {
    Files.writeString(
        folder.resolve("My.tla"),
        "---- MODULE My ----\nEXTENDS Integers\n"
            + PAIR
            + "ASSUME 1 = 2\nSmall_ProverChecksAssumptions == TRUE\n====");
    SpecSource source = new SpecSource("My", List.of(folder), "My.cfg", "INIT Init NEXT Next");

    assertThatThrownBy(() -> Spec.load(source).close()).isInstanceOf(SpecException.class);
  }

  @Test
  void false_and_unprovable_candidates_are_dropped() throws IOException {
    CommandRun run =
        prove(
            PAIR
                + """
                Equal == a = b
                Inv == Equal /\\ a <= 3 /\\ a < 2
                Stays == a = 0
                Undefined == <<1>>[a + 7] = 1
                LEMMA Wrong == Safe => Stays
                """,
            "--invariant",
            "Safe",
            "--strict",
            "--format",
            "json");

    assertThat(run.exitCode()).as("%s", run).isZero();
    JsonNode proof = run.json().at("/proofs/0");
    assertThat(proof.path("supporting").valueStream().map(JsonNode::asText))
        .contains("Equal")
        .doesNotContain("Inv", "Stays", "Undefined");
    assertThat(proof.at("/leftOut/0/name").asText()).isEqualTo("Wrong");
    assertThat(proof.at("/leftOut/0/cause").asText()).isEqualTo("unrequested");
  }

  @Test
  void a_candidate_that_short_runs_do_not_refute_proves_no_false_invariant() throws IOException {
    CommandRun run =
        prove(
            """
            VARIABLE n
            Spec == n = 0 /\\ [][n' = n + 1]_n
            Inv == n < 1000000
            Safe == n # 2000000
            LEMMA Inv /\\ [n' = n + 1]_n => Inv' OMITTED
            LEMMA Inv => Safe OBVIOUS
            """,
            "--invariant",
            "Safe");

    run.assertInconclusive().contains("not proved", "cannot use Inv", "Next keeps Inv");
  }

  @Test
  void a_named_invariant_gets_its_missing_lemmas_and_no_file_is_written() throws IOException {
    CommandRun run =
        prove(PAIR + "THEOREM a = a", "--invariant", "Safe", "--strict", "--format", "json");

    assertThat(run.exitCode()).as("%s", run).isZero();
    JsonNode proof = run.json().at("/proofs/0");
    assertThat(proof.at("/inference/lemmas/1/name").asText()).isEqualTo("Lemma1");
    assertThat(proof.at("/leftOut/0/cause").asText()).isEqualTo("unrequested");
    assertThat(folder.toFile().list()).containsExactly("My.tla");
  }

  @Test
  void a_fruitless_search_for_lemmas_keeps_the_counterexample_to_induction() throws IOException {
    CommandRun run =
        prove(
            "VARIABLE n\nSpec == n = 0 /\\ [][n' = n + 2]_n\nSafe == n # 500001",
            "--invariant",
            "Safe");

    run.assertInconclusive().contains("keeps Safe", "n = 499999", "--infer searches further");
  }

  @Test
  void a_false_candidate_does_not_violate_a_true_theorem() throws IOException {
    CommandRun run = prove(PAIR + "TypeInv == a = 0\nTHEOREM Init /\\ [][Next]_vars => []Safe");

    run.assertInconclusive().contains("Next keeps Safe").doesNotContain("violated");
  }

  @Test
  void the_configuration_names_the_spec_of_an_invariant() throws IOException {
    Files.writeString(folder.resolve("My.cfg"), "INIT Late NEXT Next");

    CommandRun run = prove(PAIR + "Late == a = 0 /\\ b = 1", "--invariant", "Safe");

    run.assertViolated().contains("this run breaks Safe", "b = 4");
  }

  @Test
  void a_module_whose_theorems_are_left_out_is_only_partly_proved() throws IOException {
    CommandRun run =
        prove(
            PAIR
                + """
                Spec == Init /\\ [][Next]_vars /\\ WF_vars(Next)
                AXIOM \\A S : S \\subseteq S
                Equal == a = b /\\ a <= 3
                THEOREM Ends == Spec => (a = 1 ~> [](a = 3))
                LEMMA Sets == ASSUME NEW F(_) PROVE F(1) = F(1) OBVIOUS
                USE DEF vars
                THEOREM Spec => []Safe
                  <1>1. Init => Equal BY DEF Init, Equal
                  <1> HIDE DEF vars
                  <1>2. QED BY <1>1, NatInduction, PTL
                """);

    assertThat(run.exitCode()).as("%s", run).isEqualTo(ExitCode.INCONCLUSIVE);
    assertThat(run.out())
        .containsSubsequence(
            "partly proved",
            "theorem: Safe",
            "also proved and used: Equal",
            "left out: Ends (My.tla:11:1)",
            "liveness",
            "left out: Sets (My.tla:12:1)",
            "does not use the assumption at My.tla:9:1");
  }

  @Test
  void the_replacement_of_a_group_of_invariants_is_model_checked() throws IOException {
    Files.writeString(folder.resolve("My.cfg"), "CONSTANT Inv <- Other");

    CommandRun run =
        prove(
            PAIR
                + """
                Equal == a = b
                Inv == Equal /\\ Safe
                Other == a < 2
                THEOREM Init /\\ [][Next]_vars => []Inv
                """);

    assertThat(run.exitCode()).as("%s", run).isEqualTo(ExitCode.INCONCLUSIVE);
    assertThat(run.out()).contains("but Inv is false for the spec that the configuration");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "FRequires(n) == n > 5",
        "FRequires(n) == TRUE FEquals(n) == F(n) = 1",
        "RECURSIVE G(_) G(n) == G(n - 1) GDecreases(n) == G(n + 1) < G(n)"
      })
  @Tag("long")
  void a_definition_may_have_the_name_of_a_contract_by_chance(String definitions)
      throws IOException {
    prove(PAIR + "F(n) == n + 1\n" + definitions + "\nInv == F(a) > 0", "--invariant", "Inv")
        .assertSucceeded()
        .contains("named like contracts");
  }

  @Test
  void a_lemma_is_not_proved_as_stated_by_a_contract_that_holds_only_when_reachable()
      throws IOException {
    prove(
            """
            VARIABLE a
            F(n) == n
            FRequires(n) == TRUE
            FEquals(n) == 0
            TypeOK == a \\in Nat
            Zero == F(a) = 0
            LEMMA TypeOK => Zero
            THEOREM a = 0 /\\ [][a' = a]_a => [](TypeOK /\\ Zero)
            """)
        .assertInconclusive()
        .contains("only for reachable states");
  }

  @Test
  void enabled_is_refused_if_an_instance_reaches_it_through_a_module_without_variables()
      throws IOException {
    Files.writeString(folder.resolve("Lib.tla"), "---- MODULE Lib ----\nCan(A) == ENABLED A\n====");
    Files.writeString(
        folder.resolve("Two.tla"),
        "---- MODULE Two ----\nEXTENDS Lib\nVARIABLES x, y\nP == Can(x' = 1 /\\ y' = 2)\n====");

    prove(PAIR + "I == INSTANCE Two WITH x <- a, y <- a\nTHEOREM Init /\\ [][Next]_vars => []~I!P")
        .assertBadInput()
        .contains("ENABLED in an instantiated module");
  }

  @Test
  void the_output_names_the_variables_to_which_a_lemma_gives_no_type() throws IOException {
    prove(PAIR + "LEMMA a \\in Nat /\\ b > 0 /\\ Next => b' > 1")
        .assertSucceeded()
        .contains("assumes: the lemma at My.tla:8:1 is only about values of b that");
  }

  @ParameterizedTest
  @CsvSource({
    "Init == a = 0 Next == a' = a, Missing, the invariant Missing is not defined",
    "Init == a = 0 Next == a' = a, Next, is not a state predicate",
    "Safe == a = 0, Safe, 'neither Spec, nor Init and Next'"
  })
  void a_wrong_request_is_explained(String definitions, String invariant, String message)
      throws IOException {
    prove("VARIABLE a " + definitions, "--invariant", invariant).assertBadInput().contains(message);
  }
}
