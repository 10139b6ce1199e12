package dev.lockstep.harness.internal;

import java.util.Arrays;

/**
 * A growable list of longs that is stored in chunks. Growing the list copies no elements, and only
 * the last chunk can have unused space. Only one thread may add elements. Any thread that has been
 * given an element's index may read that element.
 */
final class ChunkedLongList {

  private static final int CHUNK_BITS = 14;
  private static final int CHUNK_SIZE = 1 << CHUNK_BITS;

  private long[][] chunks = new long[0][];
  private int size;

  /** Returns the entry with this index. */
  long get(int index) {
    return chunks[index >>> CHUNK_BITS][index & (CHUNK_SIZE - 1)];
  }

  /** Adds an entry at the end. */
  void add(long value) {
    int chunk = size >>> CHUNK_BITS;
    if (chunk == chunks.length) {
      long[][] more = Arrays.copyOf(chunks, chunk + 1);
      more[chunk] = new long[CHUNK_SIZE];
      chunks = more;
    }
    chunks[chunk][size & (CHUNK_SIZE - 1)] = value;
    size++;
  }

  /** Returns the number of entries. */
  int size() {
    return size;
  }

  /** Returns the memory use in bytes. */
  long bytes() {
    return 8L * CHUNK_SIZE * chunks.length;
  }
}
