package dev.lockstep.prover.internal.symbolic;

import static dev.lockstep.prover.internal.smt.Arithmetic.ZERO;
import static dev.lockstep.prover.internal.smt.Arithmetic.atMost;
import static dev.lockstep.prover.internal.smt.Arithmetic.less;
import static dev.lockstep.prover.internal.smt.Logic.FALSE;
import static dev.lockstep.prover.internal.smt.Logic.TRUE;
import static dev.lockstep.prover.internal.smt.Logic.and;
import static dev.lockstep.prover.internal.smt.Logic.eq;
import static dev.lockstep.prover.internal.smt.Logic.implies;
import static dev.lockstep.prover.internal.smt.Logic.not;
import static dev.lockstep.prover.internal.smt.Logic.or;
import static dev.lockstep.prover.internal.symbolic.SymbolicValue.Undefined.UNDEFINED;

import dev.lockstep.prover.internal.smt.AxiomSchemas;
import dev.lockstep.prover.internal.smt.Expr;
import dev.lockstep.prover.internal.smt.Expr.Op;
import dev.lockstep.prover.internal.smt.Quantifiers;
import dev.lockstep.prover.internal.smt.Sort;
import dev.lockstep.prover.internal.smt.Symbol;
import dev.lockstep.prover.internal.symbolic.Shape.ScalarOf;
import dev.lockstep.prover.internal.symbolic.SymbolicValue.Either;
import dev.lockstep.prover.internal.symbolic.SymbolicValue.Fields;
import dev.lockstep.prover.internal.symbolic.SymbolicValue.Guarded;
import dev.lockstep.prover.internal.symbolic.SymbolicValue.Kind;
import dev.lockstep.prover.internal.symbolic.SymbolicValue.Scalar;
import dev.lockstep.prover.internal.symbolic.SymbolicValue.Sequence;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The translation of {@code CHOOSE}. All {@code CHOOSE} expressions with the same set and condition
 * are represented by the same uninterpreted symbol. The symbol has a single axiom: if some element
 * of the set satisfies the condition, then the symbol's value is such an element.
 */
public final class SymbolicChoose {
  private SymbolicChoose() {}

  private record Key(Shape shape, Expr definition) {}

  public static SymbolicValue any(
      EvaluationScope scope, SetValue set, Function<SymbolicValue, Expr> condition) {
    if (isSingleton(set)) {
      // No symbol is needed here, so the element may even be a function.
      scope.require("CHOOSE finds an element", () -> set.exists(condition));
      List<SymbolicValue> elements = new ArrayList<>();
      set.forEach(elements::add);
      return elements.getFirst();
    }
    return choose(
        scope, set, condition, or(hasRemainder(scope, set, condition), set.exists(condition)));
  }

  /** Returns whether the form of a set shows that it has exactly one element. */
  private static boolean isSingleton(SetValue set) {
    return switch (set) {
      case SymbolicSets.Listed listed -> listed.elements().size() == 1;
      case SymbolicSets.Image image -> isSingleton(image.base());
      case SymbolicSets.Defined product ->
          !product.factors().isEmpty()
              && product.factors().stream().allMatch(SymbolicChoose::isSingleton);
      default -> false;
    };
  }

  /**
   * Returns {@code CHOOSE x \in set : \A y \in set : above(x, y)}. A finite, non-empty set has such
   * an element if the relation is total and transitive on it.
   *
   * @param byNumber whether the relation compares a number that is computed from each element, and
   *     so is known to be total and transitive
   */
  public static SymbolicValue greatest(
      EvaluationScope scope,
      SetValue set,
      BiFunction<SymbolicValue, SymbolicValue, Expr> above,
      boolean byNumber) {
    Function<SymbolicValue, Expr> isGreatest = x -> set.forall(y -> above.apply(x, y));
    if (byNumber || LexicographicOrders.isLexicographic(scope, set, above)) {
      return bound(scope, set, isGreatest);
    }
    Expr inhabited = isFiniteAndInhabited(scope, set);
    Expr total = set.forall(x -> set.forall(y -> or(above.apply(x, y), above.apply(y, x))));
    Expr transitive =
        set.forall(
            x ->
                set.forall(
                    y ->
                        set.forall(
                            z ->
                                implies(
                                    and(above.apply(x, y), above.apply(y, z)),
                                    above.apply(x, z)))));
    return choose(
        scope, set, isGreatest, or(and(inhabited, total, transitive), set.exists(isGreatest)));
  }

