package dev.lockstep.evaluator.internal.store;

import java.util.Arrays;

/**
 * A table that numbers 64-bit hashes in the order in which they are added, starting at 0. A codec
 * uses it to refer to a value that it has already written. This class is not thread-safe.
 */
public final class HashIndex {

  /** The index of a hash that has not been added. */
  public static final int ABSENT = -1;

  /** The keys of a table with linear probing. */
  private long[] hashes;

  /** The index plus 1 of the hash in each slot, or 0 if the slot is free. */
  private int[] indexes;

  private int size;

  /** Creates an empty table. Its initial number of slots must be a power of two. */
  public HashIndex(int slots) {
    hashes = new long[slots];
    indexes = new int[slots];
  }

  /** Returns the index of a hash, or {@link #ABSENT}. */
  public int indexOf(long hash) {
    return indexes[slotOf(hash)] - 1;
  }

  /** Gives the next index to a hash. */
  public void add(long hash) {
    put(hash, ++size);
    if (2 * size > hashes.length) {
      long[] oldHashes = hashes;
      int[] oldIndexes = indexes;
      hashes = new long[2 * oldHashes.length];
      indexes = new int[hashes.length];
      for (int i = 0; i < oldHashes.length; i++) {
        if (oldIndexes[i] != 0) {
          put(oldHashes[i], oldIndexes[i]);
        }
      }
    }
  }

  /** Removes all hashes, and keeps the slots. */
  void clear() {
    size = 0;
    Arrays.fill(indexes, 0);
  }

  private void put(long hash, int index) {
    int slot = slotOf(hash);
    hashes[slot] = hash;
    indexes[slot] = index;
  }

  private int slotOf(long hash) {
    int mask = hashes.length - 1;
    int slot = (int) hash & mask;
    while (indexes[slot] != 0 && hashes[slot] != hash) {
      slot = (slot + 1) & mask;
    }
    return slot;
  }
}
