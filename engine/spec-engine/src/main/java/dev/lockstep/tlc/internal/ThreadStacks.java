package dev.lockstep.tlc.internal;

/**
 * The stack size of the threads that load and evaluate a spec. Recursive operators need a large
 * stack, and a program that is started without Lockstep's launcher cannot change the JVM's default.
 */
public final class ThreadStacks {

  private static volatile long bytes;

  private ThreadStacks() {}

  /** Returns the stack size for a new thread, or 0 for the JVM's default. */
  public static long bytes() {
    return bytes;
  }

  /** Sets the stack size of the threads that are started from now on. */
  public static void setBytes(long size) {
    bytes = size;
  }
}
