package dev.lockstep.evaluator.internal.liveness;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.IntBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A store for rows of ints that are written once and then read in any order. The rows are kept in
 * pages. Pages that do not fit into the heap budget are written to a memory-mapped file, so that
 * the operating system caches as many of them as it can.
 */
final class PagedIntRows implements AutoCloseable {

  /**
   * The size to which pages grow, in ints. It is large because a process can have only a few tens
   * of thousands of mappings.
   */
  private static final int MAX_PAGE_INTS = 1 << 19;

  private final Path folder;
  private final List<IntBuffer> pages = new ArrayList<>();
  private long freeBytes;
  private int[] lastPage = new int[16];
  private int used;
  private @Nullable FileChannel file;

  PagedIntRows(Path folder, long heapBytes) {
    this.folder = folder;
    this.freeBytes = heapBytes;
    pages.add(IntBuffer.wrap(lastPage));
  }

  /** Adds {@code length} items of an array as a row, and returns its address. */
  long add(int[] items, int from, int length) {
    if (used + length > lastPage.length) {
      freeBytes -= (long) Integer.BYTES * lastPage.length;
      if (freeBytes < 0) {
        pages.set(pages.size() - 1, spillLast());
      }
      lastPage = new int[Math.max(length, Math.min(MAX_PAGE_INTS, 2 * lastPage.length))];
      used = 0;
      pages.add(IntBuffer.wrap(lastPage));
    }
    System.arraycopy(items, from, lastPage, used, length);
    used += length;
    return ((long) (pages.size() - 1) << Integer.SIZE) | (used - length);
  }

  IntBuffer page(long address) {
    return pages.get((int) (address >>> Integer.SIZE));
  }

  static int offset(long address) {
    return (int) address;
  }

  /**
   * Moves the last page to the file, and returns its mapping. The page is written through the
   * channel, because a write to a mapping cannot report a full disk.
   */
  private IntBuffer spillLast() {
    ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES * used).order(ByteOrder.nativeOrder());
    bytes.asIntBuffer().put(lastPage, 0, used);
    try {
      if (file == null) {
        Path path = Files.createTempFile(Files.createDirectories(folder), "edges", null);
        file = FileChannel.open(path, READ, WRITE, DELETE_ON_CLOSE);
      }
      long start = file.position();
      while (bytes.hasRemaining()) {
        file.write(bytes);
      }
      return file.map(FileChannel.MapMode.READ_ONLY, start, bytes.capacity())
          .order(ByteOrder.nativeOrder())
          .asIntBuffer();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    pages.clear();
    if (file != null) {
      try {
        file.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
