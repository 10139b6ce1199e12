package dev.lockstep.cli.internal.jar;

import java.util.Optional;

/**
 * Ends this JVM when the process that started it has gone. That process passes signals on, but it
 * cannot do so if it is killed. Standard input belongs to the user, so there is no pipe to watch,
 * and this class polls instead.
 */
final class ParentWatch implements Runnable {

  private static final long INTERVAL_MILLIS = 500;
  private static final long EXIT_TIMEOUT_MILLIS = 3000;
  private static final int KILLED = 137;

  private final long parent;

  private ParentWatch(long parent) {
    this.parent = parent;
  }

  static void start(long parent) {
    Thread thread = new Thread(new ParentWatch(parent), "lockstep-parent-watch");
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public void run() {
    try {
      do {
        Thread.sleep(INTERVAL_MILLIS);
      } while (!isOrphan());
      try {
        // An orderly exit deletes the temporary files, but it must not take long.
        new Thread(() -> System.exit(KILLED), "lockstep-exit").start();
        Thread.sleep(EXIT_TIMEOUT_MILLIS);
      } finally {
        Runtime.getRuntime().halt(KILLED);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Returns whether the parent is no longer an ancestor. A killed process counts as alive until its
   * own parent has waited for it, but it loses its children at once.
   */
  private boolean isOrphan() {
    try {
      Optional<ProcessHandle> ancestor = ProcessHandle.current().parent();
      if (ancestor.isEmpty()) {
        // The system also reports no parent if this process has run out of file descriptors.
        return ProcessHandle.of(parent).isEmpty()
            && ProcessHandle.of(ProcessHandle.current().pid()).isPresent();
      }
      while (ancestor.isPresent() && ancestor.get().pid() != parent) {
        ancestor = ancestor.get().parent();
      }
      return ancestor.isEmpty();
    } catch (OutOfMemoryError e) {
      // The check reports that itself.
      return false;
    }
  }
}
