package dev.lockstep.cluster.internal.workload;

import java.util.HashMap;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * The keys of a run, numbered from 0, and the values for them. Keys are replaced after some writes,
 * since the cost of a check grows steeply with the unanswered writes to one key.
 */
final class KeyPool {

  private final int[] active;
  private final int maxWrites;
  private final Map<Integer, Integer> writes = new HashMap<>();
  private int count;
  private int lastValue;

  KeyPool(int size, int maxWrites) {
    this.active = IntStream.range(0, size).toArray();
    this.count = size;
    this.maxWrites = maxWrites;
  }

  /** Returns how many keys there have been. */
  int count() {
    return count;
  }

  /**
   * Some reads are of keys that were replaced lately, or the loss of a last write would not show.
   */
  int forRead(RandomGenerator random) {
    return random.nextInt(4) == 0
        ? random.nextInt(Math.max(0, count - 4 * active.length), count)
        : active[random.nextInt(active.length)];
  }

  int forWrite(RandomGenerator random) {
    int slot = random.nextInt(active.length);
    if (writes.getOrDefault(active[slot], 0) >= maxWrites) {
      writes.remove(active[slot]);
      active[slot] = count++;
    }
    writes.merge(active[slot], 1, Integer::sum);
    return active[slot];
  }

  /** Takes back a write that had no effect, so that keys outlast a time of refusals. */
  void refused(int key) {
    writes.computeIfPresent(key, (same, number) -> number - 1);
  }

  /** Returns a value that no key has had. */
  int newValue() {
    return ++lastValue;
  }

  int valueCount() {
    return lastValue;
  }
}
