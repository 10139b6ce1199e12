package dev.lockstep.evaluator.internal.search;

import dev.lockstep.evaluator.internal.code.ActionTracker;
import dev.lockstep.evaluator.internal.code.Evaluator;
import dev.lockstep.evaluator.internal.value.Value;
import java.util.function.ToLongFunction;

/**
 * A listener for the individual steps that one worker generates, each with the number of its action
 * (see {@link ActionTracker}). Unlike a {@link SearchObserver}, it also receives the steps that
 * violate a constraint or a property. It is called on the worker's thread, and must copy any state
 * that it keeps.
 */
public interface StepObserver {

  /** The ways in which a search disposes of a generated state. */
  enum Fate {
    NEW,
    SEEN,
    /** A constraint excludes the state, which therefore has no fingerprint. */
    OUTSIDE
  }

  /** Called for each generated initial state, before its invariants are checked. */
  default void initial(Value[] values, int offset, long fingerprint, Fate fate) {}

  /** Called before the successors of a state are generated. The state stays valid meanwhile. */
  default void expanding(Value[] values, int offset, long fingerprint) {}

  /** Called for each generated successor, before its invariants are checked. */
  default void generated(int action, Value[] values, int offset, long fingerprint, Fate fate) {}

  /** Called after all successors of the state have passed the checks, even if there are none. */
  default void expanded() {}

  /** A factory for the observers of one search. */
  interface Factory {

    /**
     * Creates the observer for a worker that is starting. Several workers may call this method
     * concurrently.
     *
     * @param generator the evaluator that generates the worker's successors. The observer may use
     *     it only in {@link #expanding} and {@link #expanded}
     * @param fingerprints computes the fingerprint of any state
     */
    StepObserver create(Evaluator generator, ToLongFunction<Value[]> fingerprints);

    /** Called whenever the initial predicate has given all variables a value. */
    default void initialCandidate() {}
  }
}
