package dev.lockstep.evaluator.internal.search;

import dev.lockstep.evaluator.internal.code.CompiledConjuncts;
import dev.lockstep.evaluator.internal.code.Evaluator;
import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.value.Value;
import java.util.ArrayList;
import java.util.List;

/**
 * A list of state predicates, compiled conjunct by conjunct. Suppose that a conjunct holds in one
 * state, and that the variables that it reads have the same values in a second state. The conjunct
 * is then not evaluated for the second state, unless it is impure. This class is not thread-safe.
 */
final class CompiledPredicates {

  /** An index that means that no predicate is violated. */
  static final int NONE = -1;

  private record Part(int index, long reads, boolean isImpure) {}

  private final Evaluator evaluator;
  private final Part[] parts;
  private final CompiledConjuncts formulas;
  private long reads;
  private boolean isImpure;

  CompiledPredicates(List<SplitModel.Conjunct> conjuncts, Evaluator evaluator) {
    this.evaluator = evaluator;
    this.parts = new Part[conjuncts.size()];
    List<Term> terms = new ArrayList<>();
    for (int i = 0; i < parts.length; i++) {
      SplitModel.Conjunct conjunct = conjuncts.get(i);
      Term term = conjunct.term();
      parts[i] = new Part(conjunct.index(), conjunct.reads(), term.isImpure());
      terms.add(term);
      isImpure |= term.isImpure();
      reads |= conjunct.reads();
    }
    this.formulas = evaluator.conjuncts(terms);
  }

  /**
   * Returns whether a change to the given variables could violate a predicate, starting from a
   * state that satisfies all predicates.
   */
  boolean dependsOn(long changes) {
    return (reads & changes) != 0 || isImpure;
  }

  /** Returns whether a predicate must be evaluated even for a state in which it has held before. */
  boolean isImpure() {
    return isImpure;
  }

  /**
   * Returns the index of the first violated predicate, or {@link #NONE}. {@code changes} has the
   * same meaning as in {@link #dependsOn}.
   */
  int firstViolated(Value[] values, int offset, long changes) {
    formulas.begin(/* skipsPredicates= */ false);
    return evaluate(values, offset, changes, 0);
  }

  /** Returns the first violated predicate whose index is at least {@code from}. */
  int firstViolatedFrom(Value[] values, int offset, int from) {
    formulas.begin(/* skipsPredicates= */ from > 0);
    return evaluate(values, offset, StateBatch.ALL_CHANGED, from);
  }

  /**
   * Returns the first predicate that a state of a batch violates, or {@link #NONE}. The base state,
   * if there is one, must satisfy all predicates.
   */
  int firstViolated(StateBatch batch, int index) {
    Value[] base = batch.base();
    if (base == null) {
      formulas.begin(/* skipsPredicates= */ false);
    } else {
      formulas.beginAfter(base, batch.baseOffset());
    }
    return evaluate(batch.values(), batch.offset(index), batch.changes(index), 0);
  }

  private int evaluate(Value[] values, int offset, long changes, int from) {
    if (dependsOn(changes)) {
      evaluator.setState(values, offset);
      for (int i = 0; i < parts.length; i++) {
        Part part = parts[i];
        if (part.index() >= from
            && ((part.reads() & changes) != 0 || part.isImpure())
            && !formulas.holds(i)) {
          return part.index();
        }
      }
    }
    return NONE;
  }
}
