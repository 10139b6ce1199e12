package dev.lockstep.tlc.engine.internal.distributed;

import java.util.function.Consumer;

/**
 * Computes and checks steps for one thread of a worker. Its methods throw an unchecked exception if
 * a property is violated or cannot be evaluated.
 *
 * @param <S> the engine's type of states
 */
interface StepEvaluator<S> {

  StateCodec<S> codec();

  /**
   * Checks all steps from a state, except for the invariants of the successors that satisfy the
   * constraints.
   *
   * @param inside receives the successors that satisfy the constraints. A successor that this
   *     thread has seen before may be left out
   * @return the number of steps
   */
  int expand(S from, Consumer<WorkerState<S>> inside);

  /** Checks the invariants in a successor. */
  void checkInvariants(WorkerState<S> successor);
}
