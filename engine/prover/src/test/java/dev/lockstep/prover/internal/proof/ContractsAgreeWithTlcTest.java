package dev.lockstep.prover.internal.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.prover.internal.run.CatalogProofs;
import dev.lockstep.prover.internal.solver.SmtSolver;
import dev.lockstep.prover.internal.tactic.AttemptPortfolio;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.value.TlaValue;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the prover with TLC on {@code ENABLED}, on operators with contracts, and on the
 * constructs of paged tables. For each formula, the prover must prove the value that TLC computes
 * in each state, and must not prove the opposite.
 */
@Tag("ci")
final class ContractsAgreeWithTlcTest {
  private static final String MODULE =
      """
      ---- MODULE Small ----
      EXTENDS Integers, TLC
      VARIABLES x, y
      Init == x \\in 0..3 /\\ y = 1
      Next == UNCHANGED <<x, y>>
      Spec == Init /\\ [][Next]_<<x, y>>
      RECURSIVE Floor(_, _)
      Floor(limit, n) == IF n <= limit THEN n ELSE Floor(limit, n - 1)
      FloorRequires(limit, n) == limit >= 0
      FloorEquals(limit, n) == IF n <= limit THEN n ELSE limit
      FloorDecreases(limit, n) == n
      Twice(r) == r.a + r.a
      TwiceRequires(r) == "a" \\in DOMAIN r
      TwiceEquals(r) == 2 * r.a
      Take(n) == IF n > 1 THEN x' = n /\\ x' < 3 ELSE y' \\in 1..n
      TakeRequires(n) == n >= 0
      %s
      ====
      """;

  private static final List<String> FORMULAS =
      List.of(
          "ENABLED (x > 1 /\\ x' = 0)",
          "ENABLED (x' \\in 1..x /\\ y' = x' + y /\\ y' > 2)",
          "ENABLED (x' = 2 /\\ UNCHANGED <<x, y>>)",
          "ENABLED (\\E n \\in 0..x : (x' = n /\\ n > 2) \\/ (y' = n /\\ x = 0))",
          "ENABLED (CASE x = 0 -> x' = 1 [] x = 1 -> x' \\in {} [] OTHER -> x' = 3 /\\ x' > x)",
          "ENABLED (x' = 0 /\\ ~ENABLED (x' = x /\\ x' > 1))",
          "ENABLED <<x' = 1>>_x",
          "ENABLED <<x' \\in 1..x /\\ y' = y>>_<<x, y>>",
          "ENABLED Take(x)",
          "Floor(y + 1, x + 1) = 2 /\\ Floor(x, 3) < 3",
          "Twice([a |-> x] @@ [a |-> 7, b |-> TRUE]) > 3",
          "(CHOOSE f \\in {[n \\in 0..x |-> n + y]} : TRUE)[x] = 3",
          "(CHOOSE f \\in {[n \\in 0..a |-> n + b] : a \\in {x}, b \\in {y}} : f[0] = 1)[x] > 2",
          "(CHOOSE n \\in {k + y : k \\in 0..x} : \\A k \\in 0..x : n >= k + y) = 3");

  @Test
  void the_prover_proves_the_value_that_tlc_computes(@TempDir Path directory) throws Exception {
    String definitions =
        IntStream.range(0, FORMULAS.size())
            .mapToObj(i -> "F" + i + " == " + FORMULAS.get(i) + "\n")
            .collect(Collectors.joining());
    Files.writeString(directory.resolve("Small.tla"), MODULE.formatted(definitions));
    SpecSource source =
        new SpecSource("Small", List.of(directory), "Small.cfg", "INIT Init NEXT Next");
    try (Spec tlc = Spec.load(source);
        SmtSolver solver = SmtSolver.bundled()) {
      for (int i = 0; i < FORMULAS.size(); i++) {
        StringBuilder truth = new StringBuilder("FALSE");
        for (SpecState state : tlc.initialStates()) {
          if (tlc.evaluate("F" + i, state).equals(TlaValue.of(true))) {
            truth.append(" \\/ x = ").append(state.get("x"));
          }
        }
        for (String relation : List.of("=", "#")) {
          String theorem =
              "TypeOK == x \\in 0..3 /\\ y = 1\nInv == F%d %s (%s)\nTHEOREM Spec => [](TypeOK /\\ Inv)"
                  .formatted(i, relation, truth);
          ProofObligations obligations =
              TheoremsTest.translate(MODULE.formatted(definitions + theorem), directory);

          assertThat(CatalogProofs.firstOpen(obligations, new AttemptPortfolio(solver, 1, 0)))
              .as("%s %s (%s)", FORMULAS.get(i), relation, truth)
              .matches(open -> open.isEmpty() == relation.equals("="));
        }
      }
    }
  }

  @Test
  void a_contract_may_use_an_invariant_after_a_step_with_parameters(@TempDir Path directory)
      throws Exception {
    String module =
        """
        ---- MODULE Small ----
        EXTENDS Integers
        VARIABLE x
        Spec == x = 0 /\\ [][\\E n \\in Nat : x' = n]_x
        IsNatural == x >= 0
        Positive(n) == IF x < 0 THEN 0 ELSE x + n
        PositiveRequires(n) == n >= 0
        PositiveEquals(n) == %s
        PositiveUses == <<IsNatural>>
        Stays == [][Positive(1)' > 0]_x
        StaysUses == <<IsNatural'>>
        THEOREM Spec => []IsNatural /\\ Stays
        ====
        """;
    try (SmtSolver solver = SmtSolver.bundled()) {
      AttemptPortfolio portfolio = new AttemptPortfolio(solver, 1, 0);
      ProofObligations right = TheoremsTest.translate(module.formatted("x + n"), directory);
      ProofObligations wrong = TheoremsTest.translate(module.formatted("n"), directory);

      assertThat(CatalogProofs.firstOpen(right, portfolio)).isEmpty();
      assertThat(CatalogProofs.firstOpen(wrong, portfolio))
          .hasValueSatisfying(title -> assertThat(title).contains("it equals PositiveEquals"));
    }
  }
}
