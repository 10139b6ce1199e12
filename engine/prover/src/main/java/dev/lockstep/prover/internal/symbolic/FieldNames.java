package dev.lockstep.prover.internal.symbolic;

import static dev.lockstep.prover.internal.smt.Logic.TRUE;
import static dev.lockstep.prover.internal.smt.Logic.or;

import dev.lockstep.prover.internal.smt.Expr;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The domain of a record: the names whose guard is true. A function on such a set is a record
 * again, so that the fields of {@code r @@ s} keep their own shapes.
 */
record FieldNames(EvaluationScope scope, SortedMap<String, Expr> guards) implements SetValue {
  @Override
  public Expr exists(Function<SymbolicValue, Expr> test) {
    return or(
        guards.entrySet().stream()
            .map(
                field ->
                    scope.andThen(
                        field.getValue(), () -> test.apply(SymbolicFunctions.text(field.getKey()))))
            .toList());
  }

  @Override
  public Expr contains(SymbolicValue value) {
    return SymbolicSets.search(scope, this, value);
  }

  @Override
  public Expr finite() {
    return TRUE;
  }

  FieldNames cup(FieldNames other) {
    SortedMap<String, Expr> both = new TreeMap<>(guards);
    other.guards.forEach((name, guard) -> both.merge(name, guard, (a, b) -> or(a, b)));
    return new FieldNames(scope, both);
  }
}
