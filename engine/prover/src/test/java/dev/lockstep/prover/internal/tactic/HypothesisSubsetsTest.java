package dev.lockstep.prover.internal.tactic;

import static dev.lockstep.prover.internal.smt.Logic.TRUE;
import static dev.lockstep.prover.internal.smt.Logic.and;
import static dev.lockstep.prover.internal.smt.Logic.eq;
import static dev.lockstep.prover.internal.smt.Logic.implies;
import static dev.lockstep.prover.internal.smt.Logic.not;
import static dev.lockstep.prover.internal.smt.Logic.or;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.prover.internal.proof.Obligation.Hypotheses;
import dev.lockstep.prover.internal.smt.Expr;
import dev.lockstep.prover.internal.smt.Quantifiers;
import dev.lockstep.prover.internal.smt.Sort;
import dev.lockstep.prover.internal.smt.Symbol;
import java.util.List;
import org.junit.jupiter.api.Test;

class HypothesisSubsetsTest {
  private final Symbol old = new Symbol("old", List.of(Sort.INT), Sort.BOOL, false);
  private final Symbol ballot = new Symbol("ballot", List.of(Sort.ATOM), Sort.INT, false);
  private final Expr b = Expr.variable(Sort.INT);
  private final Expr m = Expr.variable(Sort.ATOM);
  private final Expr isOfBallot = eq(ballot.of(m), b);

  @Test
  void merging_removes_a_variable_that_an_inner_equation_determines() {
    Expr none = forall(b, implies(old.of(b), forall(m, not(isOfBallot))));
    Expr some = exists(b, and(old.of(b), exists(m, isOfBallot)));

    assertThat(NormalForms.merged(none)).isEqualTo(forall(m, not(old.of(ballot.of(m)))));
    assertThat(NormalForms.merged(some)).isEqualTo(exists(m, old.of(ballot.of(m))));
  }

  @Test
  void merging_keeps_quantifiers_of_different_kinds_apart() {
    List<Expr> formulas =
        List.of(
            forall(b, or(old.of(b), exists(m, isOfBallot))),
            exists(b, and(old.of(b), forall(m, isOfBallot))));

    assertThat(formulas.stream().map(NormalForms::merged)).isEqualTo(formulas);
  }

  @Test
  void subsets_keep_universal_clauses_and_try_those_like_the_goal_first() {
    Symbol other = new Symbol("other", List.of(Sort.ATOM, Sort.INT), Sort.BOOL, false);
    Expr universal = forall(m, old.of(ballot.of(m)));
    Expr unlike = forall(b, exists(m, other.of(m, b)));
    Expr like = forall(b, exists(m, isOfBallot));
    Hypotheses given =
        new Hypotheses(TRUE, TRUE, List.of(universal), List.of(), List.of(unlike, like));

    assertThat(new HypothesisSubsets(given).forGoal(exists(m, isOfBallot)))
        .map(Hypotheses::near)
        .startsWith(
            List.of(universal, unlike, like),
            List.of(universal),
            List.of(universal, like),
            List.of(universal, unlike));
  }

  @Test
  void shared_witnesses_depend_only_on_the_terms_that_a_subformula_uses() {
    Expr other = Expr.variable(Sort.ATOM);
    Expr twin =
        forall(other, exists(m, and(old.of(ballot.of(m)), eq(ballot.of(m), ballot.of(other)))));
    Hypotheses given = new Hypotheses(TRUE, TRUE, List.of(twin), List.of(), List.of());

    List<Expr> shared = SharedWitnesses.of(given).near();

    Symbol predicate = (Symbol) shared.getLast().body().label();
    assertThat(shared)
        .containsExactly(
            forall(b, implies(predicate.of(b), exists(m, and(old.of(ballot.of(m)), isOfBallot)))),
            forall(other, predicate.of(ballot.of(other))));
  }

  private static Expr forall(Expr variable, Expr body) {
    return Quantifiers.forall(List.of(variable), body);
  }

  private static Expr exists(Expr variable, Expr body) {
    return Quantifiers.exists(List.of(variable), body);
  }
}
