package dev.lockstep.evaluator.internal.search;

import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Value;
import java.util.List;

/** The result of a search. A run is a list of states that begins with an initial state. */
public sealed interface SearchOutcome {

  /** The kinds of violation. */
  enum Kind {
    INVARIANT,
    IMPLIED_INIT,
    IMPLIED_ACTION,
    DEADLOCK
  }

  /** The resources that a search can run out of. */
  enum Resource {
    MEMORY,
    DISK
  }

  /** All states were explored, and no violation was found. */
  record Complete() implements SearchOutcome {}

  /**
   * The search found a violation.
   *
   * @param index the index of the violated formula in its list in the {@link SearchModel}, or 0 for
   *     a deadlock
   * @param run the counterexample
   */
  record Violated(Kind kind, int index, List<Value[]> run) implements SearchOutcome {}

  /**
   * A formula could not be evaluated.
   *
   * @param run the run to the state whose successors were being computed or checked, or an empty
   *     list if there is no such state
   */
  record Failed(EvaluationException cause, List<Value[]> run) implements SearchOutcome {}

  /** The search was cancelled, or its thread was interrupted. */
  record Cancelled() implements SearchOutcome {}

  /** The observers stopped the search between two levels. */
  record Stopped() implements SearchOutcome {}

  /** The spec ended the search, and states were left unexpanded. */
  record Exited() implements SearchOutcome {}

  /** The heap was full, or a file could not be written or read. */
  record Exhausted(Resource resource, String detail) implements SearchOutcome {}
}
