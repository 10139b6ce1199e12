package dev.lockstep.evaluator.internal.liveness;

import java.util.BitSet;

/**
 * Collects edges of a {@link ProductGraph}, and decides whether a run that repeats exactly those
 * edges forever is accepted, that is, satisfies the temporal formula.
 */
final class AcceptanceCheck {

  private final BitSet answered = new BitSet();
  private final BitSet unanswered = new BitSet();
  private final BitSet requestedByAll = new BitSet();
  private final BitSet postponedByAll = new BitSet();
  private boolean isEmpty = true;

  private final BitSet pairs;

  /** For each label, the last {@link #generation} in which it was added. */
  private final long[] added;

  /** The number of the current collection of edges. */
  private long generation = 1;

  AcceptanceCheck(ProductGraph product) {
    this.pairs = product.pairs();
    this.added = new long[product.graph().labels()];
  }

  void clear() {
    generation++;
    answered.clear();
    unanswered.clear();
    requestedByAll.clear();
    postponedByAll.clear();
    isEmpty = true;
  }

  void add(ProductGraph.Cursor edge) {
    if (added[edge.label()] == generation) {
      postponedByAll.and(edge.postponed());
      return;
    }
    added[edge.label()] = generation;
    PairMarks.Marks marks = edge.marks();
    answered.or(marks.responses());
    unanswered.or(marks.requests());
    unanswered.and(pairs);
    unanswered.andNot(answered);
    if (isEmpty) {
      requestedByAll.or(marks.requests());
      postponedByAll.or(edge.postponed());
      isEmpty = false;
    } else {
      requestedByAll.and(marks.requests());
      postponedByAll.and(edge.postponed());
    }
  }

  boolean accepts() {
    return !isEmpty && postponedByAll.isEmpty() && unanswered.isEmpty();
  }

  /**
   * Returns whether every subset of the collected edges is rejected too, so that removing edges
   * cannot help.
   */
  boolean rejectsEachSubset() {
    return isEmpty || !postponedByAll.isEmpty() || unanswered.intersects(requestedByAll);
  }

  /**
   * Returns a new set of the Streett pairs that have a request but no response among the collected
   * edges.
   */
  BitSet unanswered() {
    return unanswered.get(0, unanswered.length());
  }

  /**
   * Returns whether adding an edge would satisfy an acceptance condition that the collected edges
   * do not yet satisfy.
   */
  boolean needs(ProductGraph.Cursor edge) {
    for (int i = postponedByAll.nextSetBit(0); i >= 0; i = postponedByAll.nextSetBit(i + 1)) {
      if (!edge.postponed().get(i)) {
        return true;
      }
    }
    return isEmpty || unanswered.intersects(edge.marks().responses());
  }
}
