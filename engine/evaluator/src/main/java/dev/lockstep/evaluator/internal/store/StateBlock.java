package dev.lockstep.evaluator.internal.store;

import dev.lockstep.evaluator.internal.value.Value;

/**
 * A range of consecutive states in the queue. A block may be a slice of a larger block, whose
 * arrays it shares. The arrays are never modified.
 */
public final class StateBlock implements QueueLevel.Entry {

  private final Value[] values;
  private final long[] fingerprints;
  private final long firstNumber;
  private final int from;
  private final int to;

  public StateBlock(Value[] values, long[] fingerprints, long firstNumber, int from, int to) {
    this.values = values;
    this.fingerprints = fingerprints;
    this.firstNumber = firstNumber;
    this.from = from;
    this.to = to;
  }

  /** Returns the array that holds the variables of the states, one state after another. */
  public Value[] values() {
    return values;
  }

  /** Returns the index of the first state. */
  public int from() {
    return from;
  }

  /** Returns the index after the last state. */
  public int to() {
    return to;
  }

  @Override
  public int size() {
    return to - from;
  }

  public long fingerprint(int index) {
    return fingerprints[index];
  }

  /** Returns a state's number in the {@link PredecessorLog}. */
  public long number(int index) {
    return firstNumber + index;
  }

  public StateBlock slice(int start, int end) {
    return new StateBlock(values, fingerprints, firstNumber, start, end);
  }
}
