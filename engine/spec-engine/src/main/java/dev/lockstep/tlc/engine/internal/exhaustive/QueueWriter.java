package dev.lockstep.tlc.engine.internal.exhaustive;

import dev.lockstep.tlc.engine.internal.TlcInternals;
import java.io.File;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import tlc2.tool.queue.DiskStateQueue;
import tlc2.tool.queue.IStateQueue;
import tlc2.util.StatePoolWriter;

/**
 * The thread that writes parts of TLC's queue to disk. TLC exits the JVM if this thread fails, so
 * its other threads wait for a write without any limit. Here the JVM goes on, and this class ends
 * those waits. This class is thread-safe.
 */
final class QueueWriter {

  /** The writer's field for the file that it has yet to write. The writer's monitor guards it. */
  private static final String PENDING_FILE = "poolFile";

  private final @Nullable StatePoolWriter writer;
  private volatile boolean hasFailed;

  QueueWriter(@Nullable StatePoolWriter writer) {
    this.writer = writer;
  }

  /** Returns the writer of a queue. It has nothing to do unless the queue is TLC's disk queue. */
  static QueueWriter of(IStateQueue queue) {
    return new QueueWriter(
        queue instanceof DiskStateQueue
            ? (StatePoolWriter) TlcInternals.get(DiskStateQueue.class, "writer", queue)
            : null);
  }

  /**
   * Waits until the writer has no file left to write.
   *
   * @throws IOException if a file could not be written
   */
  void awaitWritten() throws IOException, InterruptedException {
    if (writer == null) {
      return;
    }
    synchronized (writer) {
      // A thread that terminates notifies those that wait on it.
      while (pendingFile() != null && writer.isAlive()) {
        writer.wait();
      }
      if (hasFailed || pendingFile() != null) {
        throw new IOException("TLC could not write a part of its queue");
      }
    }
  }

  /**
   * Ends all waits for the writer if the calling thread is the writer, which cancels the check only
   * when it fails. A worker then fails to read the file, because the incomplete file is deleted.
   */
  void releaseWaitersIfFailing() {
    if (writer == null || !writer.equals(Thread.currentThread())) {
      return;
    }
    synchronized (writer) {
      hasFailed = true;
      File file = pendingFile();
      if (file != null) {
        file.delete();
      }
      TlcInternals.set(StatePoolWriter.class, PENDING_FILE, writer, null);
      writer.notifyAll();
    }
  }

  private @Nullable File pendingFile() {
    return (File) TlcInternals.get(StatePoolWriter.class, PENDING_FILE, writer);
  }
}