  /**
   * Returns an element that bounds the set, or a subset of it, in an order that is total and
   * transitive. A finite, non-empty set has such an element.
   */
  public static SymbolicValue bound(
      EvaluationScope scope, SetValue set, Function<SymbolicValue, Expr> isBound) {
    Expr inhabited = isFiniteAndInhabited(scope, set);
    return choose(
        scope,
        set,
        isBound,
        set.finite().isTrue() ? inhabited : or(inhabited, set.exists(isBound)));
  }

  private static Expr isFiniteAndInhabited(EvaluationScope scope, SetValue set) {
    return and(Cardinalities.isSurelyFinite(scope, set), set.exists(x -> TRUE));
  }

  /**
   * Returns an element of a set that is an upper or a lower bound of some numbers, as {@code
   * condition} says. It exists if the set contains the numbers, and these have a maximum and a
   * minimum.
   */
  public static SymbolicValue boundOfNumbers(
      EvaluationScope scope,
      SetValue set,
      Function<SymbolicValue, Expr> condition,
      SetValue numbers) {
    // The axiom also covers states in which the CHOOSE is not evaluated. There, the compared values
    // need not be numbers, and equal values of another kind need not compare alike.
    Expr areNumbers =
        numbers.forall(
            x -> SymbolicValue.cases(x).getOrDefault(Kind.NUMBER, Guarded.ABSENT).guard());
    Expr hasExtremes =
        and(
            List.of(
                numbers.finite(),
                numbers.exists(x -> TRUE),
                SymbolicSets.isSubset(numbers, set),
                areNumbers));
    return choose(scope, set, condition, or(hasExtremes, set.exists(condition)));
  }

  /** Returns the maximum or the minimum of a set of numbers. */
  public static SymbolicValue extreme(
      EvaluationScope scope,
      SetValue numbers,
      BiFunction<SymbolicValue, SymbolicValue, Expr> above) {
    if (numbers instanceof SymbolicSets.Listed listed && !listed.elements().isEmpty()) {
      return listed.elements().stream()
          .reduce((x, y) -> SymbolicValues.select(scope, above.apply(x, y), x, y))
          .orElseThrow();
    }
    return greatest(scope, numbers, above, true);
  }

  /** Returns {@code CHOOSE x : x \notin set} for a constant set, as a model value. */
  public static SymbolicValue outside(EvaluationScope scope, SetValue set) {
    Expr membership =
        ShapeEncoding.of(scope, new ScalarOf(Sort.ATOM, false, Optional.empty()))
            .orElseThrow()
            .membership(set);
    if (!membership.isRigid() || !membership.free().isEmpty()) {
      throw new TranslationException(
          scope.place(), "CHOOSE x : x \\notin S is supported only for a constant S.");
    }
    return SymbolicValue.of(
        new Symbol(
                "outside",
                List.of(),
                Sort.ATOM,
                true,
                self -> not(Quantifiers.instantiate(membership, List.of(self.of()))))
            .of());
  }

  /**
   * Returns a condition under which a range contains a number with the remainder that {@code
   * condition} asks for. Any n consecutive numbers cover all remainders modulo n.
   */
  private static Expr hasRemainder(
      EvaluationScope scope, SetValue set, Function<SymbolicValue, Expr> condition) {
    if (!(set instanceof SymbolicSets.Range range)) {
      return FALSE;
    }
    Expr x = Expr.variable(Sort.INT);
    Expr test = scope.within(List.of(x), TRUE, () -> condition.apply(SymbolicValue.of(x)));
    if (test.op() != Op.EQ
        || !AxiomSchemas.isRemainder(test.operand(0))
        || !test.operand(0).operand(0).equals(x)) {
      return FALSE;
    }
    Expr divisor = test.operand(0).operand(1);
    Expr remainder = test.operand(1);
    return divisor.free().contains(x) || remainder.free().contains(x)
        ? FALSE
        : and(atMost(ZERO, remainder), less(remainder, divisor), atMost(divisor, range.size()));
  }

