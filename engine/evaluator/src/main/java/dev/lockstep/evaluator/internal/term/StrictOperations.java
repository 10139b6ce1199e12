package dev.lockstep.evaluator.internal.term;

import dev.lockstep.evaluator.internal.value.Bags;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Functions;
import dev.lockstep.evaluator.internal.value.Integers;
import dev.lockstep.evaluator.internal.value.LazyItems;
import dev.lockstep.evaluator.internal.value.Sequences;
import dev.lockstep.evaluator.internal.value.Sets;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.evaluator.internal.value.ValueOrder;
import java.util.Arrays;
import java.util.function.Function;

/**
 * Computes the results of the {@link Op.Form#STRICT strict} operations (those that evaluate all
 * their operands), both for constant folding and for evaluation. This class is thread-safe.
 */
public final class StrictOperations {

  private final Function<String, Value> strings;

  StrictOperations(Function<String, Value> strings) {
    this.strings = strings;
  }

  /**
   * Returns whether an operation produces a string. TLC's sequence operators also accept strings.
   */
  static boolean makesString(Op op, Value first) {
    return isString(first)
        && (op == Op.HEAD
            || op == Op.TAIL
            || op == Op.APPEND
            || op == Op.CONCAT
            || op == Op.SUB_SEQUENCE);
  }

  private static boolean isString(Value value) {
    return value.kind() == Value.STRING;
  }

  Value apply(Op op, Value[] operands) {
    return switch (operands.length) {
      case 1 -> apply(op, operands[0]);
      case 2 -> apply(op, operands[0], operands[1]);
      default -> apply(op, operands[0], operands[1], operands[2]);
    };
  }

  public Value apply(Op op, Value a) {
    return switch (op) {
      case NOT -> Value.of(!a.asBoolean());
      case IS_DEFINED -> Value.TRUE;
      case IS_NATURAL -> Value.of(!isModelValue(a) && a.asInteger() >= 0);
      case IS_INTEGER -> Value.of(isOfKind(a, a.kind() == Value.INTEGER));
      case IS_STRING -> Value.of(isOfKind(a, isString(a)));
      case IS_SEQUENCE -> Value.of(isOfKind(a, a.isSequence()));
      case IS_BAG -> Value.of(Bags.isBag(a));
      case IDENTITY -> a;
      case AS_SET -> required(a, a.kind() == Value.SET);
      case AS_SEQUENCE -> required(a, a.isSequence());
      case PRODUCT -> product(a);
      case COMBINATIONS -> Value.sequence(Sets.product(a));
      case POWER_SET -> Sets.powerSet(a);
      case SEQUENCE_SET -> throw infiniteSet();
      case UNION_OF_ALL -> Sets.union(a.elements(), 0, a.items().length);
      case CARDINALITY -> Value.of(a.elements().length);
      case MAXIMUM -> integers(a)[a.items().length - 1];
      case MINIMUM -> integers(a)[0];
      case DOMAIN -> a.domain();
      case IMAGE -> Sets.of(Sets.copy(a.values(), a.items().length));
      case LENGTH -> Value.of(isString(a) ? a.text().length() : a.asSequence().length);
      case HEAD -> isString(a) ? substring(a, 0, 1) : Sequences.head(a);
      case TAIL -> isString(a) ? substring(a, 1, a.text().length()) : Sequences.tail(a);
      case REVERSE -> Sequences.reverse(a);
      case FLATTEN -> Sequences.flatten(a.items());
      case SET_TO_BAG -> Bags.ofSet(a);
      case BAG_CARDINALITY -> Bags.cardinality(a);
      default -> throw new IllegalArgumentException(op + " does not take one value");
    };
  }

