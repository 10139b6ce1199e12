package dev.lockstep.evaluator.internal.liveness;

import dev.lockstep.evaluator.internal.search.Successors;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.evaluator.internal.value.ValueShape;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * Computes the {@link DerivedPredicate}s of a state and its steps, without evaluating anything.
 *
 * <p>A step is a step of an action if a disjunct of that action has generated its target. To find
 * that out, TLC compares values of each variable, which fails if one is a number and another a
 * string, for example. The predicates are therefore derived only while the values of each variable
 * fit one {@link ValueShape}. This class is not thread-safe.
 */
final class DerivedLabels {

  private static final DerivedPredicate[] NONE = {};

  private final BitSet numbers = new BitSet();
  private final int words;
  private final ValueShape[] shapes;

  /** The last source state, whose values the shapes contain. */
  private final Value[] lastSource;

  private DerivedPredicate[][] ofDisjunct = {};

  /** For each successor, the index of the first one that is the same state. */
  private int[] firsts = {};

  /** The step predicates that hold for each of the first successors. */
  private long[] labels = {};

  /** An open-addressing table of the first successors. An entry is the index plus one, or 0. */
  private int[] table = {};

  DerivedLabels(List<DerivedPredicate> predicates, int variables, int words) {
    this.words = words;
    this.shapes = new ValueShape[variables];
    this.lastSource = new Value[variables];
    for (int i = 0; i < variables; i++) {
      shapes[i] = new ValueShape();
    }
    for (DerivedPredicate predicate : predicates) {
      numbers.set(predicate.number());
      BitSet disjuncts = predicate.disjuncts();
      for (int i = disjuncts.nextSetBit(0); i >= 0; i = disjuncts.nextSetBit(i + 1)) {
        register(predicate, i);
      }
    }
  }

  private void register(DerivedPredicate predicate, int disjunct) {
    int known = ofDisjunct.length;
    if (disjunct >= known) {
      ofDisjunct = Arrays.copyOf(ofDisjunct, disjunct + 1);
      Arrays.fill(ofDisjunct, known, disjunct + 1, NONE);
    }
    DerivedPredicate[] more = Arrays.copyOf(ofDisjunct[disjunct], ofDisjunct[disjunct].length + 1);
    more[more.length - 1] = predicate;
    ofDisjunct[disjunct] = more;
  }

  boolean derives(int proposition) {
    return numbers.get(proposition);
  }

  /**
   * Adds a state and its successors to the shapes. If the result is false, this instance must no
   * longer be used.
   */
  @SuppressWarnings("ReferenceEquality") // Skipping a redundant write avoids a card mark.
  boolean areComparable(Value[] values, int offset, Successors successors) {
    for (int i = 0; i < shapes.length; i++) {
      if (values[offset + i] != lastSource[i]) {
        if (!shapes[i].add(values[offset + i], lastSource[i])) {
          return false;
        }
        lastSource[i] = values[offset + i];
      }
    }
    for (int index = 0; index < successors.generated(); index++) {
      for (long changes = successors.changes(index); changes != 0; changes &= changes - 1) {
        int i = Long.numberOfTrailingZeros(changes);
        if (!shapes[i].add(successors.values()[successors.offset(index) + i], lastSource[i])) {
          return false;
        }
      }
    }
    return true;
  }

  /** Labels the steps of a state, and adds the enabled actions to {@code stateLabel}. */
  void derive(Successors successors, long[] stateLabel) {
    int count = successors.generated();
    int size = 4 * Integer.highestOneBit(count | 1);
    if (size > table.length) {
      table = new int[size];
      firsts = new int[size / 2];
      labels = new long[Math.multiplyExact(size / 2, words)];
    }
    Arrays.fill(table, 0, size, 0);
    Arrays.fill(labels, 0, count * words, 0);
    // A successor that a constraint excludes is no edge of the graph, but it enables its action.
    for (int index = 0; index < count; index++) {
      firsts[index] = first(successors, index, size - 1);
      int disjunct = successors.disjunct(index);
      if (disjunct < ofDisjunct.length) {
        mark(ofDisjunct[disjunct], successors.changes(index), firsts[index] * words, stateLabel);
      }
    }
  }

  private int first(Successors successors, int index, int mask) {
    long hash = successors.hash(index);
    int slot = (int) hash & mask;
    for (; table[slot] != 0; slot = (slot + 1) & mask) {
      if (successors.hash(table[slot] - 1) == hash) {
        return table[slot] - 1;
      }
    }
    table[slot] = index + 1;
    return index;
  }

  private void mark(DerivedPredicate[] predicates, long changes, int start, long[] stateLabel) {
    for (DerivedPredicate predicate : predicates) {
      if ((changes & predicate.subscript()) != 0) {
        int number = predicate.number();
        if (predicate.isEnabled()) {
          stateLabel[number / Long.SIZE] |= 1L << number;
        } else {
          labels[start + number / Long.SIZE] |= 1L << number;
        }
      }
    }
  }

  /** Returns a word of the step predicates that hold for a successor, ignoring their conditions. */
  long word(int successor, int word) {
    return labels[firsts[successor] * words + word];
  }
}
