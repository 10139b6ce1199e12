package dev.lockstep.prover.internal.symbolic;

import static dev.lockstep.prover.internal.smt.Arithmetic.ONE;
import static dev.lockstep.prover.internal.smt.Arithmetic.ZERO;
import static dev.lockstep.prover.internal.smt.Arithmetic.atMost;
import static dev.lockstep.prover.internal.smt.Arithmetic.minus;
import static dev.lockstep.prover.internal.smt.Arithmetic.plus;
import static dev.lockstep.prover.internal.smt.Logic.FALSE;
import static dev.lockstep.prover.internal.smt.Logic.TRUE;
import static dev.lockstep.prover.internal.smt.Logic.and;
import static dev.lockstep.prover.internal.smt.Logic.implies;
import static dev.lockstep.prover.internal.smt.Logic.ite;
import static dev.lockstep.prover.internal.smt.Logic.not;
import static dev.lockstep.prover.internal.smt.Logic.or;

import dev.lockstep.prover.internal.smt.Expr;
import dev.lockstep.prover.internal.smt.Sort;
import java.math.BigInteger;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Symbolic sets that are built from elements or from other sets. */
public final class SymbolicSets {
  private SymbolicSets() {}

  /**
   * A set that is defined by one function for each abstract method of {@link SetValue}.
   *
   * @param factors for a set of tuples or records, the sets of which it is the product. Otherwise
   *     empty
   */
  record Defined(
      Function<Function<SymbolicValue, Expr>, Expr> quantifier,
      Function<SymbolicValue, Expr> membership,
      Supplier<Expr> finiteness,
      List<SetValue> factors)
      implements SetValue {
    Defined(
        Function<Function<SymbolicValue, Expr>, Expr> quantifier,
        Function<SymbolicValue, Expr> membership,
        Supplier<Expr> finiteness) {
      this(quantifier, membership, finiteness, List.of());
    }

    @Override
    public Expr exists(Function<SymbolicValue, Expr> test) {
      return quantifier.apply(test);
    }

    @Override
    public Expr contains(SymbolicValue value) {
      return membership.apply(value);
    }

    @Override
    public Expr finite() {
      return finiteness.get();
    }
  }

  /** The set {@code {a, b, c}}. */
  record Listed(EvaluationScope scope, List<SymbolicValue> elements) implements SetValue {
    @Override
    public Expr exists(Function<SymbolicValue, Expr> test) {
      return or(elements.stream().map(test).toList());
    }

    @Override
    public Expr contains(SymbolicValue value) {
      return search(scope, this, value);
    }

    @Override
    public Expr finite() {
      return TRUE;
    }
  }

  /** The set {@code low..high}. */
  record Range(EvaluationScope scope, Expr low, Expr high) implements SetValue {
    @Override
    public Expr exists(Function<SymbolicValue, Expr> test) {
      if (minus(high, low).label() instanceof BigInteger gap && gap.signum() <= 0) {
        return gap.signum() < 0 ? FALSE : test.apply(SymbolicValue.of(low));
      }
      return TypeSets.ofSort(scope, Sort.INT, this::has).exists(test);
    }

    @Override
    public Expr contains(SymbolicValue value) {
      return atMost(low, high).isFalse()
          ? FALSE
          : TypeSets.ofSort(scope, Sort.INT, this::has).contains(value);
    }

    @Override
    public Expr finite() {
      return TRUE;
    }

    Expr size() {
      return ite(atMost(minus(low, ONE), high), plus(minus(high, low), ONE), ZERO);
    }

    private Expr has(Expr n) {
      return and(atMost(low, n), atMost(n, high));
    }
  }

  /** The set {@code IF condition THEN then ELSE otherwise}. */
  record Conditional(EvaluationScope scope, Expr condition, SetValue then, SetValue otherwise)
      implements SetValue {
    @Override
    public Expr exists(Function<SymbolicValue, Expr> test) {
      Expr first = scope.within(List.of(), condition, () -> then.exists(test));
      Expr second = scope.within(List.of(), not(condition), () -> otherwise.exists(test));
      return first.equals(second) ? first : or(and(condition, first), and(not(condition), second));
    }

    @Override
    public Expr contains(SymbolicValue value) {
      return ite(condition, then.contains(value), otherwise.contains(value));
    }

    @Override
    public Expr finite() {
      return ite(condition, then.finite(), otherwise.finite());
    }

    SetValue inBoth(UnaryOperator<SetValue> change) {
      return new Conditional(scope, condition, change.apply(then), change.apply(otherwise));
    }
  }

