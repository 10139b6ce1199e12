package dev.lockstep.evaluator.internal.store;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The unexpanded states of a depth-first search, with their levels. The worker adds states to the
 * {@link StateQueue} as in a breadth-first search, and the stack takes them over from there.
 */
public final class StateStack {

  /**
   * Consecutive states with the same level.
   *
   * @param level the length of the run by which the states were found
   */
  public record Entry(StateBlock block, int level) {}

  private final Deque<Entry> entries = new ArrayDeque<>();
  private final StateQueue queue;
  private final StateQueue.Handle handle;

  public StateStack(StateQueue queue, StateQueue.Handle handle) {
    this.queue = queue;
    this.handle = handle;
  }

  /** Moves all states of the queue onto the stack, so that the newest state is on top. */
  public void pushQueued(int level) {
    handle.flush();
    queue.advance();
    for (StateBlock block; (block = handle.take(Integer.MAX_VALUE)) != null; ) {
      entries.push(new Entry(block, level));
    }
  }

  public boolean isEmpty() {
    return entries.isEmpty();
  }

  /** Removes the newest state, and returns it as a block of one state. */
  public Entry pop() {
    Entry top = entries.pop();
    StateBlock block = top.block();
    int last = block.to() - 1;
    if (last > block.from()) {
      entries.push(new Entry(block.slice(block.from(), last), top.level()));
    }
    return new Entry(block.slice(last, block.to()), top.level());
  }
}
