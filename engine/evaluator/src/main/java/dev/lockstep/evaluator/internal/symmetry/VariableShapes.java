package dev.lockstep.evaluator.internal.symmetry;

import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.evaluator.internal.value.ValueOrder;
import org.jspecify.annotations.Nullable;

/**
 * Infers the types of the variables from a given collection of states. The types show whether TLC
 * might fail when it compares a state with a permutation of that state. Such a comparison fails
 * only if the permutation can exchange values of different kinds. For example, exchanging {@code a}
 * and {@code b} in {@code a :> 1 @@ b :> "none"} makes TLC compare an integer with a string. The
 * analysis is conservative: it may report a failure that cannot happen. This class is not
 * thread-safe.
 */
final class VariableShapes {

  // Additional kinds, beyond those of {@link Value}, for the functions whose keys no permutation
  // moves.
  private static final int RECORD = -1;
  private static final int SEQUENCE = -2;

  // The keys under which a shape stores the items of a set or a general function, and the domain of
  // such a function.
  private static final long ITEMS = -1;
  private static final long DOMAIN = -2;

  /** All items of a sequence from this index on share one shape. */
  private static final int LAST_INDEX = 7;

  private static final int MAX_SHAPES = 2048;
  private static final int CACHE_SIZE = 4096;

  /** A summary of the values that have occurred at one position within the states. */
  private final class Shape {
    final long salt = Value.mix(++count);
    final long key;
    final boolean isExchangeable;
    final @Nullable Shape sibling;
    @Nullable Shape part;

    /**
     * The kind of the values so far. It starts as {@code MODEL_VALUE}, which means "unconstrained"
     * because an untyped model value can be compared with anything.
     */
    int kind = Value.MODEL_VALUE;

    boolean hasEmptyFunction;

    Shape(long key, boolean isExchangeable, @Nullable Shape sibling) {
      this.key = key;
      this.isExchangeable = isExchangeable;
      this.sibling = sibling;
    }

    Shape part(long partKey) {
      for (Shape shape = part; shape != null; shape = shape.sibling) {
        if (shape.key == partKey) {
          return shape;
        }
      }
      isMixed |= count >= MAX_SHAPES;
      part = new Shape(partKey, isExchangeable || partKey == ITEMS, part);
      return part;
    }

    /**
     * Records the kind of a value, and returns whether it is compatible with the earlier values.
     */
    boolean admits(Value value) {
      if (value.is(Value.EMPTY_SEQUENCE)) {
        hasEmptyFunction = true;
      } else if (kind == Value.MODEL_VALUE) {
        kind = kindOf(value);
      } else if (kind != kindOf(value)) {
        return false;
      }
      return !hasEmptyFunction
          || kind == Value.MODEL_VALUE
          || kind == Value.FUNCTION
          || kind == RECORD
          || kind == SEQUENCE;
    }
  }

  private final Shape[] variables;
  private final long[] recent = new long[CACHE_SIZE];
  private int count;
  private boolean isMixed;

  VariableShapes(int variableCount) {
    variables = new Shape[variableCount];
    for (int i = 0; i < variableCount; i++) {
      variables[i] = new Shape(i, false, null);
    }
  }

  /** Returns whether a comparison might fail for one of the states that were added. */
  boolean isMixed() {
    return isMixed;
  }

  void addState(Value[] values, int offset) {
    for (int i = 0; i < variables.length; i++) {
      add(values[offset + i], variables[i]);
    }
  }

  private void add(Value value, Shape shape) {
    long key = value.hash() + shape.salt;
    int slot = (int) key & (CACHE_SIZE - 1);
    if (recent[slot] != key && !isMixed && !value.isUntypedModelValue()) {
      isMixed = shape.isExchangeable && !shape.admits(value);
      addParts(value, shape);
      recent[slot] = key;
    }
  }

  private void addParts(Value value, Shape shape) {
    int kind = kindOf(value);
    Value[] items = value.items();
    for (int i = 0; i < items.length && !isMixed; i++) {
      long key =
          switch (kind) {
            case RECORD -> value.domain().hash() + i;
            case SEQUENCE -> Math.min(i, LAST_INDEX);
            default -> ITEMS;
          };
      add(items[i], shape.part(key));
    }
    if (kind == Value.FUNCTION) {
      add(value.domain(), shape.part(DOMAIN));
    }
  }

  private static int kindOf(Value value) {
    if (value.kind() == Value.MODEL_VALUE) {
      // Each type of model values is a kind of its own. The type is the first letter of the name.
      return Byte.MAX_VALUE + value.text().charAt(0);
    }
    return value.isSequence() ? SEQUENCE : ValueOrder.isRecord(value) ? RECORD : value.kind();
  }
}
