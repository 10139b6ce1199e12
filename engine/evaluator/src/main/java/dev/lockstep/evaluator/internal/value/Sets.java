package dev.lockstep.evaluator.internal.value;

import java.util.Arrays;

/** Operations on listed sets, that is, sets whose elements are all in memory. */
public final class Sets {

  /** The maximum size of a listed set. TLC has the same limit. */
  public static final int MAX_SIZE = 1_000_000;

  /** The size up to which a linear scan is faster than a binary search. */
  private static final int MAX_SCANNED = 48;

  /** The size up to which insertion sort is fastest. */
  private static final int MAX_INSERTION_SORTED = 16;

  private static final Value[] RANGES_FROM_ONE = new Value[256];

  private Sets() {}

  /**
   * Returns the set of the first {@code count} values of an array, which may be in any order. The
   * set takes ownership of the array.
   */
  public static Value of(Value[] values, int count) {
    if (count > MAX_INSERTION_SORTED) {
      Arrays.sort(values, 0, count, ValueOrder::compare);
    }
    int size = 0;
    for (int i = 0; i < count; i++) {
      Value value = values[i];
      int position = size;
      int order = -1;
      while (position > 0 && (order = OrderCache.compare(values[position - 1], value)) > 0) {
        position--;
      }
      if (order != 0) {
        System.arraycopy(values, position, values, position + 1, size - position);
        values[position] = value;
        size++;
      }
    }
    requireOneType(values, size);
    return ofSorted(values, size);
  }

  /**
   * Fails if sorted values include a typed model value and a value that it cannot be compared with.
   * Sorting may have missed such a pair, because an untyped model value can lie between them.
   */
  private static void requireOneType(Value[] values, int count) {
    for (int i = 0; i < count && values[i].kind == Value.MODEL_VALUE; i++) {
      if (!values[i].isUntypedModelValue()) {
        requireComparable(values, count, values[i]);
        return;
      }
    }
  }

  /** Fails unless a value can be compared with the model values and the last of sorted values. */
  private static void requireComparable(Value[] values, int count, Value value) {
    for (int i = 0; i < count && values[i].kind == Value.MODEL_VALUE; i++) {
      if (!ValueOrder.areComparable(values[i], value)
          || !ValueOrder.areComparable(values[count - 1], value)) {
        throw ValueOrder.incomparable();
      }
    }
  }

  /**
   * Returns the set of the given values, which may be in any order. The set takes ownership of the
   * array.
   */
  public static Value of(Value... values) {
    return of(values, values.length);
  }

  /**
   * Returns the set of the first {@code count} values of an array, which must be distinct and
   * sorted.
   */
  public static Value ofSorted(Value[] values, int count) {
    return count == 0
        ? Value.EMPTY_SET
        : Value.sortedSet(count == values.length ? values : copy(values, count));
  }

  /**
   * Copies an array like {@link Arrays#copyOf}. That method uses reflection until the last tier of
   * the JIT compiler optimizes it.
   */
  public static Value[] copy(Value[] values, int length) {
    Value[] copy = new Value[length];
    System.arraycopy(values, 0, copy, 0, Math.min(length, values.length));
    return copy;
  }

  public static Value range(int low, int high) {
    if (high < low) {
      return Value.EMPTY_SET;
    }
    if (LongRanges.covers(low, high)) {
      return LongRanges.range(low, high);
    }
    boolean isCached = low == 1 && high < RANGES_FROM_ONE.length;
    Value range = isCached ? RANGES_FROM_ONE[high] : null;
    if (range == null) {
      Value[] elements = new Value[checkedSize((long) high - low + 1)];
      for (int i = 0; i < elements.length; i++) {
        elements[i] = Value.of(low + i);
      }
      range = Value.sortedSet(elements);
      if (isCached) {
        RANGES_FROM_ONE[high] = range.pinned();
      }
    }
    return range;
  }

  /**
   * Returns {@code size} as an int, and throws {@link EvaluationException} if a set of that size is
   * too large to list.
   */
  public static int checkedSize(long size) {
    if (size > MAX_SIZE) {
      throw EvaluationException.unsupported("a set of more than a million elements");
    }
    return (int) size;
  }

  public static boolean contains(Value set, Value value) {
    boolean isElement = indexOf(set.elements(), value) >= 0;
    if (!isElement && value.kind == Value.MODEL_VALUE && mayBePowerSet(set.items)) {
      // TLC fails here if it has kept the set in symbolic form.
      throw ValueOrder.incomparable();
    }
    return isElement;
  }

  private static boolean mayBePowerSet(Value[] elements) {
    return elements.length > 0
        && elements[0].is(Value.EMPTY_SET)
        && elements.length == 1L << elements[elements.length - 1].items.length;
  }

  /**
   * Returns the index of a value among the elements of a set, or a negative number if it is absent.
   */
  public static int indexOf(Value[] elements, Value value) {
    int size = elements.length;
    int index = scan(elements, value);
    if (index >= 0
        || size == 0
        || (size <= MAX_SCANNED
            && value.isAtom()
            && value.kind == elements[size - 1].kind
            && value.type == 0)) {
      return index;
    }
    // Search even if the value is known to be absent, to detect incomparable values. A value is
    // comparable with all elements if it is comparable with its neighbours.
    return search(elements, value);
  }

