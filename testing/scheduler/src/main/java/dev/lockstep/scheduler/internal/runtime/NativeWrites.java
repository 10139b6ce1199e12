package dev.lockstep.scheduler.internal.runtime;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Observes whether the native code of one host writes around the simulation.
 *
 * <p>Linux counts the bytes that each real thread passes to {@code write} and its relatives. Java
 * code makes such calls only between {@link Hooks#leave} and {@link Hooks#reenter}. If the count of
 * the carrier grows at any other time, then native code of the mounted thread has written.
 *
 * <p>The writes of other real threads, and the {@link FileMappings}, are looked up afterwards.
 * Nothing tells whose they are, so they count against every host of the run.
 */
@SuppressWarnings("ReferenceEquality") // Each host has one instance.
public final class NativeWrites {
  private static final String COUNT = "wchar: ";
  private static final byte[] BUFFER = new byte[256];

  private static @Nullable RandomAccessFile counters;

  /** The host that answers for the bytes since {@link #seenBytes}. */
  private static @Nullable NativeWrites running;

  /** This is null until the hosts are observed. */
  private static @Nullable FileMappings mappings;

  private static long seenBytes;
  private static boolean isReading;

  /** The part of {@link #sharedCount} that the run has not caused. */
  private static long earlierCount;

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
    if (mappings == null) {
      Hooks.leave();
      try {
        mappings = new FileMappings();
      } finally {
        Hooks.reenter();
      }
      beginRun();
    }
    SimulatedThread self = Hooks.caller();
    if (self != null) {
      switchTo(self);
    }
  }

  /** Disregards all that native code has done so far. */
  public static void beginRun() {
    earlierCount = sharedCount();
  }

  /** Returns whether native code has written, or Linux does not tell. */
  public boolean isFound() {
    switchTo(null);
    switchTo(Hooks.self());
    return isFound || sharedCount() != earlierCount || earlierCount < 0;
  }

  /** Returns the other threads' bytes plus the mappings, or -1 if Linux does not tell. */
  private static long sharedCount() {
    if (mappings == null) {
      return 0;
    }
    Hooks.leave();
    try {
      long all = count(Files.readString(Path.of("/proc/self/io"), US_ASCII));
      return mappings.count() < 0 ? -1 : all - writtenBytes() + mappings.count();
    } catch (IOException e) {
      return -1;
    } finally {
      Hooks.reenter();
    }
  }

  private static long count(String text) {
    int at = text.indexOf(COUNT);
    return at < 0 ? -1 : Long.parseLong(text, at + COUNT.length(), text.indexOf('\n', at), 10);
  }

  /** Notes that a thread runs from now on, or has left or re-entered the simulation. */
  static void switchTo(@Nullable SimulatedThread thread) {
    NativeWrites host =
        thread == null || thread.realSections > 0 ? null : thread.group.nativeWrites;
    NativeWrites next = mappings != null && host != null && !host.isFound ? host : null;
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
      return count(new String(BUFFER, 0, Math.max(0, counters.read(BUFFER)), US_ASCII));
    } catch (IOException e) {
      return -1;
    } finally {
      Hooks.reenter();
      isReading = false;
    }
  }
}
