package dev.lockstep.evaluator.internal.search;

import dev.lockstep.evaluator.internal.value.Value;

/**
 * Loads the values of the next few queued states into the processor's cache. These values were last
 * used a whole level of the search ago. An evaluation would wait for them one after another,
 * whereas the loops of this class do not branch on what they load, so their cache misses overlap.
 * This class is not thread-safe.
 */
final class StatePrefetcher {
  private static final int STATES = 16;
  private static final int MAX_VALUES = 512;
  private static final int DEPTH = 2;

  /** The size of the largest function whose values are loaded. An evaluation may read only few. */
  private static final int MAX_ITEMS = 8;

  private final int variables;
  private final Value[] pending = new Value[MAX_VALUES];
  private int countdown;

  @SuppressWarnings("unused") // Storing the sum keeps the JIT compiler from dropping the reads.
  private long sum;

  StatePrefetcher(int variables) {
    this.variables = variables;
  }

  /** Is told each state of the queue before its expansion. The next states follow in the array. */
  void expanding(Value[] states, int offset) {
    if (--countdown > 0 && offset > 0) {
      return;
    }
    countdown = STATES;
    int size = 0;
    int end = Math.min(states.length, offset + STATES * variables);
    for (int i = offset + variables; i < end && size < MAX_VALUES && states[i] != null; i++) {
      pending[size] = states[i];
      size += states[i] == states[i - variables] ? 0 : 1;
    }
    for (int depth = 1, from = 0; from < size; depth++) {
      int to = size;
      load(from, to);
      for (; from < to; from++) {
        size = depth < DEPTH ? addItems(pending[from], size) : size;
      }
    }
  }

  private void load(int from, int to) {
    long total = 0;
    for (int i = from; i < to; i++) {
      total += pending[i].hash() + pending[i].items().length;
    }
    sum = total;
  }

  private int addItems(Value value, int size) {
    Value[] items = value.items();
    if (value.kind() != Value.FUNCTION
        || items.length > Math.min(MAX_ITEMS, MAX_VALUES - size)
        || !value.hasCompoundItems()) {
      return size;
    }
    System.arraycopy(items, 0, pending, size, items.length);
    return size + items.length;
  }
}
