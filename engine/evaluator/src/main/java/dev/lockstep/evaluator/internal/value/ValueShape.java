package dev.lockstep.evaluator.internal.value;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The common structure of a growing collection of values. As long as all values fit one shape,
 * {@link ValueOrder} can compare any two of them without an error. The converse does not hold. This
 * class is not thread-safe.
 */
public final class ValueShape {

  /** The number of fields or positions that have a shape of their own. The others share one. */
  private static final int MAX_PARTS = 16;

  private static final int CACHE_SIZE = 256;

  /** The first value that is neither an untyped model value nor an empty function. */
  private @Nullable Value example;

  private boolean hasEmptyFunction;

  /** The shape of the keys of functions that are not sequences. */
  private @Nullable ValueShape keyShape;

  /** The last domain that was found to fit. */
  private @Nullable Value domain;

  /** A direct-mapped cache of the sets and functions that were added. No key is 0. */
  private long @Nullable [] cache;

  private final ValueShape[] parts = new ValueShape[MAX_PARTS];
  private Value[] fields = {};

  /**
   * Adds a value, and returns whether it fits. This shape must not be used after a value that does
   * not fit.
   *
   * @param added a value that was added before, or null. The parts that it shares with {@code
   *     value} are skipped
   */
  public boolean add(Value value, @Nullable Value added) {
    long key = value.hash | 1;
    int bucket = (int) (key >>> 1) & (CACHE_SIZE - 1);
    if ((cache != null && cache[bucket] == key) || value.isUntypedModelValue()) {
      return true;
    } else if (value.kind == Value.FUNCTION && value.items.length == 0) {
      hasEmptyFunction = true;
      return example == null || example.kind == Value.FUNCTION;
    } else if (example == null) {
      example = value;
    }
    if (value.kind != example.kind
        || value.type != example.type
        || (hasEmptyFunction && value.kind != Value.FUNCTION)) {
      return false;
    } else if (value.isAtom()) {
      return true;
    } else if (cache == null) {
      cache = new long[CACHE_SIZE];
    }
    cache[bucket] = key;
    Value known = added != null && added.kind == value.kind ? added : null;
    return value.kind == Value.SET ? addSet(value, known) : addFunction(value, known, example);
  }

  private boolean addSet(Value set, @Nullable Value added) {
    Value[] items = set.items;
    Value[] known = added == null ? Value.EMPTY_SET.items : added.items;
    int from = 0;
    int to = items.length;
    while (from < to && from < known.length && items[from].is(known[from])) {
      from++;
    }
    for (int at = known.length - 1; to > from && at >= 0 && items[to - 1].is(known[at]); at--) {
      to--;
    }
    for (int i = from; i < to; i++) {
      if (!part(0).add(items[i], null)) {
        return false;
      }
    }
    return true;
  }

  @SuppressWarnings("ReferenceEquality") // Equal items are usually the same object.
  private boolean addFunction(Value function, @Nullable Value added, Value first) {
    Value keys = function.keys;
    if ((keys == null) != (first.keys == null) || (keys != null && !addKeys(keys, first))) {
      return false;
    }
    Value[] items = function.items;
    Value[] known =
        added != null && ValueOrder.haveSameKeys(function, added)
            ? added.items
            : Value.EMPTY_SET.items;
    for (int i = 0; i < items.length; i++) {
      Value before = i < known.length ? known[i] : null;
      boolean isNew = items[i] != before && (before == null || !items[i].is(before));
      if (isNew && !part(keys == null ? i : field(keys.items[i])).add(items[i], before)) {
        return false;
      }
    }
    return true;
  }

  /** Adds a domain. Unlike other values, keys must not mix model values with other kinds. */
  private boolean addKeys(Value keys, Value first) {
    if (domain != null && keys.is(domain)) {
      return true;
    } else if (keyShape == null) {
      keyShape = new ValueShape();
    }
    byte kind = first.domain().items[0].kind;
    for (Value key : keys.items) {
      if (key.kind != kind || !keyShape.add(key, null)) {
        return false;
      }
    }
    domain = keys;
    return true;
  }

  /** Returns the index of the part for a key. Only the fields of records have their own. */
  private int field(Value key) {
    if (key.kind != Value.STRING) {
      return 0;
    }
    int index = 0;
    while (index < fields.length && !fields[index].is(key)) {
      index++;
    }
    if (index == fields.length && index < MAX_PARTS) {
      fields = Arrays.copyOf(fields, index + 1);
      fields[index] = key;
    }
    return index;
  }

  private ValueShape part(int index) {
    int bounded = Math.min(index, MAX_PARTS - 1);
    if (parts[bounded] == null) {
      parts[bounded] = new ValueShape();
    }
    return parts[bounded];
  }
}
