package dev.lockstep.evaluator.internal.search;

import dev.lockstep.evaluator.internal.value.Value;

/**
 * Those successors of a state that satisfy the model's constraints. They are listed in TLC's order,
 * including duplicates. An instance is passed to a callback, and is valid only until that callback
 * returns.
 */
public interface Successors {

  int size();

  /**
   * Returns the number of successors, including those that a constraint excludes. These have the
   * indices from {@link #size} on, and no fingerprint.
   */
  int generated();

  /** Returns the array that holds the variables of all successors. */
  Value[] values();

  /** Returns the offset in {@link #values} at which a successor starts. */
  int offset(int index);

  long fingerprint(int index);

  /** Returns the hash of a successor, which ignores the view and the symmetry. */
  long hash(int index);

  /** Returns a bit for each variable that the step changes. More than 64 variables share bits. */
  long changes(int index);

  /** Returns the index of the next-state relation's disjunct that has generated a successor. */
  int disjunct(int index);
}
