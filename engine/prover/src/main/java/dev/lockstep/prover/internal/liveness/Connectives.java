package dev.lockstep.prover.internal.liveness;

import static dev.lockstep.prover.internal.translation.TermBuilders.operation;

import dev.lockstep.tlc.internal.term.Operator;
import dev.lockstep.tlc.internal.term.Term;
import java.util.List;

/** Builds logical formulas. The operands are evaluated in the given order. */
final class Connectives {
  private static final Term.Place NOWHERE = new Term.Place("", 0, 0);

  static final Term TRUE = new Term.Operation(Operator.TRUE, List.of(), NOWHERE);
  static final Term FALSE = new Term.Operation(Operator.FALSE, List.of(), NOWHERE);

  private Connectives() {}

  static Term and(List<Term> formulas) {
    return switch (formulas.size()) {
      case 0 -> TRUE;
      case 1 -> formulas.getFirst();
      default -> operation(Operator.AND, formulas.toArray(Term[]::new));
    };
  }

  static Term and(Term... formulas) {
    return and(List.of(formulas));
  }

  static Term not(Term formula) {
    return operation(Operator.NOT, formula);
  }

  static Term implies(Term premise, Term conclusion) {
    return operation(Operator.IMPLIES, premise, conclusion);
  }

  static Term primed(Term term) {
    return operation(Operator.PRIME, term);
  }

  static Term enabled(Term action) {
    return operation(Operator.ENABLED, action);
  }

  /** Binds one name to the elements of a set. */
  static Term bind(Term.Binder.Kind kind, Term.Parameter name, Term set, Term body) {
    return new Term.Binder(
        kind, List.of(new Term.Bound(List.of(name), false, set)), body, set.place());
  }
}
