package dev.lockstep.prover.internal.symbolic;

import static dev.lockstep.prover.internal.smt.Arithmetic.atMost;
import static dev.lockstep.prover.internal.smt.Logic.TRUE;
import static dev.lockstep.prover.internal.smt.Logic.and;
import static dev.lockstep.prover.internal.smt.Logic.eq;
import static dev.lockstep.prover.internal.smt.Logic.not;
import static dev.lockstep.prover.internal.smt.Logic.or;

import dev.lockstep.prover.internal.smt.Expr;
import dev.lockstep.prover.internal.smt.Expr.Op;
import dev.lockstep.prover.internal.smt.Quantifiers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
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
    Optional<ShapeEncoding> encoding =
        scope.unchecked(() -> ShapeEncoding.of(scope, ShapeInference.ofElements(scope, set)));
    if (encoding.isEmpty() || scope.unchecked(() -> hasUndefinedPart(scope, set))) {
      return false;
    }
    List<Expr> x = Expr.variables(encoding.get().sorts());
    List<Expr> y = Expr.variables(encoding.get().sorts());
    Expr relation =
        scope.within(
            Stream.concat(x.stream(), y.stream()).toList(),
            TRUE,
            () -> above.apply(encoding.get().decode(x), encoding.get().decode(y)));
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

  /**
   * Returns whether an element, or a part of one, is undefined. An undefined value does not equal
   * itself, so no tie would be broken for it.
   */
  private static boolean hasUndefinedPart(EvaluationScope scope, SetValue set) {
    List<Shape> shapes = new ArrayList<>();
    set.forEach(element -> shapes.add(ShapeInference.of(scope, element)));
    return shapes.stream().anyMatch(shape -> ShapeEncoding.of(scope, shape).isEmpty());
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
