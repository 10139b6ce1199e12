package dev.lockstep.harness.internal;

import java.util.concurrent.atomic.AtomicIntegerArray;

/**
 * A set of 64-bit fingerprints that numbers them from 0 in insertion order. The fingerprints are
 * stored in a list, and an open-addressing hash table holds their numbers. Each entry takes 8 bytes
 * in the list and 6 to 12 bytes in the table. The bits of a slot that a number does not need hold a
 * part of the fingerprint, so that a lookup seldom reads other fingerprints in the list.
 *
 * <p>Only one thread may add fingerprints, but other threads may read at the same time. A reading
 * thread sees at least the entries that were added before that thread was given its task. The
 * general-purpose class {@code FingerprintIndex} does not allow such concurrent reads.
 */
final class FingerprintTable {

  private static final int INITIAL_CAPACITY = 1 << 10;

  /** At a load of two thirds, an unsuccessful lookup probes five slots on average. */
  private static final double MAX_LOAD_FACTOR = 0.67;

  private final ChunkedLongList fingerprints = new ChunkedLongList();
  private volatile AtomicIntegerArray slots = new AtomicIntegerArray(INITIAL_CAPACITY);
  private int size;

  /** Returns the number of fingerprints. */
  int size() {
    return size;
  }

  /** Returns the number of {@code fingerprint}, or -1 if it is absent. */
  int find(long fingerprint) {
    AtomicIntegerArray now = slots;
    int mask = now.length() - 1;
    int hash = hash(fingerprint);
    for (int slot = hash & mask; ; slot = (slot + 1) & mask) {
      int entry = now.getAcquire(slot);
      if (entry == 0) {
        return -1;
      }
      int number = (entry & mask) - 1;
      if (((entry ^ hash) & ~mask) == 0 && fingerprints.get(number) == fingerprint) {
        return number;
      }
    }
  }

  /** Adds {@code fingerprint}, and returns whether it was new. */
  boolean add(long fingerprint) {
    if (find(fingerprint) >= 0) {
      return false;
    }
    if (size + 1 > MAX_LOAD_FACTOR * slots.length()) {
      grow();
    }
    fingerprints.add(fingerprint);
    size++;
    put(slots, fingerprint, size);
    return true;
  }

  /** Returns the memory use in bytes. */
  long bytes() {
    return fingerprints.bytes() + 4L * slots.length();
  }

  private void grow() {
    if (slots.length() == 1 << 30) {
      throw new OutOfMemoryError("more fingerprints than a table can number");
    }
    AtomicIntegerArray larger = new AtomicIntegerArray(2 * slots.length());
    for (int number = 0; number < size; number++) {
      put(larger, fingerprints.get(number), number + 1);
    }
    slots = larger;
  }

  private static void put(AtomicIntegerArray slots, long fingerprint, int entry) {
    int mask = slots.length() - 1;
    int hash = hash(fingerprint);
    int slot = hash & mask;
    while (slots.getPlain(slot) != 0) {
      slot = (slot + 1) & mask;
    }
    slots.setRelease(slot, (hash & ~mask) | entry);
  }

  /** Mixes the bits, because TLC's fingerprints are not random enough to select a slot. */
  private static int hash(long fingerprint) {
    return (int) HashMixer.of(fingerprint);
  }
}
