package dev.lockstep.evaluator.internal.search;

import dev.lockstep.evaluator.internal.term.Purity;
import dev.lockstep.evaluator.internal.term.TermFactory;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Value;
import java.util.function.Supplier;

/**
 * Expands and checks states for a search whose queue and set of fingerprints are kept elsewhere.
 * The fingerprints are those of {@link ModelSearch}. The methods only tell whether a property is
 * violated, and throw {@link EvaluationException} if an evaluation fails. They print nothing. This
 * class is not thread-safe.
 */
public final class StateExpander {

  private final CompiledModel compiled;
  private final StateBatch batch;
  private final int variables;
  private final boolean checksDeadlock;

  /** The position at which the operators that print have no effect. */
  private final ReplayPosition silent;

  private final boolean isPure;
  private int generated;

  private StateExpander(SplitModel split, long memoryBytes) {
    this.compiled = new CompiledModel(split, memoryBytes);
    this.batch = compiled.batch;
    this.variables = split.model().variables();
    this.checksDeadlock = split.model().checksDeadlock();
    TermFactory terms = split.model().terms();
    this.isPure = terms.purity() == Purity.PURE;
    this.silent =
        new ReplayPosition(
            terms.journal(), new Value[0], ReplayPosition.UNKNOWN_LEVEL, ReplayPosition.Phase.STEP);
  }

  /**
   * Returns a thread-safe factory of expanders.
   *
   * @param memoryBytes the approximate memory for the caches of each expander
   * @throws EvaluationException if a formula can read more than the state
   */
  public static Supplier<StateExpander> factory(SearchModel model, long memoryBytes) {
    if (model.terms().purity() == Purity.READS) {
      throw EvaluationException.unsupported("a formula that reads more than the state");
    }
    SplitModel split = SplitModel.of(model);
    return () -> new StateExpander(split, memoryBytes);
  }

  public long fingerprint(Value[] state) {
    return compiled.fingerprint(state);
  }

  /**
   * Computes the {@link #successors} of a state that satisfies the invariants and the constraints.
   * Returns false if the state is a deadlock, if a step violates an action property, or if a
   * successor outside the constraints violates an invariant.
   */
  public boolean expand(Value[] state) {
    return isPure ? checkSteps(state) : silent.during(() -> checkSteps(state));
  }

  private boolean checkSteps(Value[] state) {
    // Under a view or a symmetry, only a stuttering step gets this number as its fingerprint.
    compiled.generate(state, 0, StateBatch.hash(state, 0, variables));
    generated = batch.size();
    for (int i = 0; i < generated; i++) {
      if (!checkStep(state, i)) {
        return false;
      }
    }
    batch.retainInModel();
    return generated > 0 || !checksDeadlock;
  }

  private boolean checkStep(Value[] state, int index) {
    compiled.applyStateConstraints(index);
    if (compiled.hasActionConstraints() || compiled.hasImpliedActions()) {
      compiled.evaluator.setState(state, 0);
      compiled.applyActionConstraints(index);
      if (compiled.violatedImpliedAction(index) != CompiledPredicates.NONE) {
        return false;
      }
    }
    if (batch.fingerprint(index) == StateBatch.OUTSIDE_MODEL) {
      return compiled.firstViolated(compiled.invariants, index) == CompiledPredicates.NONE;
    }
    if (batch.changes(index) == 0) {
      batch.setFingerprint(index, StateBatch.OUTSIDE_MODEL);
    } else {
      compiled.reduce(index);
    }
    return true;
  }

  /** Returns the number of all steps from the last expanded state. */
  public int generated() {
    return generated;
  }

  /**
   * Returns the successors of the last expanded state that differ from it and satisfy the
   * constraints. The result is valid until the next expansion.
   */
  public Successors successors() {
    return batch;
  }

  /** Returns a copy of one of the {@link #successors}. */
  public Value[] successor(int index) {
    return batch.copyOf(index);
  }

  /** Returns a mask of the variables that the step to one of the {@link #successors} changes. */
  public long changes(int index) {
    return batch.changes(index);
  }

  /** Returns whether a successor, given with its {@link #changes}, satisfies the invariants. */
  public boolean satisfiesInvariants(Value[] successor, long changes) {
    return isPure
        ? checkInvariants(successor, changes)
        : silent.during(() -> checkInvariants(successor, changes));
  }

  private boolean checkInvariants(Value[] successor, long changes) {
    return compiled.invariants.firstViolated(successor, 0, changes) == CompiledPredicates.NONE;
  }
}
