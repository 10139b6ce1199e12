package dev.lockstep.evaluator.internal.code;

import dev.lockstep.evaluator.internal.term.Op;
import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.value.Functions;
import dev.lockstep.evaluator.internal.value.Value;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Finds the parts in which the evaluator's current state differs from a base state. A part is a
 * variable, or a value that constant keys select from a variable, such as {@code log[s1]}. Sets of
 * parts are bit masks, in which several parts may share a bit.
 */
final class StateChanges {
  /** A bit that belongs to no part. It is in the {@link #mask} only if the caller asks for it. */
  static final long EXTRA = Long.MIN_VALUE;

  static final long ALL_PARTS = ~EXTRA;

  private final FreeSlots freeSlots;
  private final Part[] variables;
  private final Map<Term, Long> readsByTerm = new HashMap<>();
  private int parts;

  private Value @Nullable [] base;
  private int baseOffset;
  private long mask;
  private boolean isComputed;

  StateChanges(int variables, FreeSlots freeSlots) {
    this.freeSlots = freeSlots;
    this.variables = new Part[variables];
  }

  /** Sets the base state. The comparison is made when it is first needed. */
  @SuppressWarnings("ReferenceEquality") // Skipping a redundant write avoids a card mark.
  void compareWith(Value[] values, int offset) {
    if (base != values) {
      base = values;
    }
    baseOffset = offset;
    isComputed = false;
  }

  /** Sets the {@link #mask} without a comparison. */
  void assume(long changed) {
    mask = changed;
    isComputed = true;
  }

  /** Returns the parts that have changed. */
  long mask(Value[] frame) {
    if (!isComputed) {
      Value[] before = Objects.requireNonNull(base);
      long changed = 0;
      for (int i = 0; i < variables.length; i++) {
        if (variables[i] != null && before[baseOffset + i] != frame[i]) {
          changed |= variables[i].changes(before[baseOffset + i], frame[i]);
        }
      }
      assume(changed);
    }
    return mask;
  }

  /** Returns the parts on which the value of a pure term depends. */
  long reads(Term term) {
    Long known = readsByTerm.get(term);
    if (known != null) {
      return known;
    }
    long bits = 0;
    Part part = partOf(term);
    if (part != null) {
      bits = part.bit();
    } else if (term.op().isCall() || term.op().isComposition()) {
      for (int slot : freeSlots.of(term)) {
        bits |= slot < variables.length ? variable(slot).bit() : 0;
      }
    } else {
      for (Term operand : term.operands()) {
        bits |= reads(operand);
      }
    }
    readsByTerm.put(term, bits);
    return bits;
  }

  private @Nullable Part partOf(Term term) {
    if (term.op() == Op.SLOT) {
      return term.slot() < variables.length ? variable(term.slot()) : null;
    }
    Value key = term.op() == Op.APPLY ? term.operand(1).constant() : null;
    Part whole = key == null ? null : partOf(term.operand(0));
    return key == null || whole == null ? null : whole.select(key);
  }

  private Part variable(int slot) {
    if (variables[slot] == null) {
      variables[slot] = new Part(Value.FALSE);
    }
    return variables[slot];
  }

  private final class Part {
    /** The key that selects this part from the enclosing one. It is unused for a variable. */
    private final Value key;

    private Part[] selected = {};

    /** The bit of this part, or 0 if only parts of this part are read. */
    private long bit;

    /** The index at which the key was last found. */
    private int index;

    Part(Value key) {
      this.key = key;
    }

    long bit() {
      if (bit == 0) {
        bit = 1L << (parts++ % (Long.SIZE - 1));
      }
      return bit;
    }

    Part select(Value wanted) {
      for (Part part : selected) {
        if (part.key.is(wanted)) {
          return part;
        }
      }
      selected = Arrays.copyOf(selected, selected.length + 1);
      selected[selected.length - 1] = new Part(wanted);
      return selected[selected.length - 1];
    }

    long changes(Value before, Value after) {
      if (selected.length == 0) {
        return bit;
      } else if (!Functions.haveSameDomain(before, after)) {
        return allBits();
      }
      long changed = bit;
      for (Part part : selected) {
        int at = part.indexIn(after);
        // A key that is outside of both domains fails in both states, or is evaluated in neither.
        if (at >= 0 && !before.items()[at].is(after.items()[at])) {
          changed |= part.changes(before.items()[at], after.items()[at]);
        }
      }
      return changed;
    }

    private int indexIn(Value function) {
      Value keys = function.keys();
      if (keys == null) {
        boolean isIndex = key.kind() == Value.INTEGER && key.asInteger() >= 1;
        return isIndex && key.asInteger() <= function.items().length ? key.asInteger() - 1 : -1;
      }
      Value[] all = keys.items();
      if (index < 0 || index >= all.length || !all[index].is(key)) {
        index = all.length - 1;
        while (index >= 0 && !all[index].is(key)) {
          index--;
        }
      }
      return index;
    }

    private long allBits() {
      long bits = bit;
      for (Part part : selected) {
        bits |= part.allBits();
      }
      return bits;
    }
  }
}
