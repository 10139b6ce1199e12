package dev.lockstep.evaluator.internal.code;

import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * An expression node that caches the values of another node. The cache key is a hash of the slots
 * (the evaluator's variables) that the expression reads. Caching pays because most expressions read
 * few variables, and those variables take few distinct values even if there are many states. If the
 * slots take many values, the memo puts a second memo between itself and the node. The key of that
 * memo hashes only those parts of the slots that the expression depends on, which {@link
 * MemoInputFinder} finds. Such a key has more hits, but takes longer to compute.
 *
 * <p>The cache is a two-way set-associative table: a key can be in either entry of a pair. The memo
 * reviews the size of the table after every n misses, where n is the number of entries in the
 * table. The table grows while misses are frequent, but only as far as the {@link WorkMeter
 * measured} work of a miss justifies. It shrinks if it is larger than the memory budget allows. If
 * the memo saves less work than it costs, it is paused for a while.
 */
final class Memo extends ExpressionNode {
  private static final int MAX_SIZE = 1 << 14;

  /**
   * The size of a table whose entries stay in the processor's caches. A lookup in a larger table
   * often waits for main memory, which takes longer than evaluating a cheap node.
   */
  private static final int CACHED_SIZE = 256;

  /** The work of a miss that justifies a table larger than {@link #CACHED_SIZE}. */
  private static final int MIN_WORK_OF_LARGE_TABLE = 20;

  private static final int GROWTH = 4;
  private static final int MIN_MISSES_TO_REVIEW = 4;
  private static final int ENTRY_BYTES = 12;

  /** The work of a lookup, apart from reading its key. */
  private static final int LOOKUP_WORK = 2;

  private static final int LARGE_LOOKUP_WORK = 12;
  private static final int STORE_WORK = 4;
  private static final int INPUT_WORK = 2;

  /** The number of hits for each miss at which the table stops growing. */
  private static final int TARGET_HITS_PER_MISS = 32;

  /**
   * The length of the first pause, in evaluations for each entry of the table. Each later pause is
   * four times as long. A pause is thus never much longer than the evaluations before it, even if
   * nested definitions that are each used twice take exponential time without their memos.
   */
  private static final long PAUSE_PER_ENTRY = 32;

  private static final long HASH_MULTIPLIER = 0x9E3779B97F4A7C15L;
  private static final Value[] NO_VALUES = {};

  ExpressionNode node;
  private final int[] slots;

  // The slots of a key that has one or two, or else -1. Most keys are that short, and these fields
  // save the loop over the slots, whose end the processor would often mispredict.
  private final int firstSlot;
  private final int lastSlot;

  private int ownWork;
  private final int keyWork;
  private final WorkMeter meter;
  private final ExpressionCompiler compiler;

  /**
   * Whether the node's value is a boolean. A boolean is stored in the lowest bit of its key, so no
   * array of values is needed.
   */
  private final boolean isBoolean;

  /** The node's term, or null once the memo has looked for a finer key. */
  private @Nullable Term unrefinedTerm;

  private final MemoInput @Nullable [] inputs;
  private long[] keys = new long[1];
  private Value[] values;

  private long hits;
  private long misses;
  private long missedWork;
  private long missesToReview = 1;
  private long storedBytes;
  private long grantedBytes = Long.MAX_VALUE;
  private int pauses;

  /** The number of further evaluations that bypass this memo. */
  private long bypasses;

  /**
   * Creates a memo for a node. {@code term} is null if the node was not compiled from a term.
   *
   * @param ownWork the work of the node, apart from the memos and loops in it, which count their
   *     own
   */
  Memo(
      ExpressionNode node,
      int[] slots,
      int ownWork,
      @Nullable Term term,
      ExpressionCompiler compiler) {
    this.node = node;
    this.slots = slots;
    boolean isShort = slots.length == 1 || slots.length == 2;
    this.firstSlot = isShort ? slots[0] : -1;
    this.lastSlot = isShort ? slots[slots.length - 1] : -1;
    this.ownWork = ownWork;
    this.meter = compiler.meter;
    this.compiler = compiler;
    this.unrefinedTerm = term;
    this.isBoolean = term != null && term.isBoolean();
    this.values = isBoolean ? NO_VALUES : new Value[1];
    this.inputs = null;
    this.keyWork = slots.length;
  }

  /** Creates a memo with a finer key for the node of another memo. */
  private Memo(Memo coarse, MemoInput[] inputs) {
    this.node = coarse.node;
    this.slots = coarse.slots;
    this.firstSlot = -1;
    this.lastSlot = -1;
    this.ownWork = coarse.ownWork;
    this.meter = coarse.meter;
    this.compiler = coarse.compiler;
    this.isBoolean = coarse.isBoolean;
    this.values = isBoolean ? NO_VALUES : new Value[1];
    this.inputs = inputs;
    this.keyWork = INPUT_WORK * inputs.length;
  }

  /** Returns the key for a frame. Its lowest bit is not used. */
  long key(Value[] frame) {
    return firstSlot >= 0
        ? combine(Value.hashOf(frame[firstSlot]), Value.hashOf(frame[lastSlot]))
        : longKey(frame);
  }

  private long longKey(Value[] frame) {
    if (inputs != null) {
      return key(inputs, frame);
    }
    long key = HASH_MULTIPLIER;
    for (int slot : slots) {
      key = combine(key, Value.hashOf(frame[slot]));
    }
    return key;
  }

  private static long key(MemoInput[] inputs, Value[] frame) {
    long key = HASH_MULTIPLIER;
    for (MemoInput input : inputs) {
      key = combine(key, input.hash(frame));
    }
    return key;
  }

  private static long combine(long key, long hash) {
    return (key ^ (key >>> 29)) * HASH_MULTIPLIER + hash;
  }

  private static int bucketOf(long key, long[] table) {
    return (int) (key >>> 32) & (table.length - 1);
  }

  /** Returns the other entry of a pair. A table of size 1 has no other entry. */
  private int partnerOf(int bucket) {
    return (bucket ^ 1) & (keys.length - 1);
  }

  /** Counts an evaluation, and returns whether it should use the cache. */
  boolean isDue() {
    if (bypasses == 0) {
      return true;
    }
    bypasses--;
    meter.work += ownWork;
    return false;
  }

  @Override
  Value evaluate(Value[] frame) {
    return isDue() ? lookUp(frame) : node.value(frame);
  }

  Value lookUp(Value[] frame) {

    long key = key(frame) & ~1L;
    int bucket = bucketOf(key, keys);
    long entry = keys[bucket];
    if ((entry & ~1L) != key) {
      bucket = partnerOf(bucket);
      entry = keys[bucket];
      if ((entry & ~1L) != key) {
        return miss(key, frame);
      }
    }
    hits++;
    meter.work += LOOKUP_WORK + keyWork;
    return isBoolean ? Value.of(entry != key) : values[bucket];
  }

  private Value miss(long key, Value[] frame) {
    long before = meter.work;
    Value value =
        isBoolean ? Value.of(node.test(frame)) : compiler.interner.intern(node.value(frame));
    meter.work += ownWork + value.items().length / 2;
    missedWork += meter.work - before;
    meter.work += LOOKUP_WORK + keyWork;
    storedBytes += isBoolean ? 0 : 4L * value.weight();
    if (++misses > missesToReview || storedBytes > grantedBytes) {
      review();
    }
    int bucket = bucketOf(key, keys);
    if (keys[bucket] != 0) {
      keys[partnerOf(bucket)] = keys[bucket];
      if (!isBoolean) {
        values[partnerOf(bucket)] = values[bucket];
      }
    }
    if (isBoolean) {
      keys[bucket] = value.asBoolean() ? key | 1 : key;
    } else {
      keys[bucket] = key;
      values[bucket] = value;
    }
    return value;
  }

  private void review() {
    int size = keys.length;
    long work = missedWork / misses;
    int maxSize = work < MIN_WORK_OF_LARGE_TABLE ? CACHED_SIZE : MAX_SIZE;
    int wanted = size == 1 || hits < TARGET_HITS_PER_MISS * misses ? GROWTH * size : size;
    if (wanted > compiler.thresholds.maxCoarseSize() && refine()) {
      // The next review shows what a miss costs with the second memo.
      wanted = size;
    }
    long entryBytes = ENTRY_BYTES + 2 * storedBytes / misses;
    long granted =
        compiler.budget.exchange(
            size > 1 ? grantedBytes : 0, Math.min(wanted, maxSize) * entryBytes);
    int next = Math.max(1, Integer.highestOneBit((int) (granted / entryBytes)));
    int lookupWork = (size > CACHED_SIZE ? LARGE_LOOKUP_WORK : LOOKUP_WORK) + keyWork;
    boolean pays = (double) hits * work >= (hits + misses) * lookupWork + misses * STORE_WORK;
    if (next == size && !pays) {
      bypasses = (PAUSE_PER_ENTRY * Math.max(size, CACHED_SIZE)) << Math.min(2 * pauses++, 20);
      next = 1;
    }
    if (next == 1) {
      compiler.budget.exchange(granted, 0);
    }
    grantedBytes = next == 1 ? Long.MAX_VALUE : granted;
    missesToReview = Math.max(next, MIN_MISSES_TO_REVIEW);
    resize(next);
    hits = 0;
    misses = 0;
    missedWork = 0;
    storedBytes = 0;
  }

  private boolean refine() {
    if (unrefinedTerm == null) {
      return false;
    }
    MemoInput[] finer = compiler.finerKey(unrefinedTerm);
    unrefinedTerm = null;
    if (finer != null) {
      node = new Memo(this, finer);
      ownWork = 0;
    }
    return finer != null;
  }

  private void resize(int size) {
    if (size == keys.length) {
      return;
    }
    long[] newKeys = new long[size];
    Value[] newValues = isBoolean ? NO_VALUES : new Value[size];
    for (int i = 0; i < keys.length; i++) {
      if (keys[i] != 0) {
        int bucket = bucketOf(keys[i], newKeys);
        newKeys[bucket] = keys[i];
        if (!isBoolean) {
          newValues[bucket] = values[i];
        }
      }
    }
    keys = newKeys;
    values = newValues;
  }
}
