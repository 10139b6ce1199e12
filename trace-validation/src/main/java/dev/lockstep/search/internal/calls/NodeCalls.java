package dev.lockstep.search.internal.calls;

import dev.lockstep.trace.internal.reader.Moment;

/**
 * Tracks whether a node makes one call at a time, as a thread does. Instances are compared by
 * identity. This class is not thread-safe.
 */
final class NodeCalls {

  private Moment lastEnd = Moment.MIN;
  private boolean isSequential = true;

  /** Adds the node's next call in the order of the lines. */
  void add(StoredCall call) {
    if (call.hasEnd()) {
      isSequential &= !call.start.isBefore(lastEnd);
      lastEnd = call.end;
    }
  }

  /** Returns whether no call starts before the node's call in an earlier line has ended. */
  boolean isSequential() {
    return isSequential;
  }
}
