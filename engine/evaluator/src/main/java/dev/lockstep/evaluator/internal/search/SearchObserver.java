package dev.lockstep.evaluator.internal.search;

import dev.lockstep.evaluator.internal.code.Evaluator;
import dev.lockstep.evaluator.internal.store.LongLog;
import dev.lockstep.evaluator.internal.value.Value;

/**
 * A listener for the part of the state graph that one worker explores. The listener is called on
 * that worker's thread, and may use the worker's evaluator. It must copy any state that it keeps.
 *
 * <p>Fingerprints are uniformly distributed and never 0. An exception from an observer ends the
 * search as if the worker had thrown it.
 */
public interface SearchObserver {

  /**
   * Called for each distinct initial state that satisfies the constraints, before any state is
   * expanded.
   */
  void initial(Value[] values, int offset, long fingerprint);

  /** Called once for each distinct state, after its successors have passed the checks. */
  void expanded(Value[] values, int offset, long fingerprint, Successors successors);

  /** A factory for the observers of one search. */
  interface Factory {

    /**
     * Creates the observer for a worker that is starting. Several workers may call this method
     * concurrently.
     */
    SearchObserver create(Evaluator evaluator);

    /**
     * Returns whether the search should continue. Called between two levels, while all workers are
     * idle.
     */
    default boolean continuesAfterLevel(long expandedStates) {
      return true;
    }

    /**
     * Restores the observations that a log holds, and appends all further ones to it. A search with
     * checkpoints calls this method before it creates an observer.
     */
    default void recordIn(LongLog log) {}

    /** Passes the buffered observations on to the log. Called while all workers are idle. */
    default void flush() {}
  }
}
