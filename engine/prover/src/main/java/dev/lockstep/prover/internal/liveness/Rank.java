package dev.lockstep.prover.internal.liveness;

import static dev.lockstep.prover.internal.liveness.Connectives.and;
import static dev.lockstep.prover.internal.liveness.Connectives.bind;
import static dev.lockstep.prover.internal.liveness.Connectives.implies;
import static dev.lockstep.prover.internal.liveness.Connectives.primed;
import static dev.lockstep.prover.internal.translation.TermBuilders.operation;

import dev.lockstep.prover.internal.smt.Sort;
import dev.lockstep.prover.internal.symbolic.Shape;
import dev.lockstep.prover.internal.symbolic.TranslationException;
import dev.lockstep.prover.internal.translation.TermSyntax;
import dev.lockstep.tlc.internal.term.Operator;
import dev.lockstep.tlc.internal.term.Term;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The formulas about a state function with values in a well-founded order. If {@code isWellFounded}
 * holds in all states of a behaviour and {@code doesNotGrow} in all its steps, then {@code stays}
 * holds in all but finitely many steps.
 */
record Rank(Term isWellFounded, Term doesNotGrow, Term stays) {

  /**
   * Orders numbers by size, sets by inclusion, tuples lexicographically, and other functions
   * pointwise.
   */
  static Rank of(Term rank, Shape shape, ClauseReader names) {
    Term same = operation(Operator.EQUAL, primed(rank), rank);
    return switch (shape) {
      case Shape.ScalarOf number when number.sort().equals(Sort.INT) ->
          new Rank(
              operation(
                  Operator.IN, rank, new Term.Operation(Operator.NAT, List.of(), rank.place())),
              operation(Operator.AT_MOST, primed(rank), rank),
              same);
      case Shape.SetOf _ ->
          new Rank(
              operation(Operator.IS_FINITE_SET, rank),
              operation(Operator.SUBSETEQ, primed(rank), rank),
              same);
      case Shape.TupleOf(List<Shape> items) -> lexicographic(rank, items, names);
      case Shape.FunctionOf function -> pointwise(rank, function.value(), names);
      case Shape.SequenceOf(Shape item) -> pointwise(rank, item, names);
      default ->
          throw new TranslationException(
              rank.place(),
              "a rank has to be a natural number, a finite set, or a tuple or function of ranks.");
    };
  }

  private static Rank lexicographic(Term tuple, List<Shape> items, ClauseReader names) {
    List<Term> wellFounded = new ArrayList<>();
    List<Term> doesNotGrow = new ArrayList<>();
    List<Term> stays = new ArrayList<>();
    for (int i = 0; i < items.size(); i++) {
      Term index = new Term.Numeral(BigInteger.valueOf(i + 1L), tuple.place());
      Rank item =
          of(
              TermSyntax.is(tuple, Operator.TUPLE)
                  ? TermSyntax.operand(tuple, i)
                  : operation(Operator.APPLY, tuple, index),
              items.get(i),
              names);
      wellFounded.add(item.isWellFounded);
      doesNotGrow.add(implies(and(stays), item.doesNotGrow));
      stays.add(item.stays);
    }
    return new Rank(and(wellFounded), and(doesNotGrow), and(stays));
  }

  private static Rank pointwise(Term function, Shape values, ClauseReader names) {
    Term domain = operation(Operator.DOMAIN, function);
    Prefix.Range key = new Prefix.Range(names.freshName("key"), domain);
    Rank each = of(operation(Operator.APPLY, function, key.element()), values, names);
    UnaryOperator<Term> all = body -> bind(Term.Binder.Kind.FORALL, key.name(), domain, body);
    return new Rank(
        and(operation(Operator.IS_FINITE_SET, domain), all.apply(each.isWellFounded)),
        and(operation(Operator.EQUAL, primed(domain), domain), all.apply(each.doesNotGrow)),
        all.apply(each.stays));
  }
}
