package dev.lockstep.tlc.engine.patch;

import dev.lockstep.tlc.engine.internal.TlcInternals;
import tlc2.tool.TLCState;
import tlc2.tool.queue.MemStateQueue;

/**
 * Turns TLC's {@link MemStateQueue} into a stack. Lockstep uses that class only for a depth-first
 * search, in which it takes the place of the {@code StateDeque} of TLC 1.8. A subclass is not
 * possible, because the methods that a queue must implement are private to TLC's package.
 */
final class StateStack {

  private StateStack() {}

  /** Removes the newest state. The caller then decreases the size. */
  @Replace("tlc2.tool.queue.MemStateQueue.dequeueInner")
  static TLCState pop(MemStateQueue queue) {
    TLCState[] states = (TLCState[]) TlcInternals.get(MemStateQueue.class, "states", queue);
    int top = (int) queue.size() - 1;
    TLCState state = states[top];
    states[top] = null;
    return state;
  }
}
