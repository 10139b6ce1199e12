package dev.lockstep.durable.jdbc.internal.h2;

/**
 * Clears the interrupt status of the current thread until that thread closes this object. H2 closes
 * its file for all connections if an interrupted thread accesses the file.
 */
public final class DeferredInterrupt implements AutoCloseable {
  private final boolean wasCleared;

  private DeferredInterrupt(boolean wasCleared) {
    this.wasCleared = wasCleared;
  }

  static DeferredInterrupt begin() {
    return beginIf(true);
  }

  /** Defers a pending interrupt if a condition holds, and otherwise leaves it pending. */
  public static DeferredInterrupt beginIf(boolean condition) {
    return new DeferredInterrupt(condition && Thread.interrupted());
  }

  @Override
  public void close() {
    if (wasCleared) {
      Thread.currentThread().interrupt();
    }
  }
}
