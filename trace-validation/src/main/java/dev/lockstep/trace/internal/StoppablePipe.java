package dev.lockstep.trace.internal;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A pipe that ends on request, once it is silent at the end of a line. Nothing interrupts a read
 * from a pipe, so another thread does the reading. For one reader.
 */
public final class StoppablePipe extends BulkInputStream {

  private static final long POLL_MILLIS = 50;
  private static final int CHUNK_BYTES = 1 << 16;

  /** Empty at the end. */
  private final BlockingQueue<ByteBuffer> chunks = new ArrayBlockingQueue<>(1);

  private final BooleanSupplier enough;
  private final Thread reader;
  private volatile @Nullable IOException failure;
  private ByteBuffer chunk = ByteBuffer.allocate(0);
  private boolean isAfterLine;
  private boolean ended;

  /**
   * Begins to read {@code pipe}, and closes it at its end.
   *
   * @param enough says whether to end without waiting for more
   */
  public StoppablePipe(InputStream pipe, BooleanSupplier enough) {
    this.enough = enough;
    this.reader = Thread.ofPlatform().daemon().name("lockstep-pipe").start(() -> pump(pipe));
  }

  private void pump(InputStream pipe) {
    try {
      try (pipe) {
        byte[] bytes = new byte[CHUNK_BYTES];
        for (int count = pipe.read(bytes); count > 0; count = pipe.read(bytes)) {
          chunks.put(ByteBuffer.allocate(count).put(bytes, 0, count).flip());
        }
      } catch (IOException e) {
        failure = e;
      }
      chunks.put(ByteBuffer.allocate(0));
    } catch (InterruptedException e) {
      // Nobody reads any more.
    }
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    Objects.checkFromIndexSize(offset, length, bytes.length);
    if (length == 0) {
      return 0;
    }
    while (!ended && !chunk.hasRemaining()) {
      await();
    }
    if (ended) {
      IOException failed = failure;
      if (failed != null) {
        throw failed;
      }
      return -1;
    }
    int count = Math.min(length, chunk.remaining());
    chunk.get(bytes, offset, count);
    isAfterLine = bytes[offset + count - 1] == '\n';
    return count;
  }

  private void await() throws InterruptedIOException {
    // Asked first, so that what was written before the request is read.
    boolean isLast = isAfterLine && enough.getAsBoolean();
    try {
      ByteBuffer next = chunks.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
      ended = next == null ? isLast : !next.hasRemaining();
      chunk = next == null ? chunk : next;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for more");
    }
  }

  @Override
  public int available() {
    return chunk.remaining();
  }

  @Override
  public void close() {
    reader.interrupt();
  }
}
