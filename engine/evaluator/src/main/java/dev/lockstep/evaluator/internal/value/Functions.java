package dev.lockstep.evaluator.internal.value;

/** Operations on functions, which include records. */
public final class Functions {

  private Functions() {}

  /**
   * Returns the function that maps each key to the value at the same index. The keys must be
   * distinct, and may be in any order.
   */
  public static Value of(Value[] keys, Value[] values) {
    Value domain = Sets.of(Sets.copy(keys, keys.length));
    Value[] sorted = new Value[keys.length];
    for (int i = 0; i < keys.length; i++) {
      sorted[Sets.indexOf(domain.items, keys[i])] = values[i];
    }
    return Value.function(domain, sorted);
  }

  /**
   * Returns a function with the domain of {@code function} and the given values. The array is not
   * copied.
   */
  public static Value withValues(Value function, Value[] values) {
    return function.keys == null ? Value.sequence(values) : Value.function(function.keys, values);
  }

  /**
   * Returns the index of a key's value in the function's items, or a negative number if the key is
   * not in the domain.
   */
  public static int indexOf(Value function, Value key) {
    Value keys = function.keys;
    if (keys != null) {
      // Keys are often consecutive integers, or strings or model values with consecutive ranks.
      Value[] all = keys.items;
      int guess = key.number - all[0].number;
      return guess >= 0 && guess < all.length && all[guess].hash == key.hash
          ? guess
          : Sets.indexOf(all, key);
    }
    int length = function.values().length;
    if (key.kind == Value.INTEGER) {
      return key.number >= 1 && key.number <= length ? key.number - 1 : -1;
    }
    if (length > 0 && !key.isUntypedModelValue()) {
      throw ValueOrder.incomparable();
    }
    return -1;
  }

  /** Returns whether two values are functions with the same domain. */
  public static boolean haveSameDomain(Value one, Value two) {
    return one.kind == Value.FUNCTION
        && two.kind == Value.FUNCTION
        && one.items.length == two.items.length
        && ValueOrder.haveSameKeys(one, two);
  }

  /** Returns the exception to throw if a function is applied to a key that it does not have. */
  public static EvaluationException outsideOfDomain() {
    return EvaluationException.error("a function is applied outside of its domain");
  }

  public static Value apply(Value function, Value key) {
    int index = indexOf(function, key);
    if (index < 0) {
      throw outsideOfDomain();
    }
    return function.items[index];
  }

  /** Returns a copy of a function in which the value at the given index is replaced. */
  public static Value with(Value function, int index, Value value) {
    Value old = function.items[index];
    return old.is(value)
        ? function
        : with(function, index, value, function.hash - old.hashAt(index) + value.hashAt(index));
  }

  /** Implements {@link #with(Value, int, Value)}, given the hash of the result. */
  static Value with(Value function, int index, Value value, long hash) {
    Value[] items = function.items;
    Value[] values = new Value[items.length];
    System.arraycopy(items, 0, values, 0, values.length);
    values[index] = value;
    int weight = Value.capped((long) function.number - items[index].weight() + value.weight());
    return new Value(Value.FUNCTION, hash, weight, values, function.keys);
  }

  /**
   * Returns a copy of a function that maps {@code key} to {@code value}. The key is added to the
   * domain if necessary.
   */
  public static Value put(Value function, Value key, Value value) {
    Value domain = function.domain();
    int index = Sets.search(domain.items, key);
    return index >= 0
        ? with(function, index, value)
        : Value.function(
            Sets.inserted(domain, ~index, key), Sets.inserted(function.items, ~index, value));
  }

  /** Returns {@code first @@ second}. */
  public static Value merge(Value first, Value second) {
    Value[] firsts = first.domain().items;
    Value[] seconds = second.domain().items;
    if (firsts.length == 1) {
      return put(second, firsts[0], first.items[0]);
    }
    Value domain = Sets.union(first.domain(), second.domain());
    Value[] values = new Value[domain.items.length];
    for (int k = 0, i = 0, j = 0; k < values.length; k++) {
      if (j < seconds.length && seconds[j].is(domain.items[k])) {
        values[k] = second.items[j++];
      }
      if (i < firsts.length && firsts[i].is(domain.items[k])) {
        values[k] = first.items[i++];
      }
    }
    return Value.function(domain, values);
  }
}
