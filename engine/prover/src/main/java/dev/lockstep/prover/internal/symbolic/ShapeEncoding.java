package dev.lockstep.prover.internal.symbolic;

import static dev.lockstep.prover.internal.smt.Logic.TRUE;
import static dev.lockstep.prover.internal.smt.Logic.and;
import static dev.lockstep.prover.internal.symbolic.SymbolicValue.Undefined.UNDEFINED;

import dev.lockstep.prover.internal.smt.Arithmetic;
import dev.lockstep.prover.internal.smt.Expr;
import dev.lockstep.prover.internal.smt.Quantifiers;
import dev.lockstep.prover.internal.smt.Sort;
import dev.lockstep.prover.internal.symbolic.Shape.RecordOf;
import dev.lockstep.prover.internal.symbolic.Shape.ScalarOf;
import dev.lockstep.prover.internal.symbolic.Shape.TupleOf;
import dev.lockstep.prover.internal.symbolic.SymbolicValue.Guarded;
import dev.lockstep.prover.internal.symbolic.SymbolicValue.Kind;
import dev.lockstep.prover.internal.symbolic.SymbolicValue.Scalar;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Encodes each value of a {@link Shape} (an inferred type) as a fixed number of SMT terms, so that
 * the value can be passed to a predicate. The encoding is one-to-one. It supports scalars, and
 * tuples and records whose components are themselves supported.
 */
record ShapeEncoding(EvaluationScope scope, Shape shape, List<Sort> sorts) {

  static Optional<ShapeEncoding> of(EvaluationScope scope, Shape shape) {
    List<Sort> sorts = new ArrayList<>();
    return addSorts(shape, sorts) && !sorts.isEmpty()
        ? Optional.of(new ShapeEncoding(scope, shape, sorts))
        : Optional.empty();
  }

  /** Returns an encoding for each variant of a shape, or none unless all of them have one. */
  static List<ShapeEncoding> ofVariants(EvaluationScope scope, Shape shape) {
    List<Shape> variants = ShapeInference.variants(shape);
    List<ShapeEncoding> all = variants.stream().flatMap(one -> of(scope, one).stream()).toList();
    return all.size() == variants.size() ? all : List.of();
  }

  private static boolean addSorts(Shape shape, List<Sort> sorts) {
    if (shape instanceof ScalarOf scalar) {
      return sorts.add(scalar.sort());
    }
    return hasFixedParts(shape)
        && ShapeInference.parts(shape).stream().allMatch(part -> addSorts(part, sorts));
  }

  static boolean hasFixedParts(Shape shape) {
    return shape instanceof TupleOf
        || (shape instanceof RecordOf record && record.required().size() == record.fields().size());
  }

  SymbolicValue decode(List<Expr> terms) {
    return decode(shape, new ArrayDeque<>(terms));
  }

  private SymbolicValue decode(Shape part, Deque<Expr> terms) {
    if (part instanceof ScalarOf scalar) {
      return new Scalar(terms.remove(), scalar.opaque());
    }
    return ofParts(scope, part, inner -> decode(inner, terms));
  }

  static SymbolicValue ofParts(
      EvaluationScope scope, Shape shape, Function<Shape, SymbolicValue> part) {
    List<SymbolicValue> values = ShapeInference.parts(shape).stream().map(part).toList();
    return shape instanceof RecordOf record
        ? SymbolicFunctions.record(List.copyOf(record.fields().keySet()), values)
        : SymbolicSequences.of(scope, values);
  }

  /**
   * Returns the terms that encode a value. If the value does not have this shape, the terms are
   * arbitrary.
   */
  List<Expr> encode(SymbolicValue value) {
    return encode(shape, value).toList();
  }

  private Stream<Expr> encode(Shape part, SymbolicValue value) {
    if (part instanceof ScalarOf scalar) {
      SymbolicValue option =
          SymbolicValue.cases(value).getOrDefault(Kind.of(scalar.sort()), Guarded.ABSENT).value();
      return Stream.of(
          option instanceof Scalar found
              ? found.term()
              : SymbolicValues.arbitrary(scope, scalar.sort()));
    }
    List<Shape> parts = ShapeInference.parts(part);
    List<Expr> keys =
        part instanceof RecordOf record
            ? record.fields().keySet().stream().map(Expr::atom).toList()
            : IntStream.rangeClosed(1, parts.size()).mapToObj(Arithmetic::number).toList();
    return IntStream.range(0, parts.size())
        .boxed()
        .flatMap(
            i ->
                encode(
                    parts.get(i),
                    value instanceof Scalar
                        ? UNDEFINED
                        : scope.unchecked(
                            () ->
                                SymbolicFunctions.apply(
                                    scope, value, SymbolicValue.of(keys.get(i))))));
  }

  /** Returns the set of the values whose encoding satisfies a predicate. */
  SetValue set(Function<List<Expr>, Expr> predicate, Supplier<Expr> finite) {
    Function<Function<SymbolicValue, Expr>, Expr> quantifier =
        test ->
            scope.exists(
                sorts, x -> scope.andThen(predicate.apply(x), () -> test.apply(decode(x))));
    return new SymbolicSets.Defined(
        quantifier,
        value -> {
          List<Expr> terms = encode(value);
          return scope
              .ifSpecified(() -> SymbolicValues.equal(scope, value, decode(terms)))
              .map(fits -> and(fits, predicate.apply(terms)))
              .orElseGet(
                  () -> quantifier.apply(element -> SymbolicValues.equal(scope, value, element)));
        },
        finite);
  }

  /** Returns the membership predicate of a set, as a lambda over the encoding. */
  Expr membership(SetValue set) {
    List<Expr> x = Expr.variables(sorts);
    return Quantifiers.lambda(x, scope.within(x, TRUE, () -> set.contains(decode(x))));
  }
}
