package dev.lockstep.tlc.engine.patch;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.EnumerableValue;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.ModelValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.UserValue;
import tlc2.value.impl.Value;

/** TLC's order of values, extended so that values of different kinds are ordered by kind. */
final class MixedOrder {

  private MixedOrder() {}

  /**
   * Compares two values of any kinds.
   *
   * @param isKeysFirst whether all keys of two functions are compared before their values, as in
   *     TLC 1.8. TLC 1.7 alternates between keys and values
   */
  static int compare(Value one, Value two, boolean isKeysFirst) {
    if (kind(one) != kind(two)) {
      return kind(one) - kind(two);
    }
    if (one instanceof ModelValue model && two instanceof ModelValue other) {
      return model.val.compareTo(other.val);
    }
    List<Value> parts = parts(one, isKeysFirst);
    List<Value> others = parts(two, isKeysFirst);
    if (parts == null || others == null) {
      return one.compareTo(two);
    }
    int order = parts.size() - others.size();
    for (int i = 0; order == 0 && i < parts.size(); i++) {
      order = compare(parts.get(i), others.get(i), isKeysFirst);
    }
    return order;
  }

  /**
   * Returns the elements of a set, or the keys and values of a function, in the order in which TLC
   * compares them.
   */
  private static @Nullable List<Value> parts(Value value, boolean isKeysFirst) {
    if (value instanceof EnumerableValue) {
      return ((SetEnumValue) value.toSetEnum()).elements().all();
    }
    if (value.toFcnRcd() == null) {
      return null;
    }
    FcnRcdValue function = table(value);
    Value[] keys = function.getDomainAsValues();
    List<Value> parts = new ArrayList<>();
    for (int i = 0; i < keys.length; i++) {
      parts.add(isKeysFirst ? i : parts.size(), keys[i]);
      parts.add(function.values[i]);
    }
    return parts;
  }

  /** Returns a function as a table with sorted keys. */
  static FcnRcdValue table(Value function) {
    return (FcnRcdValue) function.toFcnRcd().normalize();
  }

  /** Returns the rank of a value's kind. Model values come first, as in TLC. */
  static int kind(Value value) {
    if (value instanceof ModelValue) {
      return 0;
    } else if (value instanceof BoolValue) {
      return 1;
    } else if (value instanceof IntValue) {
      return 2;
    } else if (value instanceof StringValue) {
      return 3;
    }
    return (value instanceof EnumerableValue || value instanceof UserValue) ? 4 : 5;
  }
}
