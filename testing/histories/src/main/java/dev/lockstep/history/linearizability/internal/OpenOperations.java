package dev.lockstep.history.linearizability.internal;

import dev.lockstep.history.linearizability.internal.PendingPool.Effect;
import dev.lockstep.history.linearizability.internal.RegisterHistory.Access;
import java.util.Arrays;
import java.util.List;

/**
 * A cursor over the history of a register. It tracks the operations that are open (invoked but not
 * yet returned) at the cursor's position. An operation that eventually completes is assigned a bit
 * for as long as it is open, so that a set of open operations fits into a {@code long}. Reads and
 * updates (writes and successful cas operations) have separate bit sets.
 */
final class OpenOperations {

  /** Stands for a register value on which no later response depends. */
  static final int IRRELEVANT = -2;

  /** The unknown value at the start of a window. Every read and every cas succeeds on it. */
  static final int ANY = -3;

  final RegisterHistory history;
  final PendingPool pool;

  private final int[] slots;
  private boolean fits = true;

  /**
   * For each position, the number of completed operations that have been invoked. The next array
   * counts the pending ones.
   */
  private final int[] invokedCompleted;

  private final int[] invokedPending;

  private final Access[] readAt = new Access[Long.SIZE];
  private final Access[] updateAt = new Access[Long.SIZE];

  /**
   * For each value, the open operations that read it. The next three arrays hold the unsuccessful
   * cas operations that expect it, the successful ones that expect it, and the updates that write
   * it.
   */
  private final long[] reading;

  private final long[] refusing;
  private final long[] expecting;
  private final long[] writing;

  /** For each value, the index of the last-invoked completed operation that expects it. */
  private final int[] lastExpected;

  /** For each value, the event position of the last invocation that writes it. */
  private final int[] lastWritten;

  /** For each counter of the pool, the number of its operations that have been invoked. */
  private final int[] supply;

  private long reads;
  private long refusals;
  private long updates;
  private long writes;
  private int position = -1;

  /** The values that open operations expect. */
  private final WantedValues wanted;

  /** The expected values, and the values from which pending cas operations lead to them. */
  private final WantedValues wantedIndirectly;

  OpenOperations(RegisterHistory history) {
    this.history = history;
    pool = new PendingPool(history);
    int values = history.valueCount();
    reading = new long[values];
    refusing = new long[values];
    expecting = new long[values];
    writing = new long[values];
    lastExpected = new int[values];
    lastWritten = new int[values];
    supply = new int[pool.counters()];
    wanted = new WantedValues(pool, supply, false);
    wantedIndirectly = new WantedValues(pool, supply, true);
    invokedCompleted = countInvoked(history.completed);
    invokedPending = countInvoked(history.pending);
    slots = new int[history.length()];
    assignSlots();
    findLastUses();
  }

  private int[] countInvoked(List<Access> accesses) {
    int[] counts = new int[history.length()];
    int count = 0;
    for (int at = 0; at < counts.length; at++) {
      int end = history.returningAt(at).operation().returned();
      while (count < accesses.size() && accesses.get(count).operation().invoked() < end) {
        count++;
      }
      counts[at] = count;
    }
    return counts;
  }

  private void assignSlots() {
    long[] used = new long[2];
    for (int at = 0; at < history.length() && fits; at++) {
      for (int i = invokedCountAt(at - 1); i < invokedCompleted[at]; i++) {
        int side = history.completed.get(i).isRead() ? 0 : 1;
        fits &= used[side] != -1;
        slots[i] = Long.numberOfTrailingZeros(~used[side]);
        used[side] |= 1L << slots[i];
      }
      used[history.returningAt(at).isRead() ? 0 : 1] &= ~(1L << slots[history.returns[at]]);
    }
  }

  private void findLastUses() {
    Arrays.fill(lastExpected, -1);
    for (int i = 0; i < history.length(); i++) {
      Access access = history.completed.get(i);
      if (!access.isWrite() && !access.refused()) {
        lastExpected[access.expected()] = i;
      }
    }
    for (List<Access> accesses : List.of(history.completed, history.pending)) {
      for (Access access : accesses) {
        if (!access.isRead()) {
          lastWritten[access.written()] =
              Math.max(lastWritten[access.written()], access.operation().invoked());
        }
      }
    }
  }

  /**
   * Returns whether at most 64 completed reads and 64 completed updates are ever open concurrently.
   */
  boolean fitsInBitSets() {
    return fits;
  }

