package dev.lockstep.evaluator.internal.code;

import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Sets;
import dev.lockstep.evaluator.internal.value.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An index over a set in the state. A typical spec loops over its set of messages many times in
 * each state, and each loop needs only a few of the messages. The index makes one pass over the
 * set, and selects for every loop the subset that the loop needs.
 *
 * <p>The index caches which loops need each element. It also caches each selected subset, keyed by
 * the subset's hash. That hash is a sum over the elements, so it can be computed without building
 * the subset.
 */
final class SetIndex {

  /**
   * The maximum size of an indexed set. The elements of a larger set would evict each other from
   * the table.
   */
  private static final int MAX_ELEMENTS = 256;

  private static final int TABLE_SIZE = 1 << 12;
  private static final int[] NONE = {};

  private final List<Selection> selections = new ArrayList<>();
  private long[] elementHashes = {};
  private int[][] wantedBy = {};
  private long[] selectionHashes = {};
  private Value[] scratch = {};
  private long indexedHash;

  /** The elements that {@link #selectionHashes} account for, or null if the hashes are invalid. */
  private Value @Nullable [] indexedElements;

  private long usesToSkip;
  private long lookups;
  private int misses;

  SetIndex(int usesBefore) {
    this.usesToSkip = usesBefore;
  }

  /**
   * Adds a selection of the elements that may pass {@code test}. The test must read only {@code
   * slot}, which holds the element.
   */
  Selection select(int slot, ExpressionNode test) {
    Selection selection = new Selection(selections.size(), slot, test);
    selections.add(selection);
    indexedHash = 0;
    return selection;
  }

  /**
   * Computes the hashes of all selections of a set, and returns true. Returns false if the set is
   * not indexed.
   */
  private boolean tryIndex(Value set, int frameSize) {
    if (--usesToSkip >= 0 || set.kind() != Value.SET || set.items().length > MAX_ELEMENTS) {
      return false;
    }
    if (selectionHashes.length < selections.size() || scratch.length < frameSize) {
      selectionHashes = new long[selections.size()];
      indexedElements = null;
      scratch = new Value[frameSize];
      elementHashes = new long[TABLE_SIZE];
      wantedBy = new int[TABLE_SIZE][];
    }
    Value[] before = indexedElements;
    indexedHash = 0;
    indexedElements = null;
    if (before == null) {
      Arrays.fill(selectionHashes, Value.EMPTY_SET.hash());
    }
    update(before == null ? Value.EMPTY_SET.items() : before, set.items());
    indexedHash = set.hash();
    indexedElements = set.items();
    return true;
  }

  /**
   * Updates the hashes by the differences between two sets. Consecutive sets usually differ in few
   * elements. An element that is not matched is removed and added again, which does no harm.
   */
  private void update(Value[] before, Value[] after) {
    int i = 0;
    int j = 0;
    while (i < before.length && j < after.length) {
      if (before[i] == after[j]) {
        i++;
        j++;
      } else if (j + 1 < after.length && before[i] == after[j + 1]) {
        count(after[j++], 1);
      } else if (i + 1 < before.length && before[i + 1] == after[j]) {
        count(before[i++], -1);
      } else {
        count(before[i++], -1);
        count(after[j++], 1);
      }
    }
    while (i < before.length) {
      count(before[i++], -1);
    }
    while (j < after.length) {
      count(after[j++], 1);
    }
  }

  private void count(Value element, int sign) {
    long share = sign * element.hashAsElement();
    for (int selection : wantedBy(element)) {
      selectionHashes[selection] += share;
    }
  }

  private int[] wantedBy(Value element) {
    long hash = element.hash();
    int bucket = (int) hash & (TABLE_SIZE - 1);
    lookups++;
    if (elementHashes[bucket] == hash) {
      return wantedBy[bucket];
    }
    return elementHashes[bucket ^ 1] == hash ? wantedBy[bucket ^ 1] : classify(element, bucket);
  }

  private int[] classify(Value element, int bucket) {
    if (++misses == TABLE_SIZE) {
      // If elements seldom recur, testing them for loops that may not run costs more than it saves.
      // Suspend the index for a while in that case.
      usesToSkip = lookups < 4L * TABLE_SIZE ? 16L * TABLE_SIZE * selectionHashes.length : 0;
      lookups = 0;
      misses = 0;
    }
    int[] wanted = new int[selectionHashes.length];
    int count = 0;
    for (int i = 0; i < wanted.length; i++) {
      if (selections.get(i).mayWant(element)) {
        wanted[count++] = i;
      }
    }
    elementHashes[bucket ^ 1] = elementHashes[bucket];
    wantedBy[bucket ^ 1] = wantedBy[bucket];
    elementHashes[bucket] = element.hash();
    wantedBy[bucket] = count == 0 ? NONE : Arrays.copyOf(wanted, count);
    return wantedBy[bucket];
  }

  /** A subset that contains all elements that are relevant to a loop. It may be the whole set. */
  final class Selection {
    private static final int CACHED = 64;

    private final int number;
    private final int slot;
    private final ExpressionNode test;
    private final @Nullable Value[] subsets = new Value[CACHED];

    private Selection(int number, int slot, ExpressionNode test) {
      this.number = number;
      this.slot = slot;
      this.test = test;
    }

    private boolean mayWant(Value element) {
      scratch[slot] = element;
      try {
        return test.test(scratch);
      } catch (EvaluationException e) {
        // Keep the element, so that the loop fails too if it reaches it.
        return true;
      }
    }

    /** Returns the hash of the subset without building the subset. */
    long hash(Value set, Value[] frame) {
      return set.hash() == indexedHash || tryIndex(set, frame.length)
          ? selectionHashes[number]
          : set.hash();
    }

    Value of(Value set, Value[] frame) {
      long hash = hash(set, frame);
      if (hash == set.hash()) {
        return set;
      }
      int bucket = (int) hash & (CACHED - 1);
      Value subset = subsets[bucket];
      if (subset == null || subset.hash() != hash) {
        subset = buildSubset(set.items());
        subsets[bucket] = subset;
      }
      return subset;
    }

    private Value buildSubset(Value[] elements) {
      Value[] kept = new Value[elements.length];
      int size = 0;
      for (Value element : elements) {
        if (Arrays.binarySearch(wantedBy(element), number) >= 0) {
          kept[size++] = element;
        }
      }
      return Sets.ofSorted(kept, size);
    }
  }
}
