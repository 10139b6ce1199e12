package dev.lockstep.evaluator.internal.symmetry;

import dev.lockstep.evaluator.internal.value.Value;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Computes the hash that a state would have if its points were renamed. The points are the model
 * values that the symmetry permutes. One pass over the state yields the hashes for several
 * renamings. The hashes of sets and functions do not depend on the order of their items, so no
 * renamed value is built or sorted. Hashes are cached in a single array of longs, which the garbage
 * collector need not scan. This class is not thread-safe.
 */
final class RenamingHasher {

  /**
   * An odd, random-looking multiplier that keeps the hash of a key distinct from the hash of its
   * value.
   */
  private static final long FACTOR = 0xD1342543DE82EF95L;

  private static final int MIN_ENTRIES = 64;

  /**
   * The maximum size of the cache. If it outgrew the processor's caches, a lookup would cost more
   * than hashing most values.
   */
  private static final int MAX_BYTES = 1 << 20;

  private final PermutationGroup group;
  private final long[][] names;
  private final int width;
  private final int maxEntries;

  /** A direct-mapped cache. Each entry is a key followed by {@code width} hashes. */
  private long[] cache;

  private int entries = MIN_ENTRIES;
  private long misses;

  /** The partial sums of the nested values that are being hashed. */
  private long[] stack;

  private int first;

  /** The previous state, from which the next one usually differs in only a few variables. */
  private final @Nullable Value[] previous;

  /** For each variable of the previous state, the {@code width} terms that it adds to the sums. */
  private final long[] terms;

  private final long[] sums;

  /**
   * Creates a hasher with an empty cache.
   *
   * @param names for each point, its hash under each renaming
   * @param width the number of renamings that are computed in one pass
   */
  RenamingHasher(
      PermutationGroup group, long[][] names, int width, int variables, long memoryBytes) {
    this.group = group;
    this.names = names;
    this.width = width;
    this.maxEntries = (int) Math.min(memoryBytes, MAX_BYTES) / Long.BYTES / (width + 1);
    this.cache = new long[entries * (width + 1)];
    this.stack = new long[2 * width];
    this.previous = new Value[variables];
    this.terms = new long[variables * width];
    this.sums = new long[width];
  }

  /**
   * Returns the hashes of a state under {@code width} consecutive renamings, starting with {@code
   * firstRenaming}. The caller must not change the array, which is valid until the next call.
   */
  @SuppressWarnings("ReferenceEquality") // An equal copy is merely hashed again.
  long[] of(Value[] values, int offset, int firstRenaming) {
    if (misses > entries && 2 * entries <= maxEntries) {
      entries *= 2;
      cache = new long[entries * (width + 1)];
    }
    if (first != firstRenaming) {
      Arrays.fill(previous, null);
      first = firstRenaming;
    }
    for (int i = 0; i < previous.length; i++) {
      if (values[offset + i] != previous[i]) {
        replace(i, values[offset + i]);
      }
    }
    return sums;
  }

  private void replace(int variable, Value value) {
    hash(value, 0);
    for (int i = 0; i < width; i++) {
      long term = Value.mix((variable + 1) * FACTOR + stack[i]);
      sums[i] += term - terms[variable * width + i];
      terms[variable * width + i] = term;
    }
    previous[variable] = value;
  }

  /**
   * Writes the hashes of a value to the stack at {@code position}. The entries above them are used
   * as scratch space.
   */
  private void hash(Value value, int position) {
    if (value.isAtom()) {
      int point = group.pointOf(value);
      if (point < 0) {
        fill(position, value.hash());
      } else {
        System.arraycopy(names[point], first, stack, position, width);
      }
    } else {
      int entry = lookUp(value, position);
      System.arraycopy(cache, entry, stack, position, width);
    }
  }

  /**
   * Returns the index in the cache at which the hashes of a set or a function start. The index is
   * valid until the next call.
   */
  private int lookUp(Value value, int position) {
    long key = value.hash() + first * FACTOR;
    int entry = ((int) key & (entries - 1)) * (width + 1);
    if (cache[entry] != key) {
      misses++;
      sumItems(value, position);
      cache[entry] = key;
      for (int i = 0; i < width; i++) {
        cache[entry + 1 + i] = Value.mix(stack[position + i]);
      }
    }
    return entry + 1;
  }

  private void sumItems(Value value, int position) {
    if (position + 3 * width > stack.length) {
      stack = Arrays.copyOf(stack, 2 * (position + 3 * width));
    }
    fill(position, value.kind() * FACTOR);
    Value[] items = value.items();
    for (int i = 0; i < items.length; i++) {
      if (value.kind() == Value.SET) {
        addElement(items[i], position);
      } else if (value.isSequence()) {
        addField(i + 1, items[i], position);
      } else {
        addPair(value.domain().items()[i], items[i], position);
      }
    }
  }

  private void addElement(Value element, int sum) {
    if (element.isAtom()) {
      addField(0, element, sum);
      return;
    }
    int entry = lookUp(element, sum + width);
    for (int i = 0; i < width; i++) {
      stack[sum + i] += cache[entry + i];
    }
  }

  /**
   * Adds the hashes of a value to the sums at index {@code sum} of the stack. The value's key is
   * not affected by renaming.
   */
  private void addField(long key, Value value, int sum) {
    hash(value, sum + width);
    for (int i = sum; i < sum + width; i++) {
      stack[i] += Value.mix(key * FACTOR + stack[i + width]);
    }
  }

  private void addPair(Value key, Value value, int sum) {
    hash(key, sum + width);
    hash(value, sum + 2 * width);
    for (int i = sum; i < sum + width; i++) {
      stack[i] += Value.mix(stack[i + width] * FACTOR + stack[i + 2 * width]);
    }
  }

  private void fill(int position, long hash) {
    for (int i = position; i < position + width; i++) {
      stack[i] = hash;
    }
  }
}
