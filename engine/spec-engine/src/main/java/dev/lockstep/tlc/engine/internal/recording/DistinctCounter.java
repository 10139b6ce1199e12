package dev.lockstep.tlc.engine.internal.recording;

/**
 * Estimates the number of distinct hashes in a stream with the HyperLogLog algorithm (Flajolet and
 * others, 2007). The standard error is below 1 %. Threads may add hashes without synchronization,
 * because a lost update only makes the estimate slightly lower.
 */
final class DistinctCounter {

  private static final int INDEX_BITS = 14;
  private static final int REGISTERS = 1 << INDEX_BITS;

  private final byte[] ranks = new byte[REGISTERS];

  /** Adds a uniformly distributed hash. */
  void add(long hash) {
    int index = (int) hash & (REGISTERS - 1);
    byte rank = (byte) (Long.numberOfLeadingZeros(hash | (REGISTERS - 1)) + 1);
    if (rank > ranks[index]) {
      ranks[index] = rank;
    }
  }

  long estimate() {
    double sum = 0;
    int empty = 0;
    for (byte rank : ranks) {
      sum += Math.scalb(1.0, -rank);
      empty += rank == 0 ? 1 : 0;
    }
    double raw = 0.7213 / (1 + 1.079 / REGISTERS) * REGISTERS * REGISTERS / sum;
    // For small counts, the share of empty registers gives the better estimate.
    return Math.round(
        raw <= 2.5 * REGISTERS && empty > 0
            ? REGISTERS * Math.log((double) REGISTERS / empty)
            : raw);
  }
}
