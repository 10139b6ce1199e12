package dev.lockstep.evaluator.internal.search;

import dev.lockstep.evaluator.internal.code.CompiledFormula;
import dev.lockstep.evaluator.internal.code.CompiledRelation;
import dev.lockstep.evaluator.internal.code.Evaluator;
import dev.lockstep.evaluator.internal.code.StateSink;
import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.value.Value;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The formulas of a model, compiled for one thread, together with the {@link StateBatch} of states
 * to which they are applied.
 */
final class CompiledModel {

  final Evaluator evaluator;

  /**
   * The evaluator of the next-state relation. It is {@link #evaluator} unless {@link
   * #isSequential}.
   */
  final Evaluator generator;

  /** Whether each state must be processed completely before the next one is generated. */
  final boolean isSequential;

  final StateBatch batch;
  final CompiledRelation next;
  final CompiledPredicates invariants;
  final CompiledPredicates impliedInits;
  final CompiledPredicates stateConstraints;

  private final int variables;
  private final CompiledFormula[] actionConstraints;
  private final CompiledFormula[] impliedActions;
  private final boolean hasPureImpliedActions;
  private final @Nullable ReducedFingerprinter reduction;
  private long baseFingerprint;

  /** The position that is told which state of the batch is being checked. */
  SearchPosition position;

  CompiledModel(SplitModel split, long memoryBytes) {
    SearchModel model = split.model();
    long symmetryBytes = model.permutations().isEmpty() ? 0 : memoryBytes / 3;
    variables = model.variables();
    isSequential = model.terms().purity().hasEffects();
    long formulaBytes = (memoryBytes - symmetryBytes) / (isSequential ? 2 : 1);
    evaluator = new Evaluator(model.terms(), formulaBytes);
    batch = new StateBatch(variables);
    position = new ReplayPosition(model.terms().journal(), null, 0, ReplayPosition.Phase.STEP);
    // With side effects, each successor is checked while the next-state relation is suspended.
    generator = isSequential ? new Evaluator(model.terms(), formulaBytes) : evaluator;
    next = generator.relation(model.next());
    batch.trackDisjuncts(next);
    invariants = new CompiledPredicates(split.invariants(), evaluator);
    impliedInits = new CompiledPredicates(split.impliedInits(), evaluator);
    stateConstraints = new CompiledPredicates(split.stateConstraints(), evaluator);
    actionConstraints = compile(model.actionConstraints(), evaluator);
    impliedActions = compile(model.impliedActions(), evaluator);
    boolean arePure = true;
    for (Term action : model.impliedActions()) {
      arePure &= !action.isImpure();
    }
    hasPureImpliedActions = arePure;
    reduction =
        model.view() == null && model.permutations().isEmpty()
            ? null
            : new ReducedFingerprinter(model, evaluator, symmetryBytes);
  }

  private static CompiledFormula[] compile(List<Term> terms, Evaluator evaluator) {
    CompiledFormula[] formulas = new CompiledFormula[terms.size()];
    for (int i = 0; i < formulas.length; i++) {
      formulas[i] = evaluator.formula(terms.get(i));
    }
    return formulas;
  }

  /** Returns whether a view or a symmetry can give different states the same fingerprint. */
  boolean isReduced() {
    return reduction != null;
  }

  /** Returns whether a state that equals the base state can have another fingerprint. */
  boolean hasImpureView() {
    return reduction != null && reduction.isImpure();
  }

  boolean hasActionConstraints() {
    return actionConstraints.length > 0;
  }

  boolean hasImpliedActions() {
    return impliedActions.length > 0;
  }

  long fingerprint(Value[] state) {
    long hash = StateBatch.hash(state, 0, variables);
    return reduction == null ? hash : reduction.fingerprint(state, 0, hash);
  }

  /** Clears the batch, and sets its base state. */
  void begin(Value[] values, int offset, long fingerprint) {
    baseFingerprint = fingerprint;
    batch.begin(
        values, offset, isReduced() ? StateBatch.hash(values, offset, variables) : fingerprint);
  }

  /** Fills the batch with the successors of a state. */
  void generate(Value[] values, int offset, long fingerprint) {
    generate(values, offset, fingerprint, batch);
  }

  /** Clears the batch, and passes the successors of a state to {@code sink}. */
  void generate(Value[] values, int offset, long fingerprint, StateSink sink) {
    begin(values, offset, fingerprint);
    generator.setState(values, offset);
    next.forEach(sink);
  }

  /**
   * Returns the index of the first predicate that a state of the batch violates, or {@link
   * CompiledPredicates#NONE}. The base state must satisfy all the predicates.
   */
  int firstViolated(CompiledPredicates predicates, int index) {
    position.successor = index;
    try {
      return predicates.firstViolated(batch, index);
    } finally {
      position.successor = SearchPosition.NO_SUCCESSOR;
    }
  }

  /**
   * Returns the first violated predicate whose index is at least {@code from}. The base state need
   * not satisfy the predicates.
   */
  int firstViolatedFrom(CompiledPredicates predicates, int index, int from) {
    position.successor = index;
    try {
      return predicates.firstViolatedFrom(batch.values(), batch.offset(index), from);
    } finally {
      position.successor = SearchPosition.NO_SUCCESSOR;
    }
  }

  void applyStateConstraints(int index) {
    if (firstViolated(stateConstraints, index) != CompiledPredicates.NONE) {
      batch.setFingerprint(index, StateBatch.OUTSIDE_MODEL);
    }
  }

  /**
   * Marks a state as outside the model if the step to it violates an action constraint. The
   * evaluator's current state must be the base state.
   */
  void applyActionConstraints(int index) {
    if (batch.fingerprint(index) != StateBatch.OUTSIDE_MODEL
        && firstViolatedByStep(actionConstraints, index) != CompiledPredicates.NONE) {
      batch.setFingerprint(index, StateBatch.OUTSIDE_MODEL);
    }
  }

  /**
   * Replaces the hash of a state with its fingerprint under the view and the symmetry, unless the
   * state is outside the model.
   */
  void reduce(int index) {
    long hash = batch.fingerprint(index);
    if (reduction != null && hash != StateBatch.OUTSIDE_MODEL) {
      position.successor = index;
      batch.setFingerprint(
          index,
          batch.changes(index) == 0 && !reduction.isImpure()
              ? baseFingerprint
              : reduction.fingerprint(batch.values(), batch.offset(index), hash));
      position.successor = SearchPosition.NO_SUCCESSOR;
    }
  }

  /**
   * Returns the index of the first implied action that the step to a state violates, or {@link
   * CompiledPredicates#NONE}. The evaluator's current state must be the base state.
   */
  int violatedImpliedAction(int index) {
    return firstViolatedByStep(impliedActions, index);
  }

  /**
   * Returns whether the implied actions have the same values for the step to a state as for the
   * step to an earlier state of the batch.
   */
  boolean repeatsStep(int index) {
    return hasPureImpliedActions && batch.isDuplicate(index);
  }

  private int firstViolatedByStep(CompiledFormula[] actions, int index) {
    evaluator.setNext(batch.values(), batch.offset(index));
    for (int i = 0; i < actions.length; i++) {
      if (!actions[i].holds()) {
        return i;
      }
    }
    return CompiledPredicates.NONE;
  }
}
