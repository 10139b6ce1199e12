package dev.lockstep.prover.internal.infer;

import dev.lockstep.prover.internal.concrete.ConcreteSpec;
import dev.lockstep.prover.internal.concrete.Expression;
import dev.lockstep.prover.internal.concrete.State;
import dev.lockstep.prover.internal.formula.Formula;
import dev.lockstep.prover.internal.formula.Formulas;
import dev.lockstep.prover.internal.proof.Claim;
import java.util.List;
import java.util.Optional;

/** A goal or a lemma. Properties are compared by identity. */
final class Property {

  private final Optional<Claim> claim;
  private final Expression condition;
  private final List<Expression> clauses;
  private Optional<Obstacle> reason;

  private Property(
      Optional<Claim> claim,
      Expression condition,
      List<Expression> clauses,
      Optional<Obstacle> reason) {
    this.clauses = clauses;
    this.claim = claim;
    this.condition = condition;
    this.reason = reason;
  }

  static Property goal(Claim claim, ConcreteSpec spec) {
    Formula formula = spec.read(claim.formula());
    return new Property(
        Optional.of(claim),
        spec.compile(formula),
        claim.kind() == Claim.Kind.ALWAYS
            ? Formulas.clauses(formula).stream().map(spec::compile).toList()
            : List.of(),
        Optional.empty());
  }

  /** Returns a lemma that was added to exclude an obstacle. */
  static Property lemma(Expression condition, Obstacle reason) {
    return new Property(Optional.empty(), condition, List.of(), Optional.of(reason));
  }

  /** Returns the claim of a goal, or an empty result for a lemma. */
  Optional<Claim> claim() {
    return claim;
  }

  Expression condition() {
    return condition;
  }

  /** Returns the first clause that does not hold in a state, or else the whole condition. */
  Formula partBrokenIn(State state) {
    return clauses.stream()
        .filter(clause -> !clause.holdsIn(state))
        .findFirst()
        .orElse(condition)
        .formula();
  }

  Optional<Obstacle> reason() {
    return reason;
  }

  void setReason(Obstacle obstacle) {
    reason = Optional.of(obstacle);
  }

  /** Returns the property that needed this lemma. */
  Optional<Property> supported() {
    return reason.flatMap(Obstacle::property);
  }

  Claim.Kind kind() {
    return claim.isPresent() ? claim.get().kind() : Claim.Kind.ALWAYS;
  }

  /** Returns whether this property holds for a step, or in its target if it is an invariant. */
  boolean holdsAfter(State from, State to) {
    return switch (kind()) {
      case ALWAYS -> condition.holdsIn(to);
      case IN_EACH_STEP -> condition.truthIn(from, to) == Expression.Truth.TRUE;
      case INITIALLY -> true;
    };
  }
}
