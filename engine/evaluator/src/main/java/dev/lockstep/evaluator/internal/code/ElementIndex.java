package dev.lockstep.evaluator.internal.code;

import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.evaluator.internal.value.ValueOrder;
import java.util.ArrayList;
import java.util.List;

/**
 * A hash table of values that can all be compared with each other, with a mark on the elements of
 * one set. A value in the table can be tested for membership in that set without any comparison.
 */
final class ElementIndex {
  /** The maximum number of values. Adding a value compares it with all others. */
  private static final int MAX_VALUES = 512;

  private final List<Value> values = new ArrayList<>();

  /** Pairs of the hash of a value, and the hash of the last marked set that contained the value. */
  private long[] entries = new long[32];

  private long markedSet;
  private boolean isUnusable;

  /** Returns whether there were too many values, or values of different kinds. */
  boolean isUnusable() {
    return isUnusable;
  }

  /** Returns whether the elements of this set are marked. */
  boolean covers(Value set) {
    return set.hash() == markedSet;
  }

  /** Marks the elements of a set, and returns whether that was possible. */
  boolean cover(Value set) {
    markedSet = 0;
    for (Value element : set.elements()) {
      int entry = find(element.hash());
      if (entry < 0 && (entry = add(element)) < 0) {
        return false;
      }
      entries[entry + 1] = set.hash();
    }
    markedSet = set.hash();
    return true;
  }

  /**
   * Returns the entry of the value with the given hash. If there is none, returns the bitwise
   * complement of the free entry where it belongs.
   */
  int find(long hash) {
    int mask = entries.length - 2;
    int entry = (int) hash & mask;
    for (; entries[entry] != hash; entry = (entry + 2) & mask) {
      if (entries[entry] == 0) {
        return ~entry;
      }
    }
    return entry;
  }

  /** Returns whether the value of an entry is an element of the marked set. */
  boolean isElement(int entry) {
    return entries[entry + 1] == markedSet;
  }

  /** Adds a value that has no entry, and returns its entry, or -1 if it cannot be added. */
  int add(Value value) {
    // The rules for atoms depend on the whole set, and an atom is cheap to look up anyway.
    isUnusable |= value.isAtom() || values.size() == MAX_VALUES || !isComparable(value);
    if (isUnusable) {
      return -1;
    }
    values.add(value);
    if (8 * values.size() > entries.length) {
      long[] old = entries;
      entries = new long[2 * old.length];
      for (int i = 0; i < old.length; i += 2) {
        if (old[i] != 0) {
          System.arraycopy(old, i, entries, ~find(old[i]), 2);
        }
      }
    }
    int entry = ~find(value.hash());
    entries[entry] = value.hash();
    return entry;
  }

  private boolean isComparable(Value value) {
    try {
      for (Value other : values) {
        ValueOrder.compare(other, value);
      }
      return true;
    } catch (EvaluationException e) {
      return false;
    }
  }
}
