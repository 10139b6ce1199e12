package dev.lockstep.evaluator.internal.search;

/** Lets the caller of a search choose the order of the search, follow it, and end it early. */
public interface SearchControl {

  /** The control of a breadth-first search that ends only at a violation or an error. */
  SearchControl DEFAULT = new SearchControl() {};

  /**
   * Returns whether the most recently found state is expanded first. Such a search has one worker,
   * and keeps the unexpanded states in memory.
   */
  default boolean isDepthFirst() {
    return false;
  }

  /**
   * Returns whether the search goes on after an invariant or an implied action has been violated.
   * Other violations always end it.
   */
  default boolean continuesAfterViolation() {
    return false;
  }

  /**
   * Called for each violation after which the search goes on. The thread that runs the search calls
   * this method while all other workers are idle.
   */
  default void violated(SearchOutcome.Violated violation) {}

  /** Called once, when all initial states have been computed and checked. */
  default void initialStatesComputed() {}

  /**
   * Returns whether the spec has asked to end the search. Each worker calls this method before it
   * expands a state.
   */
  default boolean hasExited() {
    return false;
  }
}
