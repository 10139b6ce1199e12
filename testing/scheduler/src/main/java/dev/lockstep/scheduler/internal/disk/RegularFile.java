package dev.lockstep.scheduler.internal.disk;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A file of a simulated disk. The real file has the latest bytes, as the page cache would. */
final class RegularFile extends Node {
  static final int PAGE_BYTES = 4096;
  private static final int SCAN_BYTES = 64 * PAGE_BYTES;
  private static final byte[] EMPTY_PAGE = new byte[PAGE_BYTES];

  /** A hard link to the real file, which outlives the file's renaming and deletion. */
  final File link;

  final ArrayDeque<Write> unsynced = new ArrayDeque<>();

  /** The pages that take up space. The others are holes. */
  final BitSet pages = new BitSet();

  /** The bytes on the disk of each page that a failed sync has left clean, by its position. */
  final TreeMap<Long, byte[]> droppedPages = new TreeMap<>();

  /** The number of syncs that have failed. */
  int syncErrors;

  long size;
  boolean isReplacedByTruncation;
  @Nullable Consumer<byte[]> watcher;

  /** The end of the part that has been mapped for writing, or 0. */
  long mappedEnd;

  /** The time before which all writes through mappings are known. */
  long scanNanos;

  /** The last known bytes of the mapped part. Only a comparison reveals a write to a mapping. */
  private final Map<Long, byte[]> knownPages = new HashMap<>();

  private @Nullable RandomAccessFile handle;

  RegularFile(int inode, String path, long epochNanos, File link) {
    super(inode, path, epochNanos);
    this.link = link;
  }

  private RandomAccessFile handle() throws IOException {
    if (handle == null) {
      boolean wasReadOnly = !link.canWrite() && link.setWritable(true);
      handle = new RandomAccessFile(link, "rw");
      if (wasReadOnly) {
        link.setWritable(false);
      }
    }
    return handle;
  }

  void closeHandle() throws IOException {
    if (handle != null) {
      handle.close();
      handle = null;
    }
  }

  /** Returns the bytes in a range, as far as the file has them. */
  byte[] read(long from, long to) throws IOException {
    var bytes = new byte[Math.toIntExact(Math.max(0, Math.min(to, size) - from))];
    if (bytes.length > 0) {
      handle().seek(from);
      handle().readFully(bytes);
    }
    return bytes;
  }

  /** Returns the bytes from a position to the end, except for holes, which may be huge. */
  List<Write.Extent> readTail(long from) throws IOException {
    List<Write.Extent> extents = new ArrayList<>();
    for (int page = pages.nextSetBit((int) (from / PAGE_BYTES)); page >= 0; ) {
      int end = Math.min(pages.nextClearBit(page), page + SCAN_BYTES / PAGE_BYTES);
      long start = Math.max(from, (long) page * PAGE_BYTES);
      extents.add(new Write.Extent(start, read(start, (long) end * PAGE_BYTES)));
      page = pages.nextSetBit(end);
    }
    return extents;
  }

  void resize(long newSize) throws IOException {
    handle().setLength(newSize);
    size = newSize;
  }

  private void write(long position, byte[] bytes, int from, int to) throws IOException {
    if (from < to) {
      handle().seek(position + from);
      handle().write(bytes, from, to - from);
      size = Math.max(size, position + to);
      pages.set((int) ((position + from) / PAGE_BYTES), pagesFor(position + to));
    }
  }

  /** Returns the number of pages that the given number of bytes need. */
  static int pagesFor(long bytes) {
    return Math.toIntExact(Math.ceilDiv(bytes, PAGE_BYTES));
  }

  static long pageStart(long position) {
    return position - position % PAGE_BYTES;
  }

  /** Turns the dropped pages in a range into writes again, for a file of the given size. */
  List<Write> takeDroppedPages(long from, long to, long fileSize) {
    List<Write> writes = new ArrayList<>();
    Map<Long, byte[]> taken = droppedPages.subMap(pageStart(from), to);
    taken.forEach(
        (page, old) -> {
          int length = (int) Math.min(PAGE_BYTES, fileSize - page);
          writes.add(new Write(page, length, Arrays.copyOf(old, length), fileSize));
        });
    taken.clear();
    return writes;
  }

  /** Returns the size that the file has on the disk. */
  long storedSize() {
    long stored = unsynced.isEmpty() ? size : unsynced.element().oldSize;
    for (Write write : unsynced) {
      boolean isSet = write.isResize() && write.isStored();
      stored = isSet ? write.position : Math.max(stored, write.storedSize);
    }
    return stored;
  }

  /** Returns the changes of the mapped pages in a range since their last scan. */
  List<Write> scan(long from, long to) throws IOException {
    List<Write> found = new ArrayList<>();
    long end = (long) pagesFor(Math.min(to, mappedEnd)) * PAGE_BYTES;
    for (long start = from - from % PAGE_BYTES; start < end; start += SCAN_BYTES) {
      int length = (int) Math.min(SCAN_BYTES, end - start);
      byte[] bytes = Arrays.copyOf(read(start, start + length), length);
      for (int at = 0; at < length; at += PAGE_BYTES) {
        byte[] known = knownPages.getOrDefault(start + at, EMPTY_PAGE);
        int first = Arrays.mismatch(known, 0, PAGE_BYTES, bytes, at, at + PAGE_BYTES);
        if (first >= 0) {
          int last = PAGE_BYTES;
          while (known[last - 1] == bytes[at + last - 1]) {
            last--;
          }
          byte[] old = Arrays.copyOfRange(known, first, last);
          found.add(new Write(start + at + first, old.length, old, size));
          knownPages.put(start + at, Arrays.copyOfRange(bytes, at, at + PAGE_BYTES));
        }
      }
    }
    return found;
  }

  /** Undoes the unsynced writes, and then repeats those parts of them that the disk has stored. */
  void revert() throws IOException {
    long storedSize = storedSize();
    var written = new ArrayDeque<byte[]>();
    for (Write write : unsynced.reversed()) {
      written.push(read(write.position, write.position + write.length));
      resize(write.oldSize);
      for (Write.Extent old : write.old) {
        write(old.position(), old.bytes(), 0, old.bytes().length);
      }
    }
    for (Write write : unsynced) {
      byte[] bytes = written.pop();
      if (write.isResize() && write.isStored()) {
        resize(write.position);
      }
      for (int sector : write.stored.stream().toArray()) {
        write(write.position, bytes, write.offset(sector), write.offset(sector + 1));
      }
    }
    if (size != storedSize) {
      resize(storedSize);
    }
    unsynced.clear();
    knownPages.clear();
    mappedEnd = 0;
    pages.clear(pagesFor(size), Integer.MAX_VALUE);
    closeHandle();
  }
}