  /** Moves forwards or backwards to a position, in time proportional to the distance. */
  void moveTo(int target) {
    while (position < target) {
      if (position >= 0) {
        toggle(history.returns[position]);
      }
      position++;
      toggleInvocations(1);
    }
    while (position > target) {
      toggleInvocations(-1);
      position--;
      toggle(history.returns[position]);
    }
  }

  /**
   * Adds (direction 1) or removes (-1) the invocations between the previous position and this one.
   */
  private void toggleInvocations(int direction) {
    for (int i = invokedCountAt(position - 1); i < invokedCompleted[position]; i++) {
      toggle(i);
    }
    for (int i = position == 0 ? 0 : invokedPending[position - 1];
        i < invokedPending[position];
        i++) {
      supply[pool.effectOfPending[i].counter()] += direction;
      supply[pool.effectOfPending[i].written()] += direction;
      supply[pool.total] += direction;
    }
  }

  private void toggle(int index) {
    Access access = history.completed.get(index);
    long bit = 1L << slots[index];
    if (access.isRead()) {
      readAt[slots[index]] = access;
      reads ^= bit;
      refusals ^= access.refused() ? bit : 0;
      (access.refused() ? refusing : reading)[access.expected()] ^= bit;
      return;
    }
    updateAt[slots[index]] = access;
    updates ^= bit;
    writing[access.written()] ^= bit;
    if (access.isWrite()) {
      writes ^= bit;
    } else {
      expecting[access.expected()] ^= bit;
    }
  }

  private int invokedCountAt(int at) {
    return at < 0 ? 0 : invokedCompleted[at];
  }

  /** Returns the bit of the operation that returns at this position. */
  long dueBit() {
    return 1L << slots[history.returns[position]];
  }

  /** Returns the reads (if {@code ofReads}) or the updates invoked since the previous position. */
  long invoked(boolean ofReads) {
    long bits = 0;
    for (int i = invokedCountAt(position - 1); i < invokedCompleted[position]; i++) {
      bits |= history.completed.get(i).isRead() == ofReads ? 1L << slots[i] : 0;
    }
    return bits;
  }

  /** Returns the read that has the lowest set bit in {@code bits}. */
  Access read(long bits) {
    return readAt[Long.numberOfTrailingZeros(bits)];
  }

  /** Returns the update that has the lowest set bit in {@code bits}. */
  Access update(long bits) {
    return updateAt[Long.numberOfTrailingZeros(bits)];
  }

  long updates() {
    return updates;
  }

  long writes() {
    return writes;
  }

  long refusals() {
    return refusals;
  }

  /** Returns the reads and unsuccessful cas operations whose responses agree with this value. */
  long readsOf(int value) {
    if (value < 0) {
      return value == ANY ? reads : refusals;
    }
    return reading[value] | (refusals & ~refusing[value]);
  }

  /** Returns the cas operations that succeed on a value. */
  long casFrom(int value) {
    if (value < 0) {
      return value == ANY ? updates & ~writes : 0;
    }
    return expecting[value];
  }

  /** Returns the updates with this effect. For writes, {@code expected} is {@code NONE}. */
  long updatesWith(int expected, int written) {
    return writing[written] & (expected == RegisterHistory.NONE ? writes : expecting[expected]);
  }

  /**
   * Returns the number of pending operations with this effect that are invoked and still unused.
   */
  int remaining(Effect effect, long[] usage) {
    int own = unused(effect.counter(), usage);
    return own <= 0
        ? 0
        : Math.min(own, Math.min(unused(effect.written(), usage), unused(pool.total, usage)));
  }

  private int unused(int counter, long[] usage) {
    return supply[counter] == 0 ? 0 : supply[counter] - PendingPool.count(usage, counter);
  }

  /** Returns whether a later operation expects this value, and no operation can write it again. */
  boolean isIrreplaceable(int value, long available, long[] usage) {
    return value >= 0
        && lastWritten[value] < history.returningAt(position).operation().returned()
        && lastExpected[value] >= invokedCompleted[position]
        && (writing[value] & available) == 0
        && unused(value, usage) == 0;
  }

  /**
   * Returns the values that open operations expect. If {@code indirectly} is set, the result
   * includes the values from which pending cas operations lead to them.
   */
  WantedValues wanted(boolean indirectly) {
    WantedValues values = indirectly ? wantedIndirectly : wanted;
    if (values.resetFor(position)) {
      for (long bits = reads & ~refusals; bits != 0; bits &= bits - 1) {
        values.add(read(bits).expected());
      }
      for (long bits = updates & ~writes; bits != 0; bits &= bits - 1) {
        values.add(update(bits).expected());
      }
    }
    return values;
  }
}
