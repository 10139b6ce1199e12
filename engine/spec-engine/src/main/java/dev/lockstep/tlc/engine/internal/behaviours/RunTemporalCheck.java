package dev.lockstep.tlc.engine.internal.behaviours;

import dev.lockstep.evaluator.internal.liveness.LtlFormula;
import dev.lockstep.tlc.engine.internal.checking.StepChecker.CheckFailure;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import tlc2.tool.TLCState;
import tlc2.tool.impl.Tool;
import tlc2.util.IdThread;

/**
 * Checks the temporal properties on the graph of one run, with TLC's evaluator. A counterexample
 * satisfies the temporal conjuncts of the specification. This class is not thread-safe.
 */
public final class RunTemporalCheck implements TemporalLabels<TLCState> {

  private final StepLabels labels;
  private final LtlFormula counterexample;

  public RunTemporalCheck(Tool tool) {
    this.labels = new StepLabels(tool);
    this.counterexample =
        LtlFormula.and(
            List.of(
                labels.add(tool.getTemporals(), /* isNegated= */ false),
                labels.add(tool.getImpliedTemporals(), /* isNegated= */ true)));
  }

  @Override
  public LtlFormula formula() {
    return counterexample;
  }

  @Override
  public int size() {
    return labels.size();
  }

  @Override
  public BitSet ofState(TLCState state) {
    IdThread.setCurrentState(state);
    return labels.ofState(state);
  }

  @Override
  public BitSet ofStep(BitSet source, TLCState from, TLCState to) {
    IdThread.setCurrentState(from);
    return labels.ofStep(source, from, to);
  }

  /** Returns whether a predicate could not be evaluated, which can hide a counterexample. */
  public boolean hasFailed() {
    return labels.failure().isPresent();
  }

  /**
   * Returns a behaviour that violates a property, if the run has one.
   *
   * @param keys returns a hash of the state with an index
   * @throws CheckFailure if a predicate cannot be evaluated
   */
  public Optional<RunLoops.Loop> find(List<TLCState> states, IntToLongFunction keys) {
    RunLoops.LabelledRun run =
        new RunLoops.LabelledRun() {
          @Override
          public int length() {
            return states.size();
          }

          @Override
          public long key(int index) {
            return keys.applyAsLong(index);
          }

          @Override
          public BitSet ofState(int index) {
            return RunTemporalCheck.this.ofState(states.get(index));
          }

          @Override
          public BitSet ofStep(BitSet source, int from, int to) {
            return RunTemporalCheck.this.ofStep(source, states.get(from), states.get(to));
          }
        };
    Optional<RunLoops.Loop> found = RunLoops.find(run, counterexample, labels.size());
    if (found.isEmpty() && labels.failure().isPresent()) {
      throw CheckFailure.of(labels.failure().get());
    }
    return found;
  }
}
