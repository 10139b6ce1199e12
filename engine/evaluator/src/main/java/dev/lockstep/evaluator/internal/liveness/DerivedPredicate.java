package dev.lockstep.evaluator.internal.liveness;

import dev.lockstep.evaluator.internal.liveness.Propositions.FairAction;
import dev.lockstep.evaluator.internal.search.SearchModel;
import dev.lockstep.evaluator.internal.term.Op;
import dev.lockstep.evaluator.internal.term.Purity;
import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.value.Value;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A proposition {@code <<A>>_v} or {@code ENABLED <<A>>_v} whose value follows from the successors
 * of a state, because {@code A} consists of disjuncts of the next-state relation and {@code v}
 * consists of variables.
 *
 * @param subscript a bit for each variable in {@code v}
 * @param disjuncts the indices of the disjuncts of the next-state relation that make up {@code A}
 */
record DerivedPredicate(int number, boolean isEnabled, long subscript, BitSet disjuncts) {

  /** Returns the propositions of a model that can be derived. */
  static List<DerivedPredicate> of(SearchModel model, Propositions propositions) {
    List<DerivedPredicate> derived = new ArrayList<>();
    if (model.terms().purity() != Purity.PURE || model.variables() > Long.SIZE) {
      return derived;
    }
    Term[] next = disjuncts(model.next());
    Map<Term, BitSet> positions = new HashMap<>();
    for (int i = 0; i < next.length; i++) {
      if (new Assignments(model.variables()).add(next[i])) {
        positions.putIfAbsent(next[i], new BitSet());
        positions.get(next[i]).set(i);
      }
    }
    for (FairAction action : propositions.fairActions.values()) {
      long subscript = variables(action.unchanged(), model.variables());
      BitSet disjuncts = positions(action.relation(), positions);
      if (subscript != 0 && !disjuncts.isEmpty()) {
        derived.add(
            new DerivedPredicate(action.number(), action.isEnabled(), subscript, disjuncts));
      }
    }
    return derived;
  }

  private static Term[] disjuncts(Term action) {
    return action.op() == Op.ACTION_OR ? action.operands() : new Term[] {action};
  }

  /** Returns the positions of an action's disjuncts, or the empty set if one of them has none. */
  private static BitSet positions(Term action, Map<Term, BitSet> known) {
    BitSet all = new BitSet();
    for (Term disjunct : disjuncts(action)) {
      BitSet own = known.get(disjunct);
      if (own == null) {
        return new BitSet();
      }
      all.or(own);
    }
    return all;
  }

  /** Returns the variables in {@code v = v'}, or 0 if {@code v} contains anything else. */
  private static long variables(Term unchanged, int count) {
    if (unchanged.op() != Op.EQUAL && unchanged.op() != Op.PAIRS_EQUAL) {
      return 0;
    }
    long bits = 0;
    for (int i = 0; i < unchanged.operands().length; i += 2) {
      Term current = unchanged.operand(i);
      Term next = unchanged.operand(i + 1);
      if (current.op() != Op.SLOT
          || current.slot() >= count
          || next.op() != Op.PRIMED
          || next.slot() != current.slot() + count) {
        return 0;
      }
      bits |= 1L << current.slot();
    }
    return bits;
  }

  /**
   * Verifies that each new value that an action assigns appears in a successor. TLC compares the
   * target of a step with all these values, and fails if it cannot. A value that the action
   * discards would hide such an error.
   */
  private static final class Assignments {
    private final BitSet assigned = new BitSet();
    private final int variables;
    private boolean hasNewValue;

    Assignments(int variables) {
      this.variables = variables;
    }

    /**
     * Returns whether a condition may follow. Once all variables have values, the search evaluates
     * fewer disjuncts of a condition than {@code ENABLED} does, and could miss an error.
     */
    private boolean allowsCondition() {
      return !hasNewValue && assigned.cardinality() < variables;
    }

    /** Adds the next conjunct of the action, and returns false if it may discard a value. */
    boolean add(Term action) {
      Term[] parts = action.operands();
      return switch (action.op()) {
        case ASSIGN, KEEP -> assign(action);
        case ACTION_AND -> addConjuncts(parts);
        case ACTION_OR -> addAlternatives(parts);
        case ACTION_IF -> addAlternatives(parts[1], parts[2]);
        case ACTION_EXISTS -> allowsCondition() && add(action.body());
        default -> !action.assigns() && (allowsCondition() || action.constant() == Value.TRUE);
      };
    }

    private boolean assign(Term assignment) {
      int slot = assignment.operand(0).slot();
      boolean isFirst = !assigned.get(slot);
      assigned.set(slot);
      hasNewValue |= assignment.op() == Op.ASSIGN;
      return isFirst;
    }

    private boolean addConjuncts(Term[] conjuncts) {
      for (Term conjunct : conjuncts) {
        if (!add(conjunct)) {
          return false;
        }
      }
      return true;
    }

    private boolean addAlternatives(Term... alternatives) {
      Assignments before = copy();
      for (Term alternative : alternatives) {
        Assignments branch = before.copy();
        if (!branch.add(alternative)) {
          return false;
        }
        assigned.or(branch.assigned);
        hasNewValue |= branch.hasNewValue;
      }
      return true;
    }

    private Assignments copy() {
      Assignments copy = new Assignments(variables);
      copy.assigned.or(assigned);
      copy.hasNewValue = hasNewValue;
      return copy;
    }
  }
}