  public Value apply(Op op, Value a, Value b) {
    return switch (op) {
      case EQUAL -> Value.of(ValueOrder.equal(a, b));
      case LESS -> Value.of(a.asInteger() < b.asInteger());
      case AT_MOST -> Value.of(a.asInteger() <= b.asInteger());
      case IN -> Value.of(Sets.contains(b, a));
      case IN_DOMAIN -> Value.of(Functions.indexOf(b, a) >= 0);
      case SUBSET_OF -> Value.of(Sets.isSubset(a, b));
      case HAS_DOMAIN -> Value.of(!isModelValue(a) && ValueOrder.equal(b, a.domain()));
      case HAS_SIZE -> Value.of(hasSize(a, b.items()));
      case IS_PREFIX ->
          Value.of(isString(a) ? text(b).startsWith(a.text()) : Sequences.isPrefix(a, b));
      case PLUS -> Integers.exact((long) a.asInteger() + b.asInteger());
      case MINUS -> Integers.exact((long) a.asInteger() - b.asInteger());
      case TIMES -> Integers.exact((long) a.asInteger() * b.asInteger());
      case QUOTIENT -> Integers.quotient(a.asInteger(), b.asInteger());
      case REMAINDER -> Integers.remainder(a.asInteger(), b.asInteger());
      case POWER -> Integers.power(a.asInteger(), b.asInteger());
      case RANGE -> Sets.range(a.asInteger(), b.asInteger());
      case SUBSETS_OF_SIZE -> Value.sortedSet(LazyItems.subsets(b, a.asInteger()).toArray());
      case FUNCTION_SET -> functionSet(a, b);
      case ALL_FUNCTIONS -> Value.sequence(Sets.product(repeated(a, b)));
      case UNION -> Sets.union(a, b);
      case INTERSECTION -> Sets.intersection(a, b);
      case DIFFERENCE -> Sets.difference(a, b);
      case APPLY -> Functions.apply(a, b);
      case SINGLETON -> Value.function(Sets.of(a), new Value[] {b});
      case MERGE -> Functions.merge(a, b);
      case APPEND -> isString(a) ? joined(a, b) : Sequences.append(a, b);
      case CONCAT -> isString(a) ? joined(a, b) : Sequences.concat(a, b);
      case BAG_COPIES -> Value.of(Bags.copies(a, b));
      case BAG_SUM -> Bags.sum(a, b);
      case BAG_DIFFERENCE -> Bags.difference(a, b);
      default -> throw new IllegalArgumentException(op + " does not take two values");
    };
  }

  public Value apply(Op op, Value a, Value b, Value c) {
    return switch (op) {
      case IN_RANGE -> Value.of(isInRange(a, b.asInteger(), c.asInteger()));
      case HAS_RANGE_DOMAIN -> Value.of(hasDomain(a, b.asInteger(), c.asInteger()));
      case HAS_KEY_AT -> Value.of(hasKeyAt(a.domain().items(), b.asInteger(), c));
      case SUB_SEQUENCE -> subSequence(a, b.asInteger(), c.asInteger());
      default -> throw new IllegalArgumentException(op + " does not take three values");
    };
  }

  /** Returns the exception to throw if an infinite set would have to be listed. */
  public static EvaluationException infiniteSet() {
    return EvaluationException.unsupported("an infinite set as a value");
  }

  private static boolean isModelValue(Value value) {
    return value.isUntypedModelValue();
  }

  private static boolean isOfKind(Value value, boolean hasExpectedKind) {
    return !isModelValue(required(value, hasExpectedKind || isModelValue(value)));
  }

  private static Value required(Value value, boolean hasExpectedKind) {
    if (!hasExpectedKind) {
      throw EvaluationException.error("a value is of the wrong kind");
    }
    return value;
  }

  private static boolean isInRange(Value value, int low, int high) {
    return low <= high
        && !isModelValue(value)
        && value.asInteger() >= low
        && value.asInteger() <= high;
  }

  private static boolean hasDomain(Value function, int low, int high) {
    return !isModelValue(function)
        && function.values().length == Math.max(0, (long) high - low + 1)
        && ValueOrder.equal(Sets.range(low, high), function.domain());
  }

  private static boolean hasSize(Value value, Value[] keys) {
    if (isModelValue(value) || value.values().length == 0) {
      return false;
    }
    boolean isAlike = value.domain().items()[0].kind() == keys[0].kind();
    return required(value, isAlike).items().length == keys.length;
  }

  private static boolean hasKeyAt(Value[] keys, int index, Value key) {
    return index < keys.length && keys[index].is(key);
  }

  private static Value[] integers(Value set) {
    // Integers can share a set only with model values, and those sort first.
    return required(set, set.elements().length > 0 && set.items()[0].kind() == Value.INTEGER)
        .items();
  }

  private static Value product(Value factors) {
    for (Value factor : factors.items()) {
      required(factor, factor.kind() == Value.SET);
    }
    return Value.sortedSet(Sets.product(factors));
  }

  private static Value functionSet(Value domain, Value range) {
    return product(repeated(domain, required(range, range.kind() == Value.SET)));
  }

  private static Value repeated(Value domain, Value value) {
    Value[] values = new Value[domain.elements().length];
    Arrays.fill(values, value);
    return Value.function(domain, values);
  }

  private static String text(Value string) {
    return required(string, isString(string)).text();
  }

  private Value joined(Value first, Value second) {
    return strings.apply(first.text() + text(second));
  }

  private Value subSequence(Value sequence, int from, int to) {
    if (!isString(sequence)) {
      return Sequences.subSequence(sequence, from, to);
    }
    return from > to ? strings.apply("") : substring(sequence, from - 1, to);
  }

  private Value substring(Value string, int begin, int end) {
    if (begin < 0 || begin > end || end > string.text().length()) {
      throw EvaluationException.error("a part outside of a string");
    }
    return strings.apply(string.text().substring(begin, end));
  }
}
