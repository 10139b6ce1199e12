package dev.lockstep.cli.internal.output;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A wrapper for standard output that records write failures, which a {@link java.io.PrintWriter}
 * would hide. If the reader has closed the pipe, as {@code head} does, the wrapper runs a callback
 * that ends the process, unless the verb still has files to write.
 */
public final class StandardOutput extends OutputStream {

  private static final int FILE_TYPE_MASK = 0xF000;
  private static final int PIPE = 0x1000;
  private static final int SOCKET = 0xC000;

  private static volatile boolean hasFilesToWrite;

  private final OutputStream delegate;
  private final Runnable onClosedPipe;
  private volatile @Nullable IOException failure;
  private volatile boolean isWriting;

  /**
   * Creates a wrapper.
   *
   * @param onClosedPipe the callback for a closed pipe, which ends the process
   */
  public StandardOutput(OutputStream delegate, Runnable onClosedPipe) {
    this.delegate = delegate;
    this.onClosedPipe = onClosedPipe;
  }

  /** Lets the verb of this process come to its end even if the pipe is closed. */
  public static void outliveClosedPipe() {
    hasFilesToWrite = true;
  }

  /** Returns whether a write has failed because the reader has closed the pipe. */
  public boolean isClosedPipe() {
    return failure != null && isPipe();
  }

  /** Returns the first write failure, if there was one. */
  public Optional<IOException> failure() {
    return Optional.ofNullable(failure);
  }

  @Override
  public void write(int octet) throws IOException {
    write(new byte[] {(byte) octet}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    isWriting = true;
    try {
      delegate.write(bytes, offset, length);
    } catch (IOException e) {
      if (failure == null) {
        failure = e;
      }
      if (!hasFilesToWrite && isPipe()) {
        onClosedPipe.run();
      }
      throw e;
    } finally {
      isWriting = false;
    }
  }

  /**
   * Returns whether a write is in progress. A slow reader can block a write for any length of time.
   */
  public boolean isWriting() {
    return isWriting;
  }

  /**
   * Returns whether standard output is a pipe or a socket. A write to a pipe fails only if its
   * reader is gone. The exception's message cannot be used to detect that, because it is localised.
   */
  private static boolean isPipe() {
    try {
      int mode = (Integer) Files.getAttribute(Path.of("/dev/stdout"), "unix:mode") & FILE_TYPE_MASK;
      return mode == PIPE || mode == SOCKET;
    } catch (IOException | UnsupportedOperationException | IllegalArgumentException e) {
      return false;
    }
  }
}
