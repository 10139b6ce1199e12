package dev.lockstep.evaluator.internal.liveness;

import java.util.BitSet;
import java.util.List;
import java.util.function.IntUnaryOperator;

/**
 * A {@link Lasso} in terms of the states that the search has recorded. It no longer refers to the
 * graph in which it was found, which may be an {@link ObservedGraph}.
 *
 * @param stuttering the label of the stuttering step at the end of the prefix
 */
record LabeledLasso(int first, List<Step> prefix, List<Step> loop, BitSet stuttering) {

  /** A step to the state {@code target}. */
  record Step(BitSet label, int target) {}

  /** Converts a lasso, given the recorded state that each state of its graph stands for. */
  static LabeledLasso of(Lasso lasso, StateGraph graph, IntUnaryOperator recorded) {
    int last = lasso.prefix().isEmpty() ? lasso.first() : lasso.prefix().getLast().target();
    return new LabeledLasso(
        recorded.applyAsInt(lasso.first()),
        steps(lasso.prefix(), graph, recorded),
        steps(lasso.loop(), graph, recorded),
        graph.stutteringLabel(last));
  }

  private static List<Step> steps(
      List<Lasso.Step> steps, StateGraph graph, IntUnaryOperator recorded) {
    return steps.stream()
        .map(step -> new Step(graph.label(step.label()), recorded.applyAsInt(step.target())))
        .toList();
  }
}
