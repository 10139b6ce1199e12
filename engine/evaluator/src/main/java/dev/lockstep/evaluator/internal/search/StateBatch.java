package dev.lockstep.evaluator.internal.search;

import dev.lockstep.evaluator.internal.code.ActionTracker;
import dev.lockstep.evaluator.internal.code.CompiledRelation;
import dev.lockstep.evaluator.internal.code.StateSink;
import dev.lockstep.evaluator.internal.store.PredecessorLog;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Sets;
import dev.lockstep.evaluator.internal.value.Value;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A buffer of generated states. For each state, it records which variables differ from a base
 * state, which is usually the predecessor. The hash of a state is a sum of one term per variable.
 * It can therefore be computed from the hash of the base state by hashing only the changed
 * variables. This class is not thread-safe.
 */
final class StateBatch implements StateSink, Successors {

  /** The fingerprint of a state that a constraint excludes. */
  static final long OUTSIDE_MODEL = 0;

  /** The change mask of a state that has no base. */
  static final long ALL_CHANGED = -1;

  private static final int INITIAL_CAPACITY = 16;
  private static final int DUPLICATE_WINDOW = 64;

  /**
   * The number of uses after which the array of values is reallocated. The new array lies among
   * this thread's young objects. Writes to it take the fast path of the garbage collector's write
   * barrier, and do not mark cards next to those of another thread.
   */
  private static final int MAX_ARRAY_USES = 1024;

  private final int variables;
  private Value[] values;
  private long[] fingerprints = new long[INITIAL_CAPACITY];
  private long[] hashes = new long[INITIAL_CAPACITY];
  private long[] changes = new long[INITIAL_CAPACITY];
  private int[] actions = new int[INITIAL_CAPACITY];
  private int[] disjuncts = new int[INITIAL_CAPACITY];
  private @Nullable ActionTracker tracker;
  private @Nullable CompiledRelation relation;
  private int size;
  private int generated;
  private int intermediate;
  private int uses;
  private Value @Nullable [] base;
  private int baseOffset;
  private long baseHash;

  StateBatch(int variables) {
    this.variables = variables;
    this.values = new Value[INITIAL_CAPACITY * variables];
  }

  static long hash(Value[] state, int offset, int variables) {
    long hash = 0;
    for (int i = 0; i < variables; i++) {
      hash += state[offset + i].hashAt(i);
    }
    return fingerprintOf(hash);
  }

  static long fingerprintOf(long hash) {
    return hash == OUTSIDE_MODEL ? 1 : hash;
  }

  /** Clears this batch, and sets its base state. */
  @SuppressWarnings("ReferenceEquality") // Skipping a redundant write avoids a card mark.
  void begin(Value @Nullable [] state, int offset, long hash) {
    if (base != state) {
      base = state;
    }
    baseOffset = offset;
    baseHash = hash;
    size = 0;
    intermediate = 0;
    if (++uses == MAX_ARRAY_USES) {
      uses = 0;
      values = new Value[values.length];
    }
  }

  @Override
  public void accept(Value[] state, int offset) {
    if (size == fingerprints.length) {
      grow();
    }
    System.arraycopy(state, offset, values, size * variables, variables);
    Value[] before = base;
    long hash = baseHash;
    long changed = 0;
    if (before == null) {
      hash = hash(state, offset, variables);
      changed = ALL_CHANGED;
    } else {
      for (int i = 0; i < variables; i++) {
        Value old = before[baseOffset + i];
        Value value = state[offset + i];
        if (value != old && !value.is(old)) {
          hash += value.hashAt(i) - old.hashAt(i);
          changed |= bitOf(i);
        }
      }
    }
    append(hash, changed);
  }

  /** {@inheritDoc} The state whose successor this is must be the base state. */
  @Override
  public void acceptChanges(Value[] step, int count, int[] assigned) {
    if (size == fingerprints.length) {
      grow();
    }
    int start = size * count;
    System.arraycopy(step, 0, values, start, count);
    long hash = baseHash;
    long changed = 0;
    for (int i : assigned) {
      Value value = step[count + i];
      if (!value.is(step[i])) {
        values[start + i] = value;
        hash += value.hashAt(i) - step[i].hashAt(i);
        changed |= bitOf(i);
      }
    }
    append(hash, changed);
  }

  private void append(long hash, long changed) {
    if (tracker != null) {
      actions[size] = tracker.current();
    }
    if (relation != null) {
      disjuncts[size] = relation.disjunct();
    }
    fingerprints[size] = fingerprintOf(hash);
    hashes[size] = hash;
    changes[size++] = changed;
  }

