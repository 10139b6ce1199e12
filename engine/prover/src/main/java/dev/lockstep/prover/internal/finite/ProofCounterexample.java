package dev.lockstep.prover.internal.finite;

import dev.lockstep.value.TlaValue;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * A sequence of states in which the last state, the step to it, or a final loop violates a claim.
 *
 * @param claim the name of the violated invariant or property
 * @param loopsBackTo for a behaviour that violates liveness, the index of the state that follows
 *     the last one
 */
public record ProofCounterexample(
    String claim, Map<String, TlaValue> constants, List<State> states, OptionalInt loopsBackTo) {

  public ProofCounterexample(String claim, Map<String, TlaValue> constants, List<State> states) {
    this(claim, constants, states, OptionalInt.empty());
  }

  /**
   * The values of the variables, in the order of their declaration.
   *
   * @param action the action that led to this state, with its arguments; empty for the first state
   */
  public record State(String action, Map<String, TlaValue> values) {}
}
