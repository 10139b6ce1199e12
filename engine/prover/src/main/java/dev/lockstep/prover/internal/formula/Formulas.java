package dev.lockstep.prover.internal.formula;

import dev.lockstep.tlc.internal.term.Operator;
import dev.lockstep.tlc.internal.term.Term;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** Static methods that build formulas. */
public final class Formulas {

  public static final Formula TRUE = of(Operator.TRUE);

  private Formulas() {}

  public static Formula of(Operator operator, Formula... operands) {
    return new Formula.Operation(operator, List.of(operands));
  }

  public static Formula apply(Formula function, Formula key) {
    return of(Operator.APPLY, function, key);
  }

  public static Formula equal(Formula left, Formula right) {
    return of(Operator.EQUAL, left, right);
  }

  public static Formula in(Formula element, Formula set) {
    return of(Operator.IN, element, set);
  }

  public static Formula and(Collection<Formula> conjuncts) {
    return joined(Operator.AND, conjuncts.stream().filter(one -> !one.equals(TRUE)).toList(), TRUE);
  }

  public static Formula or(Collection<Formula> disjuncts) {
    return joined(Operator.OR, disjuncts, of(Operator.FALSE));
  }

  public static Formula union(Collection<Formula> sets) {
    return joined(Operator.CUP, sets, of(Operator.SET));
  }

  private static Formula joined(Operator operator, Collection<Formula> operands, Formula neutral) {
    return operands.size() > 1
        ? new Formula.Operation(operator, List.copyOf(operands))
        : operands.stream().findFirst().orElse(neutral);
  }

  /** Returns the implication, or just the conclusion if there are no premises. */
  public static Formula implies(Collection<Formula> premises, Formula conclusion) {
    return premises.isEmpty() ? conclusion : of(Operator.IMPLIES, and(premises), conclusion);
  }

  public static Formula forAll(Formula.Local local, Formula set, Formula body) {
    return new Formula.Binder(Term.Binder.Kind.FORALL, local, set, body);
  }

  public static Formula exists(Formula.Local local, Formula set, Formula body) {
    return new Formula.Binder(Term.Binder.Kind.EXISTS, local, set, body);
  }

  /** Returns the negation of a formula, with the opposite operator if there is one. */
  public static Formula not(Formula formula) {
    if (!(formula instanceof Formula.Operation(Operator operator, List<Formula> operands))) {
      return of(Operator.NOT, formula);
    }
    return switch (operator) {
      case NOT -> operands.getFirst();
      case EQUAL -> new Formula.Operation(Operator.NOT_EQUAL, operands);
      case NOT_EQUAL -> new Formula.Operation(Operator.EQUAL, operands);
      case IN -> new Formula.Operation(Operator.NOT_IN, operands);
      case NOT_IN -> new Formula.Operation(Operator.IN, operands);
      case LESS -> new Formula.Operation(Operator.AT_LEAST, operands);
      case AT_MOST -> new Formula.Operation(Operator.GREATER, operands);
      case GREATER -> new Formula.Operation(Operator.AT_MOST, operands);
      case AT_LEAST -> new Formula.Operation(Operator.LESS, operands);
      default -> of(Operator.NOT, formula);
    };
  }

  /** Returns the tuple or the record that has these values at these keys. */
  public static Formula structure(List<Formula> keys, List<Formula> values) {
    return keys.getFirst() instanceof Formula.Numeral
        ? new Formula.Operation(Operator.TUPLE, values)
        : new Formula.Operation(Operator.RECORD, alternating(keys, values));
  }

  /** Returns the set of the tuples or records whose values at these keys are in these sets. */
  public static Formula structures(List<Formula> keys, List<Formula> sets) {
    return keys.getFirst() instanceof Formula.Numeral
        ? new Formula.Operation(Operator.PRODUCT, sets)
        : new Formula.Operation(Operator.RECORD_SET, alternating(keys, sets));
  }

  private static List<Formula> alternating(List<Formula> keys, List<Formula> values) {
    return IntStream.range(0, 2 * keys.size())
        .mapToObj(i -> (i % 2 == 0 ? keys : values).get(i / 2))
        .toList();
  }

  /** Returns a name for the elements of a set, such as {@code c} for {@code Client}. */
  public static String hintFor(Formula set) {
    return switch (set) {
      case Formula.Constant constant -> initial(constant.name());
      case Formula.Variable variable -> initial(variable.name());
      case Formula.Named named -> initial(named.name());
      default -> set.is(Operator.DOMAIN) || set.is(Operator.RANGE) ? "i" : "x";
    };
  }

  private static String initial(String name) {
    return Character.isLetter(name.charAt(0)) ? name.substring(0, 1).toLowerCase(Locale.ROOT) : "x";
  }

  /** Splits a formula into conjuncts, also below universal quantifiers and in conclusions. */
  public static List<Formula> clauses(Formula formula) {
    if (formula.is(Operator.AND)) {
      return formula.unfolded().parts().stream().flatMap(part -> clauses(part).stream()).toList();
    }
    if (formula.is(Operator.IMPLIES)) {
      return clauses(formula.part(1)).stream()
          .map(conclusion -> of(Operator.IMPLIES, formula.part(0), conclusion))
          .toList();
    }
    if (formula.unfolded() instanceof Formula.Binder all && all.kind() == Term.Binder.Kind.FORALL) {
      return clauses(all.body()).stream()
          .map(body -> forAll(all.local(), all.set(), body))
          .toList();
    }
    return List.of(formula);
  }
}
