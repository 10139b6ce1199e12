package dev.lockstep.tlc.engine.internal.simulation;

import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.tlc.SpecException;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * A random behaviour that is extended step by step with either Lockstep's evaluator or TLC's.
 * Implementations are not thread-safe.
 */
interface RandomBehaviour {

  /**
   * A summary of a behaviour, on which both evaluators must agree.
   *
   * @param length the number of states
   * @param hash a hash of the last state and of the steps that were checked
   * @param isViolated whether the last state has a violating step or is a deadlock
   */
  record Outcome(int length, long hash, boolean isViolated) {}

  /**
   * Takes one more step.
   *
   * @param generated receives the number of steps that were checked in order to choose it
   * @return false if there is no step to take, or if a property is violated
   */
  boolean grow(LongConsumer generated) throws SpecException;

  /** Checks the behaviour as a whole. This method is not called if it was cut short. */
  default void end() {}

  /** Returns the number of states in this behaviour. */
  int length();

  Outcome outcome();

  /** Returns the states that Lockstep's evaluator has kept for a {@link LoopSearch}. */
  default List<Value[]> compiledPrefix() {
    return List.of();
  }

  /** Returns the run as TLC has evaluated it, or empty if Lockstep's evaluator was used. */
  Optional<TlcRun> run();
}
