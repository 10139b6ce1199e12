package dev.lockstep.prover.internal.lemma;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * Finds small sets of literals that one row contains and no other row does. Such a set must hit the
 * difference between the one row and each other row. The search branches on a smallest difference.
 */
final class HittingSets {

  private static final int MAX_RESULTS = 60;
  private static final int MAX_NODES = 4_000;

  /** The number of differences among which the smallest is sought. */
  private static final int LOOKAHEAD = 24;

  private final long[] allowed;
  private final int[] chosen;
  private final List<int[]> found = new ArrayList<>();
  private int nodes;

  private HittingSets(long[] target, int size) {
    this.allowed = target.clone();
    this.chosen = new int[size];
  }

  /**
   * Returns sets of at most {@code size} literals. The limits of the search are counts. If it
   * reaches one, a second search uses only the preferred literals, so that their sets are not lost.
   */
  static List<int[]> separating(long[] target, List<long[]> others, int size, long[] preferred) {
    HittingSets first = search(target, others, size);
    if (first.found.size() >= MAX_RESULTS || first.nodes >= MAX_NODES) {
      long[] few = target.clone();
      Arrays.setAll(few, i -> target[i] & preferred[i]);
      first.found.addAll(search(few, others, size).found);
    }
    return first.found;
  }

  private static HittingSets search(long[] target, List<long[]> others, int size) {
    HittingSets search = new HittingSets(target, size);
    long[] order = new long[others.size()];
    for (int i = 0; i < order.length; i++) {
      long distance = difference(target, others.get(i));
      if (distance == 0) {
        return search;
      }
      order[i] = (distance << Integer.SIZE) | i;
    }
    Arrays.sort(order);
    long[][] rows = new long[order.length][];
    Arrays.setAll(rows, i -> others.get((int) order[i]));
    search.extend(0, rows, rows.length);
    return search;
  }

  private static int difference(long[] target, long[] row) {
    int count = 0;
    for (int i = 0; i < target.length; i++) {
      count += Long.bitCount(target[i] & ~row[i]);
    }
    return count;
  }

  static boolean has(long[] row, int literal) {
    return (row[literal >> 6] & (1L << literal)) != 0;
  }

  /** Extends the chosen literals, given the rows that contain them all. */
  private void extend(int depth, long[][] rows, int count) {
    if (count == 0) {
      found.add(Arrays.copyOf(chosen, depth));
      return;
    }
    long[] nearest = rows[0];
    for (int i = 1; i < Math.min(count, LOOKAHEAD); i++) {
      if (difference(allowed, rows[i]) < difference(allowed, nearest)) {
        nearest = rows[i];
      }
    }
    long[] before = allowed.clone();
    long[][] rest = new long[depth + 2 >= chosen.length ? 0 : count][];
    for (int literal : BitSet.valueOf(without(allowed.clone(), nearest)).stream().toArray()) {
      if (found.size() >= MAX_RESULTS || nodes++ >= MAX_NODES) {
        break;
      }
      chosen[depth] = literal;
      allowed[literal >> 6] &= ~(1L << literal);
      if (depth + 2 >= chosen.length) {
        finish(depth + 1, rows, count);
      } else {
        int left = 0;
        for (int i = 0; i < count; i++) {
          if (has(rows[i], literal)) {
            rest[left++] = rows[i];
          }
        }
        extend(depth + 1, rest, left);
      }
    }
    System.arraycopy(before, 0, allowed, 0, allowed.length);
  }

  /** Finds the last literals at once: those that no row with the latest literal contains. */
  private void finish(int depth, long[][] rows, int count) {
    long[] candidates = allowed.clone();
    boolean needed = false;
    for (int i = 0; i < count; i++) {
      if (has(rows[i], chosen[depth - 1])) {
        needed = true;
        if (difference(candidates, rows[i]) == 0) {
          return;
        }
        without(candidates, rows[i]);
      }
    }
    if (!needed) {
      found.add(Arrays.copyOf(chosen, depth));
      return;
    }
    for (int last : BitSet.valueOf(candidates).stream().limit(MAX_RESULTS / 3).toArray()) {
      chosen[depth] = last;
      found.add(Arrays.copyOf(chosen, depth + 1));
    }
  }

  private static long[] without(long[] bits, long[] row) {
    for (int i = 0; i < bits.length; i++) {
      bits[i] &= ~row[i];
    }
    return bits;
  }
}
