package dev.lockstep.evaluator.internal.search;

import dev.lockstep.evaluator.internal.code.CompiledRelation;
import dev.lockstep.evaluator.internal.code.Evaluator;
import dev.lockstep.evaluator.internal.search.ReplayPosition.Phase;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Computes the successors, fingerprints and violations of individual states, using the same code
 * and optimizations as {@link ModelSearch}. Its methods throw {@link EvaluationException} if an
 * evaluation fails. This class is not thread-safe.
 *
 * <p>The methods have no side effects. Constraints and properties that a replay cannot evaluate are
 * taken to hold (see {@link SearchModel#repeatable}).
 */
public final class StateExplorer {

  private static final long MEMORY_BYTES = 2 << 20;

  private final SearchModel model;
  private final CompiledModel compiled;
  private final StateBatch batch;

  /** Creates an explorer. This creates terms, which only one thread at a time may do. */
  public StateExplorer(SearchModel model) {
    this.model = model;
    this.compiled = new CompiledModel(SplitModel.of(model.repeatable()), MEMORY_BYTES);
    this.batch = compiled.batch;
  }

  public long fingerprint(Value[] state) {
    return at(state, () -> compiled.fingerprint(state));
  }

  /** Evaluates formulas as in the expansion of a state, or of the initial predicate for null. */
  private <T> T at(Value @Nullable [] state, Supplier<T> work) {
    return at(state, ReplayPosition.UNKNOWN_LEVEL, work);
  }

  private <T> T at(Value @Nullable [] state, int level, Supplier<T> work) {
    ReplayPosition position =
        new ReplayPosition(model.terms().journal(), state, level, Phase.GENERATION);
    compiled.position = position;
    return position.during(work);
  }

  /** Returns the index of the first invariant that a state violates, or -1. */
  public int violatedInvariant(Value[] state) {
    return at(state, () -> compiled.invariants.firstViolated(state, 0, StateBatch.ALL_CHANGED));
  }

  /** Returns whether a state satisfies the state constraints. */
  public boolean satisfiesConstraints(Value[] state) {
    return at(
            state, () -> compiled.stateConstraints.firstViolated(state, 0, StateBatch.ALL_CHANGED))
        == CompiledPredicates.NONE;
  }

  /**
   * Returns at most {@code limit} initial states, in the order of their generation and including
   * duplicates.
   */
  public List<Successor> initialStates(int limit) {
    return at(null, () -> generateInitialStates(limit));
  }

  private List<Successor> generateInitialStates(int limit) {
    List<Successor> states = new ArrayList<>();
    new StateEnumeration() {
      @Override
      boolean visit(Value[] values, int offset, long ordinal) {
        if (ordinal < limit) {
          classifyInitial(values, offset);
          states.add(describe(0, compiled.firstViolated(compiled.impliedInits, 0)));
        }
        return states.size() < limit;
      }
    }.run(init());
    return states;
  }

  /**
   * Returns all successors of a state. The given state must satisfy the invariants and the state
   * constraints.
   */
  public List<Successor> successors(Value[] state) {
    return successors(state, ReplayPosition.UNKNOWN_LEVEL);
  }

  /** Returns the {@link #successors(Value[]) successors} of a state at the given level. */
  public List<Successor> successors(Value[] state, int level) {
    return at(state, level, () -> generateSuccessors(state));
  }

  private List<Successor> generateSuccessors(Value[] state) {
    compiled.generate(state, 0, compiled.fingerprint(state));
    List<Successor> successors = new ArrayList<>();
    for (int i = 0; i < batch.size(); i++) {
      classifySuccessor(state, i);
      compiled.evaluator.setState(state, 0);
      successors.add(describe(i, compiled.violatedImpliedAction(i)));
    }
    return successors;
  }

  /**
   * Returns the run whose states have the given fingerprints. It begins with an initial state, and
   * each further state is found by {@link #successor}.
   *
   * @throws IllegalStateException if there is no such run
   */
  public List<Value[]> run(long[] fingerprints) {
    return at(null, () -> findRun(fingerprints));
  }

  private List<Value[]> findRun(long[] fingerprints) {
    List<Value[]> run = new ArrayList<>();
    new StateEnumeration() {
      @Override
      boolean visit(Value[] values, int offset, long ordinal) {
        classifyInitial(values, offset);
        if (batch.fingerprint(0) == fingerprints[0]) {
          run.add(batch.copyOf(0));
        }
        return run.isEmpty();
      }
    }.run(init());
    if (run.isEmpty()) {
      throw new IllegalStateException("no initial state has the fingerprint " + fingerprints[0]);
    }
    for (int i = 1; i < fingerprints.length; i++) {
      run.add(successor(run.getLast(), fingerprints[i]));
    }
    return run;
  }

  /**
   * Returns the first successor within the constraints that has the given fingerprint. If there is
   * none, returns the state itself, provided that it has the fingerprint.
   *
   * @throws IllegalStateException if neither a successor nor the state has the fingerprint, which
   *     can happen with an unsound view
   */
  public Value[] successor(Value[] state, long fingerprint) {
    return at(state, () -> findSuccessor(state, fingerprint));
  }

  private Value[] findSuccessor(Value[] state, long fingerprint) {
    long own = compiled.fingerprint(state);
    compiled.generate(state, 0, own);
    for (int i = 0; i < batch.size(); i++) {
      classifySuccessor(state, i);
      if (batch.fingerprint(i) == fingerprint) {
        return batch.copyOf(i);
      }
    }
    if (own != fingerprint) {
      throw new IllegalStateException("no successor has the fingerprint " + fingerprint);
    }
    return state;
  }

  /**
   * Compiles the initial predicate for a separate evaluator, because the main evaluator checks the
   * states while they are being generated.
   */
  private CompiledRelation init() {
    return new Evaluator(model.terms(), MEMORY_BYTES).relation(model.init());
  }

  private void classifyInitial(Value[] values, int offset) {
    batch.begin(null, 0, 0);
    batch.accept(values, offset);
    compiled.applyStateConstraints(0);
    compiled.reduce(0);
  }

  private void classifySuccessor(Value[] state, int index) {
    compiled.applyStateConstraints(index);
    compiled.evaluator.setState(state, 0);
    compiled.applyActionConstraints(index);
    compiled.reduce(index);
  }

  private Successor describe(int index, int violatedProperty) {
    long fingerprint = batch.fingerprint(index);
    return new Successor(
        batch.copyOf(index),
        fingerprint != StateBatch.OUTSIDE_MODEL,
        fingerprint,
        compiled.firstViolated(compiled.invariants, index),
        violatedProperty);
  }
}
