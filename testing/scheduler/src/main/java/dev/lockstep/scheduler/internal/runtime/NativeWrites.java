package dev.lockstep.scheduler.internal.runtime;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.RandomAccessFile;
import org.jspecify.annotations.Nullable;

/**
 * Observes whether the native code of one host writes around the simulation.
 *
 * <p>Linux counts the bytes that each real thread passes to {@code write} and its relatives. Java
 * code makes such calls only between {@link Hooks#leave} and {@link Hooks#reenter}. If the count of
 * the carrier grows at any other time, then native code of the mounted thread has written.
 */
@SuppressWarnings("ReferenceEquality") // Each host has one instance.
public final class NativeWrites {
  private static final String COUNT = "wchar: ";
  private static final byte[] BUFFER = new byte[256];

  private static @Nullable RandomAccessFile counters;

  /** The host that answers for the bytes since {@link #seenBytes}. */
  private static @Nullable NativeWrites running;

  private static boolean isObserving;
  private static long seenBytes;
  private static boolean isReading;

  private boolean isFound;

  /** Makes this object answer for the threads of a process. */
  public void add(SimulatedGroup group) {
    group.nativeWrites = this;
  }

  /**
   * Begins to observe all hosts, which costs a system call at each switch between them. It lasts
   * for the JVM's life, because a class that all runs share loads its native code only once.
   */
  public static void observe() {
    isObserving = true;
    SimulatedThread self = Hooks.caller();
    if (self != null) {
      switchTo(self);
    }
  }

  /** Returns whether native code has written, or Linux does not tell. */
  public boolean isFound() {
    switchTo(null);
    switchTo(Hooks.self());
    return isFound;
  }

  /** Notes that a thread runs from now on, or has left or re-entered the simulation. */
  static void switchTo(@Nullable SimulatedThread thread) {
    NativeWrites host =
        thread == null || thread.realSections > 0 ? null : thread.group.nativeWrites;
    NativeWrites next = isObserving && host != null && !host.isFound ? host : null;
    NativeWrites previous = running;
    if (next != previous && !isReading) {
      running = next;
      long bytes = writtenBytes();
      if (previous != null && (bytes != seenBytes || bytes < 0)) {
        previous.isFound = true;
      }
      seenBytes = bytes;
    }
  }

  /** Returns the count of the carrier, or -1 if the kernel keeps none. */
  private static long writtenBytes() {
    isReading = true;
    Hooks.leave();
    try {
      if (counters == null) {
        counters = new RandomAccessFile("/proc/thread-self/io", "r");
      }
      counters.seek(0);
      String text = new String(BUFFER, 0, Math.max(0, counters.read(BUFFER)), US_ASCII);
      int at = text.indexOf(COUNT);
      return at < 0 ? -1 : Long.parseLong(text, at + COUNT.length(), text.indexOf('\n', at), 10);
    } catch (IOException e) {
      return -1;
    } finally {
      Hooks.reenter();
      isReading = false;
    }
  }
}
