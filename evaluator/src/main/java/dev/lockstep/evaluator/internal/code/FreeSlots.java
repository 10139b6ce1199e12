package dev.lockstep.evaluator.internal.code;

import dev.lockstep.evaluator.internal.term.Op;
import dev.lockstep.evaluator.internal.term.Recursion;
import dev.lockstep.evaluator.internal.term.Term;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;

/** The slots on which the value of a term depends. */
public final class FreeSlots {

  private static final int[] NONE = {};

  private final IdentityHashMap<Term, int[]> ofTerms = new IdentityHashMap<>();
  private final Map<Recursion, int[]> ofRecursions = new HashMap<>();

  private final Map<Integer, Term> slotTerms = new HashMap<>();

  /** Returns the term of a slot that was found to be free in some term. */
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

  /** Returns the slots in ascending order. The array must not be changed. */
  public int[] of(Term term) {
    int[] free = ofTerms.get(term);
    if (free == null) {
      free = compute(term);
      ofTerms.put(term, free);
    }
    return free;
  }

  private int[] compute(Term term) {
    Op op = term.op();
    if (op == Op.SLOT || op == Op.PRIMED) {
      slotTerms.put(term.slot(), term);
      return new int[] {term.slot()};
    }
    int[] free = op.isCall() ? of((Recursion) term.detail()) : NONE;
    Term[] operands = term.operands();
    for (int i = 0; i < operands.length; i++) {
      int[] own = of(operands[i]);
      free = union(free, i == operands.length - 1 ? without(own, boundBy(term)) : own);
    }
    return free;
  }

  /** Returns what a recursion reads beside its parameters. */
  int[] of(Recursion recursion) {
    int[] free = ofRecursions.get(recursion);
    if (free == null) {
      // Its calls of itself add nothing. What is found on that assumption is right only for it.
      FreeSlots inside = new FreeSlots();
      inside.ofRecursions.putAll(ofRecursions);
      inside.ofRecursions.put(recursion, NONE);
      free = without(inside.of(recursion.body()), recursion.parameters());
      ofRecursions.put(recursion, free);
      slotTerms.putAll(inside.slotTerms);
    }
    return free;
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
      int one = i < left.length ? left[i] : Integer.MAX_VALUE;
      int two = j < right.length ? right[j] : Integer.MAX_VALUE;
      both[size++] = Math.min(one, two);
      i += one <= two ? 1 : 0;
      j += two <= one ? 1 : 0;
    }
    return size == left.length ? left : Arrays.copyOf(both, size);
  }
}
