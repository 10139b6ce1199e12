package dev.lockstep.tlc.engine.internal.behaviours;

import dev.lockstep.evaluator.internal.liveness.LtlFormula;
import dev.lockstep.tlc.ModelChecker.Progress;
import dev.lockstep.tlc.ModelChecker.Result;
import dev.lockstep.tlc.engine.internal.behaviours.BehaviourGraph.Behaviour;
import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;

/**
 * A bounded search for a violation of the temporal properties that ignores the model's view. The
 * bound is needed because the variables that a view omits often grow without limit.
 */
public final class UnreducedSearch {

  private final CounterexampleReview review;
  private final BooleanSupplier isCancelled;
  private final LtlFormula goal;
  private final BehaviourGraph graph;

  public UnreducedSearch(LoadedSpec spec, BooleanSupplier isCancelled) {
    this.review = CounterexampleReview.ofSearch(spec, isCancelled);
    this.isCancelled = isCancelled;
    StepLabels labels = new StepLabels(spec.tool());
    LtlFormula fairness = labels.add(spec.tool().getTemporals(), /* isNegated= */ false);
    // After a violation of safety, the graph no longer applies the constraints.
    this.goal =
        LtlFormula.and(
            List.of(
                labels.add(spec.tool().getImpliedTemporals(), /* isNegated= */ true),
                LtlFormula.proposition(StepLabels.AFTER_VIOLATION).not().always()));
    this.graph = review.fromInitialStates(labels, fairness);
  }

  /**
   * Returns a violation among about {@code maxStates} states, if there is one.
   *
   * @param counts the counts to put into the result
   * @throws CancellationException if the check has been cancelled
   */
  public Optional<Result> findViolation(long maxStates, Progress counts) {
    long limit =
        Math.min(
            maxStates, Runtime.getRuntime().maxMemory() / CounterexampleReview.BYTES_PER_STATE);
    for (long size = Math.max(16, graph.size()); ; size *= 4) {
      while (!graph.isExhausted() && graph.size() <= Math.min(size, limit)) {
        if (isCancelled.getAsBoolean()) {
          throw new CancellationException();
        }
        graph.grow();
      }
      Optional<Behaviour> found = graph.find(goal);
      if (found.isPresent() || graph.isExhausted() || graph.size() > limit) {
        return found.map(behaviour -> review.livenessViolation(behaviour, counts));
      }
    }
  }

  /** Returns whether {@link #findViolation} has examined all behaviours. */
  public boolean isComplete() {
    return graph.isExhausted() && graph.failure().isEmpty();
  }
}
