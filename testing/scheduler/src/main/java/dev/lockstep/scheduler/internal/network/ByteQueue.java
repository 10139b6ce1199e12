package dev.lockstep.scheduler.internal.network;

import java.util.ArrayDeque;

/** The bytes of a stream that have arrived and have not been read. */
final class ByteQueue {
  private final ArrayDeque<byte[]> chunks = new ArrayDeque<>();
  private int offset;
  private int size;

  int size() {
    return size;
  }

  void add(byte[] chunk) {
    chunks.add(chunk);
    size += chunk.length;
  }

  /** Keeps at most the first {@code max} bytes. */
  void truncate(int max) {
    if (size > max) {
      byte[] kept = take(max);
      take(size);
      add(kept);
    }
  }

  /** Removes and returns up to {@code max} bytes. */
  byte[] take(int max) {
    byte[] taken = new byte[Math.min(max, size)];
    for (int done = 0; done < taken.length; ) {
      byte[] head = chunks.element();
      int count = Math.min(taken.length - done, head.length - offset);
      System.arraycopy(head, offset, taken, done, count);
      done += count;
      offset += count;
      if (offset == head.length) {
        chunks.remove();
        offset = 0;
      }
    }
    size -= taken.length;
    return taken;
  }
}
