package dev.lockstep.tlc.engine.internal.behaviours;

import dev.lockstep.evaluator.internal.liveness.LtlFormula;
import java.util.BitSet;

/**
 * Labels states and steps with the propositions of the temporal formulas that are true of them.
 *
 * @param <S> the evaluator's type of states
 */
public interface TemporalLabels<S> {

  /** Returns the formula that a counterexample to the temporal properties satisfies. */
  LtlFormula formula();

  /** Returns the number of the propositions. */
  int size();

  BitSet ofState(S state);

  /** Returns the label of a step, which includes the given label of its source. */
  BitSet ofStep(BitSet source, S from, S to);
}
