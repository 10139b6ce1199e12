package dev.lockstep.prover.internal.symbolic;

import static dev.lockstep.prover.internal.smt.Arithmetic.ONE;
import static dev.lockstep.prover.internal.smt.Logic.TRUE;
import static dev.lockstep.prover.internal.symbolic.SymbolicValue.Undefined.UNDEFINED;

import dev.lockstep.prover.internal.smt.Expr;
import dev.lockstep.prover.internal.smt.Expr.Op;
import dev.lockstep.prover.internal.symbolic.SymbolicValue.Fields;
import dev.lockstep.prover.internal.symbolic.SymbolicValue.Guarded;
import dev.lockstep.prover.internal.symbolic.SymbolicValue.Kind;
import dev.lockstep.prover.internal.symbolic.SymbolicValue.Mapping;
import dev.lockstep.prover.internal.symbolic.SymbolicValue.Scalar;
import dev.lockstep.prover.internal.symbolic.SymbolicValue.Sequence;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Operations on symbolic functions, which include records and sequences. */
public final class SymbolicFunctions {
  private SymbolicFunctions() {}

  /** Returns {@code [x \in domain |-> at(x)]}. */
  public static SymbolicValue of(
      EvaluationScope scope, SetValue domain, UnaryOperator<SymbolicValue> at) {
    if (domain instanceof SymbolicSets.Conditional either) {
      return SymbolicValues.select(
          scope,
          either.condition(),
          of(scope, either.then(), at),
          of(scope, either.otherwise(), at));
    }
    if (domain instanceof FieldNames names) {
      SortedMap<String, Guarded> fields = new TreeMap<>();
      names
          .guards()
          .forEach((name, has) -> fields.put(name, new Guarded(has, at.apply(text(name)))));
      return new Fields(fields);
    }
    return domain instanceof SymbolicSets.Range range && range.low().equals(ONE)
        ? new Sequence(range.size(), i -> at.apply(SymbolicValue.of(i)))
        : new Mapping(domain, at);
  }

  public static SymbolicValue record(List<String> names, List<SymbolicValue> values) {
    SortedMap<String, Guarded> fields = new TreeMap<>();
    for (int i = 0; i < names.size(); i++) {
      fields.put(names.get(i), new Guarded(TRUE, values.get(i)));
    }
    return new Fields(fields);
  }

  public static SymbolicValue domain(EvaluationScope scope, SymbolicValue function) {
    return SymbolicValues.applyToKind(
        scope, function, Kind.FUNCTION, f -> asMapping(scope, f).domain());
  }

  public static SymbolicValue apply(
      EvaluationScope scope, SymbolicValue function, SymbolicValue key) {
    return SymbolicValues.applyToKind(
        scope,
        function,
        Kind.FUNCTION,
        f -> {
          Mapping mapping = asMapping(scope, f);
          scope.require(
              f instanceof Fields ? "the record has the field" : "the argument is in the domain",
              () -> mapping.domain().contains(key));
          return mapping.at().apply(key);
        });
  }

  /** Returns {@code [function EXCEPT ![key] = change(@)]}. */
  public static SymbolicValue except(
      EvaluationScope scope,
      SymbolicValue function,
      SymbolicValue key,
      UnaryOperator<SymbolicValue> change) {
    return SymbolicValues.applyToKind(
        scope,
        function,
        Kind.FUNCTION,
        f -> {
          Mapping old = asMapping(scope, f);
          Expr applies =
              scope
                  .ifSpecified(() -> old.domain().contains(key))
                  .orElseGet(
                      () -> {
                        scope.require(
                            "the argument is in the domain", () -> old.domain().contains(key));
                        return TRUE;
                      });
          if (applies.isFalse()) {
            return f;
          }
          SymbolicValue value =
              scope.within(List.of(), applies, () -> change.apply(old.at().apply(key)));
          UnaryOperator<SymbolicValue> at =
              x ->
                  SymbolicValues.select(
                      scope, SymbolicValues.equal(scope, x, key), value, old.at().apply(x));
          return switch (f) {
            case Sequence sequence ->
                new Sequence(sequence.length(), i -> at.apply(SymbolicValue.of(i)));
            case Fields record -> {
              SortedMap<String, Guarded> fields = new TreeMap<>(record.fields());
              fields.replaceAll((name, field) -> new Guarded(field.guard(), at.apply(text(name))));
              yield new Fields(fields);
            }
            default -> new Mapping(old.domain(), at);
          };
        });
  }

  /** Converts a record, a sequence or a function to the general representation of a function. */
  static Mapping asMapping(EvaluationScope scope, SymbolicValue function) {
    return switch (function) {
      case Sequence sequence ->
          new Mapping(
              SymbolicSets.range(scope, ONE, sequence.length()),
              key ->
                  SymbolicValue.cases(key).getOrDefault(Kind.NUMBER, Guarded.ABSENT).value()
                          instanceof Scalar index
                      ? sequence.at().apply(index.term())
                      : UNDEFINED);
      case Fields record -> {
        SortedMap<String, Expr> names = new TreeMap<>();
        record.fields().forEach((name, field) -> names.put(name, field.guard()));
        yield new Mapping(new FieldNames(scope, names), key -> field(scope, record, key));
      }
      default -> (Mapping) function;
    };
  }

  private static SymbolicValue field(EvaluationScope scope, Fields record, SymbolicValue key) {
    if (key instanceof Scalar name
        && name.term().op() == Op.LITERAL
        && name.term().label() instanceof String text) {
      return record.field(text).value();
    }
    SymbolicValue result = UNDEFINED;
    for (Map.Entry<String, Guarded> field : record.fields().entrySet()) {
      result =
          SymbolicValues.select(
              scope,
              SymbolicValues.equal(scope, key, text(field.getKey())),
              field.getValue().value(),
              result);
    }
    return result;
  }

  static SymbolicValue text(String name) {
    return SymbolicValue.of(Expr.atom(name));
  }
}
