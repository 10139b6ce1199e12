package dev.lockstep.prover.internal.symbolic;

import static dev.lockstep.prover.internal.smt.Arithmetic.atMost;
import static dev.lockstep.prover.internal.smt.Logic.TRUE;
import static dev.lockstep.prover.internal.smt.Logic.and;
import static dev.lockstep.prover.internal.smt.Logic.eq;
import static dev.lockstep.prover.internal.smt.Logic.not;
import static dev.lockstep.prover.internal.smt.Logic.or;
import static dev.lockstep.prover.internal.smt.Logic.truth;

import dev.lockstep.prover.internal.smt.Expr;
import dev.lockstep.prover.internal.smt.Expr.Op;
import dev.lockstep.prover.internal.smt.Quantifiers;
import dev.lockstep.prover.internal.smt.Sort;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Recognises relations that compare one number, and break a tie by a second number. Such a relation
 * is total and transitive, so the solver need not prove that.
 */
final class LexicographicOrders {
  private LexicographicOrders() {}

  /** The two sides of a comparison. They are the same term, each about one of the two elements. */
  private record Sides(Expr low, Expr high) {}

  /** Returns whether a relation has that form for all elements of the set. */
  static boolean isLexicographic(
      EvaluationScope scope, SetValue set, BiFunction<SymbolicValue, SymbolicValue, Expr> above) {
    Shape shape = scope.unchecked(() -> ShapeInference.ofElements(scope, set));
    Function<SymbolicValue, Expr> isWhole = e -> truth(hasAllParts(ShapeInference.of(scope, e)));
    if (!hasAllParts(shape) || !scope.unchecked(() -> set.forall(isWhole)).isTrue()) {
      return false;
    }
    List<Expr> x = new ArrayList<>();
    List<Expr> y = new ArrayList<>();
    List<Expr> reads = new ArrayList<>();
    SymbolicValue a = anyValue(scope, shape, x, reads);
    SymbolicValue b = anyValue(scope, shape, y, reads);
    Expr relation =
        scope.within(Stream.concat(x.stream(), y.stream()).toList(), TRUE, () -> above.apply(a, b));
    if (!reads.isEmpty()) {
      return false; // The length of a sequence is always defined, but an item may not be.
    }
    List<Sides> comparisons = new ArrayList<>();
    for (Expr term : relation.subterms()) {
      if (term.op() == Op.AT_MOST
          && (areAlike(term.operand(0), x, term.operand(1), y)
              || areAlike(term.operand(0), y, term.operand(1), x))) {
        comparisons.add(new Sides(term.operand(0), term.operand(1)));
        comparisons.add(new Sides(term.operand(1), term.operand(0)));
      }
    }
    return comparisons.stream()
        .anyMatch(first -> comparisons.stream().anyMatch(tie -> isOrder(relation, first, tie)));
  }

  /** Returns whether no part is undefined. Such a part would not equal itself, and so not tie. */
  private static boolean hasAllParts(Shape shape) {
    return shape instanceof Shape.ScalarOf
        || shape instanceof Shape.SequenceOf
        || (ShapeEncoding.hasFixedParts(shape)
            && ShapeInference.parts(shape).stream().allMatch(LexicographicOrders::hasAllParts));
  }

  /** Returns a value made of new variables. Its sequences only record which items are read. */
  private static SymbolicValue anyValue(
      EvaluationScope scope, Shape shape, List<Expr> variables, List<Expr> reads) {
    if (shape instanceof Shape.ScalarOf scalar) {
      variables.add(Expr.variable(scalar.sort()));
      return new SymbolicValue.Scalar(variables.getLast(), scalar.opaque());
    }
    if (shape instanceof Shape.SequenceOf) {
      variables.add(Expr.variable(Sort.INT));
      return new SymbolicValue.Sequence(
          variables.getLast(),
          index -> {
            reads.add(index);
            return SymbolicValue.Undefined.UNDEFINED;
          });
    }
    return ShapeEncoding.ofParts(scope, shape, part -> anyValue(scope, part, variables, reads));
  }

  private static boolean areAlike(Expr a, List<Expr> x, Expr b, List<Expr> y) {
    return Collections.disjoint(a.free(), y)
        && Quantifiers.instantiate(Quantifiers.lambda(x, a), y).equals(b);
  }

  private static boolean isOrder(Expr relation, Sides first, Sides tie) {
    return Stream.of(eq(first.low(), first.high()), eq(first.high(), first.low()))
        .anyMatch(
            isTied ->
                relation.equals(
                    or(
                        not(atMost(first.high(), first.low())),
                        and(isTied, atMost(tie.low(), tie.high())))));
  }
}