  /**
   * Returns the chosen value. {@code possible} must be true if and only if some element satisfies
   * the condition.
   */
  private static SymbolicValue choose(
      EvaluationScope scope, SetValue set, Function<SymbolicValue, Expr> condition, Expr possible) {
    scope.require("CHOOSE finds an element", () -> possible);
    Shape shape = ShapeInference.ofElements(scope, set);
    if (shape.equals(Shape.NONE)) {
      return UNDEFINED;
    }
    UnknownValues.Family all = UnknownValues.all(scope, shape);
    List<Expr> result = Expr.variables(all.parameters());
    SymbolicValue candidate = all.at().apply(result);
    Expr isChosen =
        set.exists(element -> and(isCopy(scope, candidate, element), condition.apply(element)));
    Expr definition = implies(possible, isChosen);
    // Do not use the definition as the key: it might simplify to the same formula as that of a
    // different choice.
    List<Expr> parameters =
        Stream.concat(isChosen.free().stream(), possible.free().stream())
            .distinct()
            .filter(v -> !result.contains(v))
            .toList();
    Key key = new Key(shape, Quantifiers.lambda(parameters, Quantifiers.lambda(result, isChosen)));
    Symbol symbol =
        scope.shared(
            Symbol.class,
            key,
            () ->
                new Symbol(
                    "chosen",
                    Expr.sorts(parameters),
                    result.size() == 1 ? result.getFirst().sort() : Sort.named("Choice"),
                    isChosen.isRigid(),
                    self ->
                        Quantifiers.forallWithTrigger(
                            self.of(parameters),
                            Quantifiers.instantiate(
                                Quantifiers.lambda(result, definition),
                                components(scope, self.of(parameters), all)))));
    return all.at().apply(components(scope, symbol.of(parameters), all));
  }

  /**
   * Returns the terms that make up a chosen value. If there are several, they are functions of a
   * single term that carries the definition.
   */
  private static List<Expr> components(
      EvaluationScope scope, Expr choice, UnknownValues.Family family) {
    List<Sort> sorts = family.parameters();
    return sorts.size() == 1
        ? List.of(choice)
        : IntStream.range(0, sorts.size())
            .mapToObj(
                i ->
                    scope
                        .shared(
                            Symbol.class,
                            List.of(sorts, i),
                            () ->
                                new Symbol("component", List.of(choice.sort()), sorts.get(i), true))
                        .of(choice))
            .toList();
  }

  /**
   * Returns whether {@code copy} equals {@code original}, except that any value counts as a copy of
   * an undefined value. With this exception, every value has a copy within its shape.
   */
  private static Expr isCopy(EvaluationScope scope, SymbolicValue copy, SymbolicValue original) {
    if (original == UNDEFINED) {
      return TRUE;
    }
    if (copy instanceof Either || original instanceof Either) {
      return SymbolicValues.matchPairwise(
          SymbolicValue.cases(copy), SymbolicValue.cases(original), (x, y) -> isCopy(scope, x, y));
    }
    if (copy instanceof Scalar x && original instanceof Scalar y) {
      return eq(x.term(), y.term());
    }
    if (copy instanceof Fields x && original instanceof Fields y) {
      return SymbolicValues.matchPairwise(x, y, (p, q) -> isCopy(scope, p, q));
    }
    if (copy instanceof Sequence x && original instanceof Sequence y) {
      return SymbolicValues.matchPairwise(scope, x, y, (p, q) -> isCopy(scope, p, q));
    }
    if (copy instanceof SetValue x && original instanceof SetValue y) {
      return and(
          x.forall(p -> y.exists(q -> isCopy(scope, p, q))),
          y.forall(q -> q == UNDEFINED ? TRUE : x.exists(p -> isCopy(scope, p, q))));
    }
    throw new TranslationException(
        scope.place(),
        "CHOOSE among functions is not supported. Use \\E, or choose a value that identifies the"
            + " function.");
  }
}
