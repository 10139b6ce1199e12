package dev.lockstep.evaluator.internal.value;

/**
 * Hash-conses small values for one thread, in a table of fixed size. Interning affects only speed:
 * if equal parts of states are the same objects, they are more likely to be in the processor's
 * caches.
 */
public final class ValueInterner {

  private static final int MAX_SIZE = 1 << 14;
  private static final int MAX_WEIGHT = 512;

  private final long[] hashes;
  private final Value[] values;

  /** Creates an interner that keeps at most about {@code bytes} bytes of values alive. */
  public ValueInterner(long bytes) {
    int size = Integer.highestOneBit(Math.clamp(bytes / (4L * MAX_WEIGHT + 12), 1, MAX_SIZE));
    this.hashes = new long[size];
    this.values = new Value[size];
  }

  public Value intern(Value value) {
    if (value.isAtom() || value.number > MAX_WEIGHT) {
      return value;
    }
    int bucket = (int) value.hash & (hashes.length - 1);
    if (hashes[bucket] != value.hash) {
      hashes[bucket] = value.hash;
      values[bucket] = value;
    }
    return values[bucket];
  }

  /**
   * Returns the same result as {@link Functions#with}, but does not allocate it if it is already
   * interned.
   */
  public Value with(Value function, int index, Value value) {
    Value old = function.items[index];
    if (old.is(value)) {
      return function;
    }
    long hash = function.hash - old.hashAt(index) + value.hashAt(index);
    int bucket = (int) hash & (hashes.length - 1);
    return hashes[bucket] == hash
        ? values[bucket]
        : intern(Functions.with(function, index, intern(value), hash));
  }
}
