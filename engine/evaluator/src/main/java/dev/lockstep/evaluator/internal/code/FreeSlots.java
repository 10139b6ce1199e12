package dev.lockstep.evaluator.internal.code;

import dev.lockstep.evaluator.internal.term.Op;
import dev.lockstep.evaluator.internal.term.RecursiveDefinition;
import dev.lockstep.evaluator.internal.term.Term;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * Computes and caches the free slots of terms. A slot holds the value of a variable or a bound
 * name. The free slots of a term are those on which the term's value depends.
 */
public final class FreeSlots {

  private static final int[] NONE = {};

  private final List<RecursiveDefinition> unsolved = new ArrayList<>();
  private IdentityHashMap<Term, int[]> slotsByTerm = new IdentityHashMap<>();
  private final Map<RecursiveDefinition, int[]> slotsByRecursion = new HashMap<>();

  private final Map<Integer, Term> slotTerms = new HashMap<>();

  /**
   * Returns the term that reads a slot. The slot must already have been found free in some term.
   */
  Term termOf(int slot) {
    return Objects.requireNonNull(slotTerms.get(slot));
  }

  /** Returns the slots that a term binds in its last operand. */
  static int[] boundBy(Term term) {
    return switch (term.op().boundSlots()) {
      case 0 -> term.op() == Op.ENABLED ? (int[]) term.detail() : NONE;
      case 1 -> new int[] {term.slot()};
      default -> new int[] {term.slot(), term.slot() + 1};
    };
  }

  /** Returns the free slots of a term in ascending order. The caller must not modify the array. */
  public int[] of(Term term) {
    int[] free = slotsByTerm.get(term);
    if (free == null) {
      free = compute(term);
      slotsByTerm.put(term, free);
    }
    return free;
  }

  private int[] compute(Term term) {
    Op op = term.op();
    if (op == Op.SLOT || op == Op.PRIMED) {
      slotTerms.put(term.slot(), term);
      return new int[] {term.slot()};
    }
    int[] free = op.isCall() ? of((RecursiveDefinition) term.detail()) : NONE;
    Term[] operands = term.operands();
    for (int i = 0; i < operands.length; i++) {
      int[] own = of(operands[i]);
      if (i == 0 && op.isComposition()) {
        // The primed variables of the first action belong to the intermediate state.
        int variables = CompositionStep.variables(term);
        own = without(own, IntStream.range(variables, 2 * variables).toArray());
      }
      free = union(free, i == operands.length - 1 ? without(own, boundBy(term)) : own);
    }
    return free;
  }

  /** Returns the slots that a recursive definition reads, excluding its parameters. */
  int[] of(RecursiveDefinition recursion) {
    if (!slotsByRecursion.containsKey(recursion)) {
      slotsByRecursion.put(recursion, NONE);
      unsolved.add(recursion);
      if (unsolved.size() == 1) {
        solve();
      }
    }
    return Objects.requireNonNull(slotsByRecursion.get(recursion));
  }

  /**
   * Computes the free slots of a recursive definition, and of all definitions that it calls, as a
   * least fixed point. The iteration starts from empty sets.
   */
  private void solve() {
    IdentityHashMap<Term, int[]> certain = slotsByTerm;
    try {
      for (boolean hasGrown = true; hasGrown; ) {
        hasGrown = false;
        slotsByTerm = new IdentityHashMap<>();
        for (int i = 0; i < unsolved.size(); i++) {
          RecursiveDefinition recursion = unsolved.get(i);
          int[] free = without(of(recursion.body()), recursion.parameters());
          hasGrown |= !Arrays.equals(free, slotsByRecursion.put(recursion, free));
        }
      }
      unsolved.clear();
    } finally {
      // Discard partial results if the iteration ended with a stack overflow.
      unsolved.forEach(slotsByRecursion::remove);
      unsolved.clear();
      slotsByTerm = certain;
    }
  }

  static int[] without(int[] slots, int... removed) {
    int[] rest = slots;
    for (int slot : removed) {
      int index = Arrays.binarySearch(rest, slot);
      if (index >= 0) {
        int[] fewer = Arrays.copyOf(rest, rest.length - 1);
        System.arraycopy(rest, index + 1, fewer, index, fewer.length - index);
        rest = fewer;
      }
    }
    return rest;
  }

  static int[] union(int[] left, int[] right) {
    if (left.length == 0 || right.length == 0) {
      return left.length == 0 ? right : left;
    }
    int[] both = new int[left.length + right.length];
    int size = 0;
    for (int i = 0, j = 0; i < left.length || j < right.length; ) {
      int nextLeft = i < left.length ? left[i] : Integer.MAX_VALUE;
      int nextRight = j < right.length ? right[j] : Integer.MAX_VALUE;
      both[size++] = Math.min(nextLeft, nextRight);
      i += nextLeft <= nextRight ? 1 : 0;
      j += nextRight <= nextLeft ? 1 : 0;
    }
    return size == left.length ? left : Arrays.copyOf(both, size);
  }
}
