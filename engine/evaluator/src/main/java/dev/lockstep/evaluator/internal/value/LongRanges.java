package dev.lockstep.evaluator.internal.value;

import java.lang.ref.SoftReference;
import java.util.Arrays;

/**
 * Builds long ranges of natural numbers from a shared table. Such a range costs one copy of an
 * array, because its elements and its hash come from the table. This class is thread-safe.
 */
final class LongRanges {

  private static final int MIN_SIZE = 256;

  /** A range uses the table only if it covers at least one in so many of the table's entries. */
  private static final int MAX_TABLE_RATIO = 4;

  private static volatile SoftReference<LongRanges> shared = new SoftReference<>(null);

  private final Value[] integers;

  /** At each index, the sum of the hashes of the smaller integers as elements of a set. */
  private final long[] hashes;

  /** At each index, the sum of the weights of the smaller integers. */
  private final int[] weights;

  private LongRanges(int size) {
    integers = new Value[size];
    hashes = new long[size + 1];
    weights = new int[size + 1];
    for (int i = 0; i < size; i++) {
      integers[i] = Value.of(i);
      hashes[i + 1] = hashes[i] + integers[i].hashAsElement();
      weights[i + 1] = weights[i] + integers[i].weight();
    }
  }

  /** Returns whether a non-empty range should be built by {@link #range}. */
  static boolean covers(int low, int high) {
    return low >= 0
        && high <= Sets.MAX_SIZE
        && high - low >= Math.max(MIN_SIZE, high / MAX_TABLE_RATIO);
  }

  static Value range(int low, int high) {
    LongRanges table = shared.get();
    if (table == null || table.integers.length <= high) {
      table = new LongRanges(high + high / 4);
      shared = new SoftReference<>(table);
    }
    Value empty = Value.EMPTY_SET;
    return new Value(
        Value.SET,
        empty.hash + table.hashes[high + 1] - table.hashes[low],
        Value.capped((long) empty.number + table.weights[high + 1] - table.weights[low]),
        Arrays.copyOfRange(table.integers, low, high + 1),
        null);
  }
}
