package dev.lockstep.evaluator.internal.value;

/**
 * TLC's order of values, which determines the result of {@code CHOOSE}. Two values are compared by
 * the first parts in which they differ. As in TLC, the comparison fails if these parts are of
 * different kinds or are model values of different types, unless one of them is an untyped model
 * value.
 */
public final class ValueOrder {

  private ValueOrder() {}

  /** Returns whether {@code left = right} in TLA+. */
  public static boolean equal(Value left, Value right) {
    if (left.hash == right.hash) {
      return true;
    }
    return (left.kind != right.kind || left.type != right.type || !left.isAtom())
        && compare(left, right) == 0;
  }

  public static int compare(Value left, Value right) {
    return compare(left, right, /* startsStrict= */ true);
  }

  /** Compares like {@link #compare}, but orders values of different kinds instead of failing. */
  public static int compareAnyKinds(Value left, Value right) {
    return compare(left, right, /* startsStrict= */ false);
  }

  private static int compare(Value left, Value right, boolean startsStrict) {
    Value one = left;
    Value two = right;
    // Inside functions with different domains, values of any kinds can be compared. This matches
    // the TLC patch UnlikeFields.
    boolean isStrict = startsStrict;
    while (one.hash != two.hash) {
      if (isStrict && !areComparable(one, two)) {
        throw incomparable();
      }
      if (one.kind != two.kind) {
        return one.kind - two.kind;
      }
      if (one.isAtom()) {
        return Integer.compare(one.number, two.number);
      }
      Value[] ones = one.items;
      Value[] twos = two.items;
      boolean haveSameKeys = haveSameKeys(one, two);
      if (!haveSameKeys && isStrict && isRecord(one) != isRecord(two)) {
        requireOneEmpty(one, two);
      }
      if (ones.length != twos.length) {
        return ones.length - twos.length;
      }
      int index = firstDifference(ones, twos);
      if (!haveSameKeys) {
        Value[] keys = one.domain().items;
        Value[] otherKeys = two.domain().items;
        int key = firstDifference(keys, otherKeys);
        if (key <= index) {
          // TLC compares the keys of a sequence only with integers, not even with model values.
          if (isStrict
              && keys[key].kind != otherKeys[key].kind
              && (keys[key].kind == Value.INTEGER || otherKeys[key].kind == Value.INTEGER)) {
            throw incomparable();
          }
          ones = keys;
          twos = otherKeys;
          index = key;
        } else {
          isStrict = false;
        }
      }
      one = ones[index];
      two = twos[index];
    }
    return 0;
  }

  /** Returns whether TLC can compare values of these kinds and types, regardless of their items. */
  static boolean areComparable(Value one, Value two) {
    return (one.kind == two.kind && one.type == two.type)
        || one.isUntypedModelValue()
        || two.isUntypedModelValue();
  }

  static boolean haveSameKeys(Value one, Value two) {
    return one.keys == two.keys || (one.keys != null && two.keys != null && one.keys.is(two.keys));
  }

  /** Returns whether a value is a non-empty function whose keys are strings. */
  public static boolean isRecord(Value value) {
    return value.keys != null && value.keys.items[0].kind == Value.STRING;
  }

  /**
   * Fails unless one of the functions is empty. TLC compares a record only with a value that it can
   * convert to a record.
   */
  private static void requireOneEmpty(Value one, Value two) {
    if (one.items.length > 0 && two.items.length > 0) {
      throw incomparable();
    }
  }

  private static int firstDifference(Value[] ones, Value[] twos) {
    int index = 0;
    while (index < ones.length && (ones[index] == twos[index] || ones[index].is(twos[index]))) {
      index++;
    }
    return index;
  }

  static EvaluationException incomparable() {
    return EvaluationException.error("values of different kinds are compared");
  }
}
