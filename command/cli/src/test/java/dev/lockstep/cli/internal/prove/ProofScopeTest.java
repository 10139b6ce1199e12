package dev.lockstep.cli.internal.prove;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.CommandRun;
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

/** Tests that a verdict is about the spec and the statements that the user asked for. */
@Tag("ci")
final class ProofScopeTest {

  private static final String BALLOTS =
      """
      EXTENDS Integers
      VARIABLE x
      Ballot == Nat \\ {0}
      Few == 1..2
      Wide == -1..2
      First == 1
      Two == 2
      Init == x = First
      Next == x' \\in Ballot
      Spec == Init /\\ [][Next]_x
      Inv == x \\in Nat /\\ x > 0
      """;

  @TempDir Path folder;

  private Path write(String name, String body) throws IOException {
    return Files.writeString(
        folder.resolve(name + ".tla"), "---- MODULE " + name + " ----\n" + body + "\n====\n");
  }

  private static CommandRun prove(Path file, String... options) {
    return CommandRun.of(List.of("prove", "--effort", "1", "--spec", file.toString()), options);
  }

  private CommandRun prove(String body, String config, String... options) throws IOException {
    Files.writeString(folder.resolve("My.cfg"), config);
    return prove(write("My", body), options);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Ballot <- Few", "Ballot = {1, 2}", "Ballot <- [My] Few", "Nat <- Few"})
  void a_subset_of_an_infinite_set_is_only_a_bound(String entry) throws IOException {
    prove(BALLOTS, "CONSTANT " + entry, "--invariant", "Inv", "--strict").assertSucceeded();
  }

  @ParameterizedTest
  @ValueSource(strings = {"Ballot <- Wide", "Ballot = {0, 1}", "Nat <- Wide", "First <- [My] Two"})
  void any_other_replacement_describes_another_spec(String entry) throws IOException {
    prove(BALLOTS, "CONSTANT " + entry, "--invariant", "Inv")
        .assertInconclusive()
        .contains("and the proof covers only the original definition");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "x' = IF x \\in Ballot THEN x + 1 ELSE 0; Ballot <- Many; false",
        "x' = IF x \\in Nat THEN x + 1 ELSE 0; Nat <- Many; false",
        "x' = IF x \\in Ballot THEN x + 1 ELSE 1; Ballot <- Few; true",
        "x \\in Ballot /\\ x' = x + 1; Ballot <- Many; true",
        "Next; Nat <- Few Ballot <- Filtered; true",
        "\\E n \\in {1, 2} : Exceed(n); Above <- FewAbove; true",
        "Exceed(x); Above <- FewAbove; false"
      })
  void a_bound_is_silent_only_if_the_configured_behaviours_are_covered(
      String step, String entries, boolean covered) throws IOException {
    String body =
        BALLOTS
            + """
            Many == 1..9000
            Filtered == {n \\in Nat : n > 0 /\\ n < 3}
            Above(n) == {k \\in Nat : k > n}
            FewAbove(n) == {k \\in 0..3 : k > n}
            Exceed(n) == x' \\in Above(n)
            """;

    CommandRun run =
        prove(
            body + "Step == " + step,
            "INIT Init NEXT Step CONSTANT " + entries,
            "--invariant",
            "Inv");

    (covered ? run.assertSucceeded() : run.assertInconclusive())
        .contains(covered ? "My  proved (" : "proved for the module as written, not as configured");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--invariant=Low", "--infer"})
  void a_violation_says_that_it_ignores_the_bounds(String option) throws IOException {
    prove(BALLOTS + "Low == x < 2\nOne == {1}", "INVARIANT Low CONSTANT Ballot <- One", option)
        .assertViolated()
        .containsPattern("spec: Spec of the module My|This is a run of Spec")
        .contains("ignores the configuration's bounds (Ballot)");
  }

  @Test
  void a_type_invariant_before_the_initial_condition_is_not_enumerated() throws IOException {
    String body =
        """
        EXTENDS Naturals
        VARIABLES f, x
        TypeOK == f \\in [1..30 -> Nat] /\\ x \\in Nat
        Init == f = [i \\in 1..30 |-> 0] /\\ x < 2
        Spec == TypeOK /\\ Init /\\ [][UNCHANGED <<f, x>>]_<<f, x>>
        Low == x < 2
        Zero == x = 0
        """;

    prove(body, "", "--invariant", "Low").assertSucceeded().contains("model checked: 2 states");
    prove(body, "", "--invariant", "Zero").assertViolated().contains("x = 1");
  }

  @Test
  void a_value_that_breaks_the_condition_of_a_choose_is_a_replacement() throws IOException {
    String body =
        """
        CONSTANT V
        VARIABLE x
        None == CHOOSE v : v \\notin V
        Init == x \\in V
        Next == x' \\in V
        Inv == x # None
        """;

    prove(body, "CONSTANT V = {a, b} None = a", "--invariant", "Inv")
        .assertInconclusive()
        .contains("The configuration replaces None");
    prove(body, "CONSTANT V = {a, b} None = c", "--invariant", "Inv", "--strict").assertSucceeded();
  }

  @ParameterizedTest
  @ValueSource(strings = {"--all", "--infer"})
  void a_violating_run_whose_fairness_is_unconfirmed_is_mentioned(String option)
      throws IOException {
    String body = BALLOTS + "Fair == Spec /\\ WF_x(x > 0 /\\ x' = 0)\nOne == x = 1\n";

    prove(body + "THEOREM Fair => []One", "", option)
        .assertInconclusive()
        .contains("A run that violates One was found, but");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "WF_<<x, h>>(Stay); false",
        "WF_x(Stay); true",
        "\\A n \\in {x} : WF_x(Go(n)); false",
        "Each({x}); false",
        "Each({0}); true",
        "Mapped!Fair; false",
        "Renamed!Fair; true"
      })
  @Tag("long")
  void fairness_that_only_resembles_an_action_of_next_may_exclude_a_run(
      String fairness, boolean violated) throws IOException {
    write("Base", "VARIABLE v\nFair == WF_v(v = 0 /\\ v' = 1)");
    String body =
        """
        EXTENDS Integers
        VARIABLES x, h
        Mapped == INSTANCE Base WITH v <- 0
        Renamed == INSTANCE Base WITH v <- x
        Stay == x = 1 /\\ x' = 1
        Go(n) == x' = n
        Each(S) == \\A n \\in S : WF_x(n # x /\\ S = {1} /\\ Go(0))
        Next == x' = 1 \\/ Stay \\/ \\E n \\in {x} : Go(n)
        Spec == x = 0 /\\ [][Next]_x /\\ %s
        History == h = 0 /\\ [][h' = h]_<<x, h>>
        THEOREM Spec /\\ History => [](x = 0)
        """
            .formatted(fairness);

    assertThat(prove(body, "").out()).contains(violated ? "My  violated" : "My  not proved");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "UNION {[1..n -> S] : n \\in 0..2}; true",
        "{<<>>} \\cup [1..1 -> S] \\cup {s \\in S \\X S : s[1] = s[2]}; true",
        "UNION {[1..n -> IF 7 \\in S THEN {8} ELSE S] : n \\in 0..2}; false",
        "UNION {[m..n -> S] : m, n \\in 0..2}; false"
      })
  void sequences_may_be_bounded(String sequences, boolean isBound) throws IOException {
    String body =
        """
        EXTENDS Naturals, Sequences
        VARIABLE q
        BoundedSeq(S) == %s
        Init == q = <<>>
        Next == q \\in Seq({1}) /\\ q' = Append(q, 1)
        Short == Len(q) <= 2
        TypeOK == q \\in Seq({1})
        Inv == \\A i \\in 1..Len(q) : q[i] = 1
        """
            .formatted(sequences);

    CommandRun run =
        prove(
            body, "CONSTANT Seq <- BoundedSeq CONSTRAINT Short", "--invariant", "Inv", "--strict");

    if (isBound) {
      run.assertSucceeded();
      // TLC also checks the state after the last step, in which q is longer than the bound.
      prove(folder.resolve("My.tla"), "--invariant", "TypeOK")
          .assertInconclusive()
          .contains("not as configured");
    } else {
      run.assertInconclusive().contains("The configuration replaces Seq");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "x \\in Nat /\\ {x} \\subseteq Ballot; K = 1 Nat <- Many; not as configured",
        "CASE x > 1 -> x \\in Nat [] OTHER -> x = 1; K = 1 Nat <- Many; not as configured",
        "\\A n \\in Ballot : x + n > 0; K = 1 Ballot <- Many; My  proved (",
        "\\E n \\in Ballot : n = x + 1; K = 1 Ballot <- Many; not as configured",
        "x \\in {k \\in Int : \\E n \\in Nat : n = k + 1}; K = 1 Nat <- Many; not as configured",
        "LET F(S) == {x + 1 \\in S} IN TRUE \\in F(Nat); K = 1 Nat <- Many; not as configured",
        "LET F(S) == S \\cup {-1} IN <<x>> \\in [{1} -> F(Nat)]; K = 1 Nat <- Many; not as"
            + " configured",
        "{} \\in {{k + 1} \\ Nat : k \\in {x}}; K = 1 Nat <- Many; not as configured",
        "<<0>> \\in [{1} \\cup ({x + 1} \\ Nat) -> {0}]; K = 1 Nat <- Many; not as configured",
        "<<x>> \\in UNION {[1..n -> Nat] : n \\in {1}}; K = 1 Nat <- Many; not as configured",
        "TRUE; K <- Least Ballot <- FromK Other <- Few; not as configured",
        "TRUE; K = 1 Ballot <- Filtered Above <- AnyWide; The configuration replaces Above"
      })
  @Tag("long")
  void a_bound_may_also_change_a_claim_or_another_bound(String claim, String entries, String result)
      throws IOException {
    String body =
        BALLOTS
            + """
            CONSTANT K
            ASSUME K \\in Int
            Many == 1..9000
            Other == Nat
            Least == IF 3 \\in Other THEN 1 ELSE 0
            FromK == K..2
            Above(n) == {k \\in Nat : k > n}
            AnyWide(n) == Wide
            Filtered == {k \\in Wide : k \\in Above(0)}
            Step == IF x < 9000 THEN x' = x + 1 ELSE Next
            Goal == x > 0 /\\ %s
            """
                .formatted(claim);

    assertThat(prove(body, "INIT Init NEXT Step CONSTANT " + entries, "--invariant", "Goal").out())
        .contains(result);
  }

  @Test
  void a_bound_that_enables_a_violating_step_is_not_proved() throws IOException {
    String body = BALLOTS + "Guarded == x' = IF 3 \\notin Ballot THEN 0 ELSE 1";

    prove(body, "INIT Init NEXT Guarded CONSTANT Ballot <- Few", "--invariant", "Inv")
        .assertInconclusive()
        .contains("Inv is false for the spec that the configuration describes");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--invariant=Big", "--infer"})
  void a_run_of_the_written_module_does_not_violate_the_configured_spec(String option)
      throws IOException {
    String config = "INIT Init NEXT Stay INVARIANT Big CONSTANT First <- Two";

    prove(BALLOTS + "Stay == x' = x\nBig == x > 1", config, option)
        .assertInconclusive()
        .contains("Big is false for the module as written");
  }

  @Test
  void a_theorem_with_a_smaller_subscript_is_not_covered() throws IOException {
    String body =
        """
        VARIABLES x, y
        Init == x = 0 /\\ y = 0
        Next == x' = 1 /\\ y' = y
        Spec == Init /\\ [][Next]_<<x, y>>
        Loose == Init /\\ [][Next]_x
        Inv == y = 0
        THEOREM Spec => []Inv
        THEOREM Loose => []Inv
        """;

    prove(body, "", "--infer").assertInconclusive().contains("left out: Loose => []Inv");
  }

  @Test
  void an_inherited_lemma_is_checked_as_it_is_stated() throws IOException {
    String theorem = "THEOREM Spec => [](TypeOK /\\ Inv)";
    Path base =
        write(
            "BaseProof",
            """
            EXTENDS Naturals
            VARIABLE x
            Spec == x = 0 /\\ [][x' = 1]_x
            TypeOK == x \\in {0, 1}
            Inv == x \\in Nat
            Low == x < 2
            LEMMA Inv => Low
            """
                + theorem);

    prove(base, "--infer", "--strict").assertInconclusive().contains("not proved as stated");
    prove("EXTENDS BaseProof\n" + theorem, "", "--strict")
        .assertInconclusive()
        .contains("not proved as stated");
  }

  @Test
  void an_inherited_spec_does_not_hide_that_of_the_extending_module() throws IOException {
    write("Base", BALLOTS);
    String body = "EXTENDS Base\nOwn == Init /\\ [][Next \\/ x' = 0]_x\n";

    prove(body + "THEOREM Own => []Inv", "", "--invariant", "Inv").assertViolated();
    prove(body, "", "--invariant", "Inv").assertBadInput().contains("Own", "SPECIFICATION");
    prove(body, "SPECIFICATION Spec", "--invariant", "Inv").assertSucceeded();
  }

  @Test
  void the_spec_of_a_theorem_keeps_its_further_conjuncts() throws IOException {
    write("Base", BALLOTS);
    String body =
        """
        EXTENDS Base
        Loose == Init /\\ [][Next \\/ x' = 0]_x
        Own == Loose /\\ [][x' # 0]_x
        THEOREM Own => []Inv
        """;

    prove(body, "", "--invariant", "Inv").assertInconclusive();
  }

  @Test
  void further_conjuncts_distinguish_a_spec_from_the_inherited_one() throws IOException {
    write("Base", BALLOTS + "One == x = 1");
    String restricted = "EXTENDS Base\nOwn == Spec /\\ [][x' = 1]_x\nTHEOREM Own => []One\n";
    String fair = "EXTENDS Base\nOwn == Spec /\\ WF_x(Next)\nTHEOREM Own => []Inv\n";
    String second = "THEOREM Spec => []Inv";

    prove(restricted, "", "--invariant", "One").assertInconclusive();
    prove(restricted + second, "", "--invariant", "One").assertBadInput().contains("SPECIFICATION");
    prove(fair + second, "", "--invariant", "Inv").assertSucceeded();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "THEOREM Init /\\ [][Next]_x /\\ [][x' = 1]_x => []One",
        "THEOREM LET Own == Spec /\\ [][x' = 1]_x IN Own => []One",
        "THEOREM \\A n \\in {1} : Init /\\ [][x' = n]_x => []One",
        "Own(n) == Spec /\\ [][x' = n]_x\nTHEOREM Own(1) => []One",
        "Own(n) == Spec /\\ [][x' = n]_x\nTHEOREM \\A n \\in {1} : Own(n) => []One"
      })
  void a_restricted_spec_needs_no_name_to_differ_from_the_inherited_one(String theorem)
      throws IOException {
    write("Base", BALLOTS + "One == x = 1");

    prove("EXTENDS Base\n" + theorem, "", "--invariant", "One")
        .assertBadInput()
        .contains("SPECIFICATION");
  }

  @Test
  void an_invariant_may_pass_an_action_to_an_operator_that_only_tests_if_it_is_enabled()
      throws IOException {
    String body =
        BALLOTS
            + """
            Can(action) == ENABLED action
            Does(action) == Can(action) /\\ action
            Reset == x > 0 /\\ x' = 1
            Always == Inv /\\ Can(Reset)
            Sometimes == Can(x = 1 /\\ Reset)
            Step == Can(Reset) /\\ Does(Reset)
            """;

    prove(body, "", "--invariant", "Always").assertSucceeded();
    prove(body, "", "--invariant", "Sometimes").assertViolated();
    prove(body, "", "--invariant", "Step").assertBadInput().contains("is not a state predicate");
  }

  @Test
  void a_named_premise_is_not_part_of_the_spec() throws IOException {
    write("Base", BALLOTS);
    String body = "EXTENDS Base\nCalm == [][x' = 1]_x\nTHEOREM Spec /\\ Calm => [](x = 1)";

    prove(body, "", "--invariant", "Inv").assertSucceeded();
  }

  @Test
  void generated_names_neither_collide_with_the_users_nor_hide_them() throws IOException {
    String body =
        BALLOTS
            + """
            Small_0 == 0
            Small_I == 0
            Small_Next == 0
            Inferred == INSTANCE Naturals
            Step == x' = 2
            THEOREM Spec => []Inv
            """;

    prove(body, "INIT Init NEXT Step INVARIANT Inv", "--infer")
        .assertInconclusive()
        .contains(
            "partly proved",
            "spec: Init /\\ [][Step]_<<x>> of the module My\n",
            "the goal is the invariants of the configuration");
  }

  @Test
  void a_run_names_the_configured_next_state_relation() throws IOException {
    String body = BALLOTS + "Step == Next /\\ x' > 1\nOne == x = 1";

    prove(body, "INIT Init NEXT Step", "--invariant", "One")
        .assertViolated()
        .contains("after Step");
  }

  @Test
  void a_definition_that_is_only_named_seq_has_its_bound_checked() throws IOException {
    String body =
        """
        EXTENDS Integers
        VARIABLE x
        Seq(S) == [{1} -> S] \\cup [{1, 2} -> Nat]
        BoundedSeq(S) == UNION {[1..n -> S] : n \\in 0..2}
        Init == x = 0
        Last == \\E q \\in Seq({0}) : x' = IF 1 \\in DOMAIN q THEN 0 ELSE -1
        Next == IF x < 9000 THEN x' = x + 1 ELSE Last
        Inv == x >= 0
        """;

    prove(body, "CONSTANT Seq <- BoundedSeq", "--invariant", "Inv", "--strict")
        .assertInconclusive()
        .contains("The configuration replaces Seq");
  }

  @Test
  void a_constant_operator_asks_for_a_configuration() throws IOException {
    prove(BALLOTS + "CONSTANT F(_)\nTHEOREM Init /\\ [][x' = F(x)]_x => []Inv", "")
        .assertBadInput()
        .contains("--config");
  }

  @Test
  void inference_suggests_that_a_placeholder_is_outside_its_set() throws IOException {
    String body =
        """
        CONSTANTS Job, None
        VARIABLES job, busy
        Init == job = None /\\ busy = FALSE
        Next == job' \\in Job /\\ busy' = TRUE
        Inv == job \\in Job => busy
        """;

    prove(body, "", "--infer", "--invariant", "Inv")
        .assertInconclusive()
        .contains("ASSUME None \\notin Job");
  }
}
