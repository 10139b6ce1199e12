package dev.lockstep.evaluator.internal.store;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A working file of a search, which is created by its first use. It is deleted when it is closed,
 * unless it was made with {@link #keptAt}. This class is thread-safe.
 *
 * <p>Methods throw {@link UncheckedIOException} if I/O fails. After such a failure, or after an
 * interrupt, the file can only be closed.
 */
public final class ScratchFile implements AutoCloseable {

  private final Path folder;
  private final @Nullable Path keptPath;
  private volatile @Nullable FileChannel channel;
  private long size;
  private int owners = 1;

  /**
   * Creates an instance without accessing the disk. The directory is created together with the
   * file.
   */
  public ScratchFile(Path folder) {
    this(folder, null);
  }

  private ScratchFile(Path folder, @Nullable Path keptPath) {
    this.folder = folder;
    this.keptPath = keptPath;
  }

  /** Returns a file that may exist already, and is not deleted. */
  static ScratchFile keptAt(Path path) {
    return new ScratchFile(Objects.requireNonNull(path.toAbsolutePath().getParent()), path);
  }

  /**
   * Appends the remaining bytes of a buffer, and returns the position at which they start in the
   * file.
   */
  public long append(ByteBuffer bytes) {
    long start = reserve(bytes.remaining());
    write(start, bytes);
    return start;
  }

  private synchronized long reserve(int length) {
    size += length;
    return size - length;
  }

  /** Writes the remaining bytes of a buffer at the given position. */
  void write(long position, ByteBuffer bytes) {
    FileChannel target = channel();
    try {
      for (long next = position; bytes.hasRemaining(); ) {
        next += target.write(bytes, next);
      }
    } catch (IOException e) {
      throw failure("write", e);
    }
  }

  long length() {
    try {
      return channel().size();
    } catch (IOException e) {
      throw failure("read", e);
    }
  }

  private FileChannel channel() {
    FileChannel open = channel;
    return open != null ? open : open();
  }

  private synchronized FileChannel open() {
    FileChannel open = channel;
    if (open == null) {
      try {
        open =
            FileChannel.open(
                keptPath != null
                    ? keptPath
                    : Files.createTempFile(Files.createDirectories(folder), "search", null),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                keptPath != null ? StandardOpenOption.CREATE : StandardOpenOption.DELETE_ON_CLOSE);
      } catch (IOException e) {
        throw failure("make", e);
      }
      channel = open;
    }
    return open;
  }

  /** Fills the remainder of a buffer with the bytes that start at the given position. */
  public void read(long position, ByteBuffer bytes) {
    FileChannel source = channel;
    try {
      for (long next = position; bytes.hasRemaining(); ) {
        int count = source == null ? -1 : source.read(bytes, next);
        if (count < 0) {
          throw new EOFException("it ends early");
        }
        next += count;
      }
    } catch (IOException e) {
      throw failure("read", e);
    }
  }

  private UncheckedIOException failure(String verb, IOException cause) {
    return new UncheckedIOException(
        "cannot " + verb + " a file in " + folder + ": " + cause.getMessage(), cause);
  }

  /**
   * Allocates a buffer in native byte order, which is safe because no other machine reads the file.
   */
  static ByteBuffer buffer(int bytes) {
    return ByteBuffer.allocate(bytes).order(ByteOrder.nativeOrder());
  }

  /** Keeps this file open until {@link #close} has been called once more. */
  synchronized void retain() {
    owners++;
  }

  @Override
  public synchronized void close() {
    FileChannel open = channel;
    if (--owners <= 0 && open != null) {
      try {
        open.close();
      } catch (IOException ignored) {
        // Any data that could not be written is no longer needed.
      }
    }
  }
}
