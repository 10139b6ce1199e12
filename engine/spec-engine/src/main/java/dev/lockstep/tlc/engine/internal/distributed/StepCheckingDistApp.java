package dev.lockstep.tlc.engine.internal.distributed;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import tlc2.tool.IStateFunctor;
import tlc2.tool.TLCState;
import tlc2.tool.TLCStateInfo;
import tlc2.tool.TLCStateVec;
import tlc2.tool.distributed.DistApp;

/**
 * Presents the model to one of TLC's distributed workers, and checks every step before the worker
 * receives it. TLC's worker drops a step if it has already seen the target state, and only
 * afterwards tests the constraints and properties. Without this class, the worker would therefore
 * miss violations of action properties and refinements. It would also lose a state if it first
 * reached that state by a step that an {@code ACTION_CONSTRAINT} forbids.
 *
 * @param <S> the engine's type of states
 */
final class StepCheckingDistApp<S> extends DistApp {

  private final StepEvaluator<S> steps;
  private final List<WorkerState<S>> inside = new ArrayList<>();
  private long generated;
  private int ordinals;

  StepCheckingDistApp(StepEvaluator<S> steps) {
    this.steps = steps;
  }

  void beginBlock() {
    generated = 0;
    ordinals = 0;
  }

  /** Returns the number of steps in the block, including steps that leave the constraints. */
  long generated() {
    return generated;
  }

  /**
   * Restores the order of successors that TLC's worker has sorted by fingerprint. In the order of
   * generation, neighbours have many parts in common, which helps the codec and the memos.
   */
  List<WorkerState<S>> inOrderOfGeneration(TLCStateVec successors) {
    List<WorkerState<S>> sorted = new ArrayList<>(Collections.nCopies(ordinals, null));
    for (int i = 0; i < successors.size(); i++) {
      WorkerState<S> successor = unwrap(successors.elementAt(i));
      sorted.set(successor.ordinal, successor);
    }
    sorted.removeIf(Objects::isNull);
    return sorted;
  }

  @SuppressWarnings("unchecked") // TLC's worker returns only the states that it was given.
  private WorkerState<S> unwrap(TLCState state) {
    return (WorkerState<S>) state;
  }

  @Override
  public TLCState[] getNextStates(TLCState from) {
    inside.clear();
    generated += steps.expand(unwrap(from).state, inside::add);
    TLCState[] successors = new TLCState[inside.size()];
    for (int i = 0; i < successors.length; i++) {
      inside.get(i).ordinal = ordinals++;
      successors[i] = inside.get(i);
    }
    return successors;
  }

  /** Checks the invariants. TLC calls this method only for new states. */
  @Override
  public void checkState(TLCState from, TLCState to) {
    steps.checkInvariants(unwrap(to));
  }

  @Override
  public boolean isInModel(TLCState state) {
    return true;
  }

  @Override
  public boolean isInActions(TLCState from, TLCState to) {
    return true;
  }

  // Returns the exception for the remaining methods, which only TLC's server calls.

  private static UnsupportedOperationException serverOnly() {
    return new UnsupportedOperationException("a worker of TLC does not ask this");
  }

  @Override
  public Boolean getCheckDeadlock() {
    throw serverOnly();
  }

  @Override
  public Boolean getPreprocess() {
    throw serverOnly();
  }

  @Override
  public String getFileName() {
    throw serverOnly();
  }

  @Override
  public String getMetadir() {
    throw serverOnly();
  }

  @Override
  public String getSpecDir() {
    throw serverOnly();
  }

  @Override
  public String getConfigName() {
    throw serverOnly();
  }

  @Override
  public boolean canRecover() {
    throw serverOnly();
  }

  @Override
  public void getInitStates(IStateFunctor functor) {
    throw serverOnly();
  }

  @Override
  public TLCStateInfo getState(long fingerprint) {
    throw serverOnly();
  }

  @Override
  public TLCStateInfo getState(long fingerprint, TLCState from) {
    throw serverOnly();
  }

  @Override
  public TLCStateInfo getState(TLCState to, TLCState from) {
    throw serverOnly();
  }

  @Override
  public void setCallStack() {
    throw serverOnly();
  }

  @Override
  public String printCallStack() {
    throw serverOnly();
  }
}