  /** The set {@code {function[x] : x \in base}}. */
  record Image(EvaluationScope scope, SetValue base, UnaryOperator<SymbolicValue> function)
      implements SetValue {
    @Override
    public Expr exists(Function<SymbolicValue, Expr> test) {
      return base.exists(function.andThen(test));
    }

    @Override
    public Expr contains(SymbolicValue value) {
      return search(scope, this, value);
    }

    @Override
    public Expr finite() {
      return base.finite();
    }
  }

  public static SetValue of(EvaluationScope scope, List<SymbolicValue> elements) {
    return new Listed(scope, elements);
  }

  public static SetValue range(EvaluationScope scope, Expr low, Expr high) {
    return new Range(scope, low, high);
  }

  public static SetValue map(
      EvaluationScope scope, SetValue base, UnaryOperator<SymbolicValue> function) {
    return base instanceof Conditional either
        ? either.inBoth(set -> map(scope, set, function))
        : new Image(scope, base, function);
  }

  public static SetValue filter(
      EvaluationScope scope, SetValue base, Function<SymbolicValue, Expr> keeps) {
    return base instanceof Conditional either
        ? either.inBoth(set -> filter(scope, set, keeps))
        : filter(scope, base, keeps, base::finite);
  }

  private static SetValue filter(
      EvaluationScope scope,
      SetValue base,
      Function<SymbolicValue, Expr> keeps,
      Supplier<Expr> finite) {
    return new Defined(
        test ->
            base.exists(element -> scope.andThen(keeps.apply(element), () -> test.apply(element))),
        // The condition is defined for the base set's own elements, but not for an opaque value
        // that might equal one of them.
        value ->
            scope
                .ifSpecified(() -> base.contains(value))
                .map(inBase -> scope.andThen(inBase, () -> keeps.apply(value)))
                .orElseGet(
                    () ->
                        base.exists(
                            element ->
                                and(
                                    SymbolicValues.equal(scope, value, element),
                                    keeps.apply(element)))),
        finite);
  }

  public static SetValue cup(SetValue a, SetValue b) {
    if (a instanceof FieldNames x && b instanceof FieldNames y) {
      return x.cup(y);
    }
    return new Defined(
        test -> or(a.exists(test), b.exists(test)),
        value -> or(a.contains(value), b.contains(value)),
        () -> and(a.finite(), b.finite()));
  }

  public static SetValue cap(EvaluationScope scope, SetValue a, SetValue b) {
    return a instanceof Conditional either
        ? either.inBoth(set -> cap(scope, set, b))
        : filter(scope, a, b::contains, () -> or(a.finite(), b.finite()));
  }

  public static SetValue union(EvaluationScope scope, SetValue sets) {
    if (scope.isChecking()) {
      sets.forEach(element -> SymbolicValues.set(scope, element));
    }
    Function<SymbolicValue, SetValue> set =
        element -> scope.unchecked(() -> SymbolicValues.set(scope, element));
    return new Defined(
        test -> sets.exists(element -> set.apply(element).exists(test)),
        value -> sets.exists(element -> set.apply(element).contains(value)),
        () -> and(sets.finite(), sets.forall(element -> set.apply(element).finite())));
  }

  public static Expr isSubset(SetValue a, SetValue b) {
    if (a.equals(b)) {
      return TRUE;
    }
    if (a instanceof Range x && b instanceof Range y) {
      return implies(
          atMost(x.low(), x.high()), and(atMost(y.low(), x.low()), atMost(x.high(), y.high())));
    }
    return a.forall(b::contains);
  }

  /**
   * Returns a formula that is true if some combination of one element from each set passes the
   * test.
   */
  public static Expr existsEach(List<SetValue> sets, Function<List<SymbolicValue>, Expr> test) {
    if (sets.isEmpty()) {
      return test.apply(List.of());
    }
    return existsEach(
        sets.subList(0, sets.size() - 1),
        first ->
            sets.getLast()
                .exists(
                    last -> test.apply(Stream.concat(first.stream(), Stream.of(last)).toList())));
  }

  /**
   * Tests membership by comparing a value with every element. This is the fallback for sets without
   * a direct test.
   */
  static Expr search(EvaluationScope scope, SetValue set, SymbolicValue value) {
    return set.exists(element -> SymbolicValues.equal(scope, value, element));
  }
}
