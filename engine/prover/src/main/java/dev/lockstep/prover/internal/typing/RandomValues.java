package dev.lockstep.prover.internal.typing;

import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Functions;
import dev.lockstep.evaluator.internal.value.Sequences;
import dev.lockstep.evaluator.internal.value.Sets;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.prover.internal.concrete.Instance;
import dev.lockstep.prover.internal.concrete.Symbols;
import dev.lockstep.prover.internal.formula.Formula;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Draws small values of a type in one instance, and makes small random changes to values. */
final class RandomValues {

  static final int LARGEST_NUMBER = 4;
  private static final int MAX_DRAWN_ITEMS = 3;

  private final SpecConstants constants;
  private final Symbols symbols;
  private final Instance instance;
  private final SplittableRandom random;

  RandomValues(
      SpecConstants constants, Symbols symbols, Instance instance, SplittableRandom random) {
    this.constants = constants;
    this.symbols = symbols;
    this.instance = instance;
    this.random = random;
  }

  /** Returns a random value. It throws {@link EvaluationException} if the type has none. */
  Value draw(ValueType type) {
    ValueType.Alternative alternative = type.alternatives().get(index(type.alternatives().size()));
    return switch (alternative) {
      case ValueType.Within within when isInfinite(within) ->
          Value.of(random.nextInt(within.equals(ValueType.INTEGERS) ? -1 : 0, LARGEST_NUMBER + 1));
      case ValueType.Within within -> element(within.set());
      case ValueType.Exactly exactly -> value(exactly.value());
      case ValueType.Unnamed unnamed -> symbols.value(unnamed.example());
      case ValueType.SetOf set ->
          set.family().map(this::element).orElseGet(() -> Sets.of(some(set.element())));
      case ValueType.Sequence sequence -> Value.sequence(some(sequence.item()));
      case ValueType.Total total -> function(value(total.domain()), total.value());
      case ValueType.Partial partial -> function(Sets.of(some(partial.key())), partial.value());
      case ValueType.Fields fields ->
          Functions.of(
              fields.keys().stream().map(this::value).toArray(Value[]::new),
              fields.types().stream().map(this::draw).toArray(Value[]::new));
    };
  }

  private static boolean isInfinite(ValueType.Alternative alternative) {
    return alternative.equals(ValueType.NATURALS) || alternative.equals(ValueType.INTEGERS);
  }

  private Value[] some(ValueType type) {
    int most = type.isScalar() ? MAX_DRAWN_ITEMS + 1 : MAX_DRAWN_ITEMS + type.alternatives().size();
    int count = type.alternatives().isEmpty() ? 0 : random.nextInt(most + 1);
    return Stream.generate(() -> draw(type)).limit(count).toArray(Value[]::new);
  }

  private Value function(Value domain, ValueType type) {
    return Value.function(
        domain, Stream.of(domain.items()).map(key -> draw(type)).toArray(Value[]::new));
  }

  private Value value(Formula constant) {
    return constants
        .value(constant, instance)
        .orElseThrow(() -> EvaluationException.error("a constant is undefined"));
  }

  private Value element(Formula set) {
    Value[] elements = value(set).elements();
    return elements[index(elements.length)];
  }

  private int index(int size) {
    if (size == 0) {
      throw EvaluationException.error("there is nothing to choose");
    }
    return random.nextInt(size);
  }

  /** Returns a value that differs from the given one in at most one place. */
  Value change(Value value, ValueType type) {
    List<ValueType.Alternative> alternatives = type.alternatives();
    if (value.kind() == Value.INTEGER && alternatives.stream().anyMatch(RandomValues::isInfinite)) {
      return random.nextInt(3) == 0
          ? draw(type)
          : Value.of(value.asInteger() + (random.nextBoolean() ? 1 : -1));
    }
    if (value.isAtom() || (alternatives.size() > 1 && random.nextInt(4) == 0)) {
      return type.isBoolean() ? Value.of(!value.asBoolean()) : draw(type);
    }
    return alternatives.stream()
        .filter(one -> fits(value, one))
        .findFirst()
        .map(one -> change(value, one))
        .orElseGet(() -> draw(type));
  }

  private boolean fits(Value value, ValueType.Alternative alternative) {
    if (alternative instanceof ValueType.Fields(List<Formula> keys, List<ValueType> types)) {
      return value.kind() == Value.FUNCTION
          && value.items().length == keys.size()
          && IntStream.range(0, keys.size())
              .allMatch(
                  i ->
                      value.domain().items()[i].is(value(keys.get(i)))
                          && (!types.get(i).isListed()
                              || types.get(i).literals().stream()
                                  .anyMatch(literal -> value(literal).is(value.items()[i]))));
    }
    return !alternative.parts().isEmpty()
        && (alternative instanceof ValueType.SetOf) == (value.kind() == Value.SET);
  }

  private Value change(Value value, ValueType.Alternative alternative) {
    int size = value.items().length;
    boolean grows = size == 0 || random.nextInt(size + 4) < 3;
    return switch (alternative) {
      case ValueType.SetOf set when set.family().isEmpty() -> {
        if (grows) {
          yield Sets.with(value, draw(set.element()));
        }
        Value old = value.items()[index(size)];
        Value rest = random.nextInt(8) == 0 ? Value.EMPTY_SET : Sets.without(value, old);
        yield random.nextBoolean() ? rest : Sets.with(rest, change(old, set.element()));
      }
      case ValueType.Sequence sequence when grows -> Sequences.append(value, draw(sequence.item()));
      case ValueType.Sequence sequence when random.nextInt(3) == 0 ->
          random.nextBoolean() ? Sequences.tail(value) : Sequences.subSequence(value, 1, size - 1);
      case ValueType.Partial one when grows ->
          Functions.put(value, draw(one.key()), draw(one.value()));
      case ValueType.Partial one when random.nextInt(3) == 0 -> without(value, index(size));
      case ValueType.SetOf set -> draw(ValueType.of(set));
      default -> {
        int index = index(size);
        ValueType item =
            alternative instanceof ValueType.Fields fields
                ? fields.types().get(index)
                : alternative.parts().getLast();
        yield Functions.with(value, index, change(value.items()[index], item));
      }
    };
  }

  private static Value without(Value function, int index) {
    Value keys = Sets.without(function.domain(), function.domain().items()[index]);
    return Value.function(
        keys,
        Stream.of(keys.items()).map(key -> Functions.apply(function, key)).toArray(Value[]::new));
  }
}
