package dev.lockstep.evaluator.internal.search;

/**
 * The state counters of all workers. Each worker writes only its own counters, which have their own
 * cache lines. Access is not synchronized, so sums are exact while the workers are idle and may be
 * stale otherwise.
 */
final class WorkerCounters {

  static final int GENERATED = 0;
  static final int DISTINCT = 1;
  static final int EXPANDED = 2;

  /**
   * The distance between the counters of two workers, in longs. It is two cache lines, because
   * processors fetch cache lines in pairs.
   */
  private static final int STRIDE = 16;

  private final long[] counters;

  WorkerCounters(int workers) {
    counters = new long[(workers + 2) * STRIDE];
  }

  void increment(int worker, int counter) {
    counters[(worker + 1) * STRIDE + counter]++;
  }

  /** Adds a count from a checkpoint. No worker may be running. */
  void add(int counter, long count) {
    counters[STRIDE + counter] += count;
  }

  long sum(int counter) {
    long sum = 0;
    for (int i = STRIDE + counter; i < counters.length; i += STRIDE) {
      sum += counters[i];
    }
    return sum;
  }
}
