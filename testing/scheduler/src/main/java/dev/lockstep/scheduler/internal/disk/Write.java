package dev.lockstep.scheduler.internal.disk;

import java.util.BitSet;
import java.util.List;

/** A change of a file's bytes or size that may not have reached the disk, and how to undo it. */
final class Write {
  /** The smallest unit that any disk writes atomically. */
  static final int SECTOR_BYTES = 512;

  /** Consecutive bytes of a file. */
  @SuppressWarnings("ArrayRecordComponent") // Extents are never compared.
  record Extent(long position, byte[] bytes) {}

  /** The first byte that was written, or the new size. */
  final long position;

  /** The number of bytes that were written, or 0 if only the size was set. */
  final int length;

  /** The bytes that were overwritten, or those that were cut off, except for holes. */
  final List<Extent> old;

  final long oldSize;
  long serial;
  long nanos;

  /** The earliest time of the write, which precedes {@link #nanos} if a scan has found it. */
  long earliestNanos;

  /** Whether the write has needed a page that the file did not have. */
  boolean allocates;

  /** The sectors that have reached the disk, counted from the first one of this write. */
  final BitSet stored = new BitSet();

  /** The size to which this write has made the file grow on the disk, even without its bytes. */
  long storedSize;

  Write(long position, int length, List<Extent> old, long oldSize) {
    this.position = position;
    this.length = length;
    this.old = old;
    this.oldSize = oldSize;
  }

  Write(long position, int length, byte[] oldBytes, long oldSize) {
    this(position, length, List.of(new Extent(position, oldBytes)), oldSize);
  }

  boolean isResize() {
    return length == 0;
  }

  long end() {
    return position + length;
  }

  boolean isAppend() {
    return !isResize() && end() > oldSize;
  }

  int sectors() {
    return isResize() ? 1 : sectorAt(end() - 1) + 1;
  }

  /** Returns the sector of this write that holds a position of the file. */
  int sectorAt(long filePosition) {
    return (int) (Math.max(position, filePosition) / SECTOR_BYTES - position / SECTOR_BYTES);
  }

  /** Returns the offset in this write at which one of its sectors begins. */
  int offset(int sector) {
    return Math.clamp((long) sector * SECTOR_BYTES - position % SECTOR_BYTES, 0, length);
  }

  void store() {
    stored.set(0, sectors());
    storeSize(end());
  }

  /** Stores the sectors that overlap a range of the file, and the size that they need. */
  void store(long from, long to) {
    if (storeBytes(from, to)) {
      storeSize(to);
    }
  }

  /** Stores the sectors that overlap a range of the file, and returns whether there are any. */
  boolean storeBytes(long from, long to) {
    boolean overlaps = Math.max(from, position) < Math.min(to, end());
    if (overlaps) {
      stored.set(sectorAt(from), sectorAt(Math.min(to, end()) - 1) + 1);
    }
    return overlaps;
  }

  void storeSize(long size) {
    storedSize = Math.max(storedSize, Math.min(size, end()));
  }

  boolean isStored() {
    return stored.nextClearBit(0) == sectors() && storedSize == end();
  }

  /** Returns how many bytes are lost if the file has the given size on the disk. */
  long lostBytes(long fileSize) {
    long kept = Math.max(fileSize, storedSize) - position;
    long lost = length;
    for (int sector : stored.stream().toArray()) {
      lost -= Math.clamp(kept, offset(sector), offset(sector + 1)) - offset(sector);
    }
    return lost;
  }
}