  /**
   * Returns the index of a value, or -1 if it is absent or if there are too many elements to scan.
   */
  private static int scan(Value[] elements, Value value) {
    long hash = value.hash;
    for (int i = 0, end = elements.length <= MAX_SCANNED ? elements.length : 0; i < end; i++) {
      if (elements[i].hash == hash) {
        return i;
      }
    }
    return -1;
  }

  /**
   * Returns the index of a value. If it is absent, returns the bitwise complement of its insertion
   * point.
   */
  static int search(Value[] elements, Value value) {
    int low = 0;
    int high = elements.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      int order = OrderCache.compare(elements[middle], value);
      if (order == 0) {
        return middle;
      } else if (order < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    if (!value.isUntypedModelValue()) {
      requireComparable(elements, elements.length, value);
    }
    return ~low;
  }

  public static Value with(Value set, Value element) {
    if (scan(set.elements(), element) >= 0) {
      return set;
    }
    int index = search(set.elements(), element);
    return index >= 0 ? set : inserted(set, ~index, element);
  }

  static Value inserted(Value set, int index, Value element) {
    long hash = set.hash + element.hashAsElement();
    int weight = Value.capped((long) set.number + element.weight());
    return new Value(Value.SET, hash, weight, inserted(set.items, index, element), null);
  }

  static Value[] inserted(Value[] values, int index, Value value) {
    Value[] more = new Value[values.length + 1];
    System.arraycopy(values, 0, more, 0, index);
    more[index] = value;
    System.arraycopy(values, index, more, index + 1, values.length - index);
    return more;
  }

  public static Value without(Value set, Value element) {
    int index = indexOf(set.elements(), element);
    return index < 0 ? set : removed(set, index);
  }

  static Value removed(Value set, int index) {
    Value element = set.items[index];
    long hash = set.hash - element.hashAsElement();
    int weight = Value.capped((long) set.number - element.weight());
    return new Value(Value.SET, hash, weight, removed(set.items, index), null);
  }

  static Value[] removed(Value[] values, int index) {
    Value[] fewer = new Value[values.length - 1];
    System.arraycopy(values, 0, fewer, 0, index);
    System.arraycopy(values, index + 1, fewer, index, fewer.length - index);
    return fewer;
  }

  public static Value union(Value left, Value right) {
    Value[] lefts = left.elements();
    Value[] rights = right.elements();
    if (lefts.length == 0 || rights.length == 0) {
      return lefts.length == 0 ? right : left;
    }
    if (rights.length == 1) {
      return with(left, rights[0]);
    }
    Value[] both = new Value[lefts.length + rights.length];
    int size = 0;
    for (int i = 0, j = 0; i < lefts.length || j < rights.length; ) {
      int order =
          i == lefts.length ? 1 : j == rights.length ? -1 : OrderCache.compare(lefts[i], rights[j]);
      both[size++] = order <= 0 ? lefts[i] : rights[j];
      i += order <= 0 ? 1 : 0;
      j += order >= 0 ? 1 : 0;
    }
    requireOneType(both, size);
    return size == lefts.length ? left : size == rights.length ? right : ofSorted(both, size);
  }

  /**
   * Returns the union of the sets from index {@code from}, inclusive, to index {@code to},
   * exclusive.
   */
  public static Value union(Value[] sets, int from, int to) {
    if (to - from <= 1) {
      return from == to ? Value.EMPTY_SET : union(sets[from], Value.EMPTY_SET);
    }
    int middle = (from + to) >>> 1;
    return union(union(sets, from, middle), union(sets, middle, to));
  }

  public static Value intersection(Value left, Value right) {
    return retained(left, right, true);
  }

  public static Value difference(Value left, Value right) {
    return right.elements().length == 1
        ? without(left, right.items[0])
        : retained(left, right, false);
  }

  private static Value retained(Value set, Value other, boolean ifContained) {
    Value[] kept = new Value[set.elements().length];
    int size = 0;
    for (Value element : set.items) {
      if (contains(other, element) == ifContained) {
        kept[size++] = element;
      }
    }
    return size == kept.length ? set : ofSorted(kept, size);
  }

  public static boolean isSubset(Value left, Value right) {
    for (Value element : left.elements()) {
      if (!contains(right, element)) {
        return false;
      }
    }
    return true;
  }

  public static Value powerSet(Value set) {
    return Value.sortedSet(LazyItems.subsets(set).toArray());
  }

  /** Returns whether a value is a non-empty set of consecutive integers. */
  public static boolean isRange(Value value) {
    Value[] items = value.items;
    return value.kind == Value.SET
        && items.length > 0
        && items[0].kind == Value.INTEGER
        && (long) items[items.length - 1].number - items[0].number == items.length - 1;
  }

  /**
   * Returns all functions that map each key of {@code factors} to an item of the factor at that
   * key. The last key varies fastest, so the result is sorted if the factors are sets.
   */
  public static Value[] product(Value factors) {
    LazyItems[] choices = new LazyItems[factors.values().length];
    for (int i = 0; i < choices.length; i++) {
      choices[i] = LazyItems.of(factors.items[i].items);
    }
    return LazyItems.product(factors.domain(), choices).toArray();
  }
}