  @Override
  public void countIntermediate(int states) {
    intermediate += states;
  }

  /** Returns the number of intermediate states through which the states were generated. */
  int intermediate() {
    return intermediate;
  }

  /** Returns the array that holds the base state, or null if there is no base. */
  Value @Nullable [] base() {
    return base;
  }

  int baseOffset() {
    return baseOffset;
  }

  /**
   * Returns a copy of the base state, or null. If this method races with {@link #begin}, it may
   * return a different queued state.
   */
  Value @Nullable [] copyOfBase() {
    Value[] states = base;
    int offset = baseOffset;
    if (states == null || offset > states.length) {
      return null;
    }
    Value[] state = Arrays.copyOfRange(states, offset, offset + variables);
    return Arrays.asList(state).contains(null) ? null : state;
  }

  /**
   * Returns the bit for a variable in the mask that {@link #changes} returns. If there are more
   * than 64 variables, several share one bit.
   */
  static long bitOf(int variable) {
    return 1L << variable;
  }

  private void grow() {
    if (size >= PredecessorLog.MAX_SUCCESSORS || values.length > Integer.MAX_VALUE / 2) {
      throw EvaluationException.unsupported("a state with more than " + size + " successors");
    }
    values = Sets.copy(values, 2 * values.length);
    fingerprints = Arrays.copyOf(fingerprints, 2 * size);
    hashes = Arrays.copyOf(hashes, 2 * size);
    changes = Arrays.copyOf(changes, 2 * size);
    actions = Arrays.copyOf(actions, 2 * size);
    disjuncts = Arrays.copyOf(disjuncts, 2 * size);
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public Value[] values() {
    return values;
  }

  @Override
  public int offset(int index) {
    return index * variables;
  }

  /**
   * Returns the fingerprint of a state. This is the state's plain hash until {@link
   * #setFingerprint} replaces it.
   */
  @Override
  public long fingerprint(int index) {
    return fingerprints[index];
  }

  long[] fingerprints() {
    return fingerprints;
  }

  void setFingerprint(int index, long fingerprint) {
    fingerprints[index] = fingerprint;
  }

  /** Returns the bit mask of the variables in which a state differs from the base. */
  @Override
  public long changes(int index) {
    return changes[index];
  }

  /**
   * Returns whether a state equals one of the states shortly before it. The result is valid until
   * {@link #retainInModel}.
   */
  boolean isDuplicate(int index) {
    for (int i = index - 1; i >= Math.max(0, index - DUPLICATE_WINDOW); i--) {
      if (hashes[i] == hashes[index]) {
        return true;
      }
    }
    return false;
  }

  @Override
  public long hash(int index) {
    return hashes[index];
  }

  /** Makes this batch record the disjunct of a relation that generates each state. */
  void trackDisjuncts(CompiledRelation next) {
    relation = next;
  }

  @Override
  public int disjunct(int index) {
    return disjuncts[index];
  }

  /** Makes this batch record the action that generates each state. */
  void trackActions(ActionTracker source) {
    tracker = source;
  }

  /** Returns the action that generated a state. It is valid until {@link #retainInModel}. */
  int action(int index) {
    return actions[index];
  }

  Value[] copyOf(int index) {
    return Arrays.copyOfRange(values, offset(index), offset(index + 1));
  }

  void truncate(int count) {
    size = count;
  }

  /** Moves the states that a constraint excludes behind the others, which keep their order. */
  Successors retainInModel() {
    int kept = 0;
    for (int i = 0; i < size; i++) {
      if (fingerprints[i] != OUTSIDE_MODEL) {
        if (kept != i) {
          swap(kept, i);
        }
        kept++;
      }
    }
    generated = size;
    size = kept;
    return this;
  }

  private void swap(int one, int other) {
    for (int i = 0; i < variables; i++) {
      Value value = values[offset(one) + i];
      values[offset(one) + i] = values[offset(other) + i];
      values[offset(other) + i] = value;
    }
    swap(fingerprints, one, other);
    swap(hashes, one, other);
    swap(changes, one, other);
    int disjunct = disjuncts[one];
    disjuncts[one] = disjuncts[other];
    disjuncts[other] = disjunct;
  }

  private static void swap(long[] items, int one, int other) {
    long item = items[one];
    items[one] = items[other];
    items[other] = item;
  }

  @Override
  public int generated() {
    return generated;
  }
}
