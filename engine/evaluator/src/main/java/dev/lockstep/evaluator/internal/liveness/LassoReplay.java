package dev.lockstep.evaluator.internal.liveness;

import dev.lockstep.evaluator.internal.code.Evaluator;
import dev.lockstep.evaluator.internal.liveness.LivenessCheck.Run;
import dev.lockstep.evaluator.internal.search.ReplayPosition;
import dev.lockstep.evaluator.internal.search.ReplayPosition.Phase;
import dev.lockstep.evaluator.internal.search.SearchModel;
import dev.lockstep.evaluator.internal.search.StateExplorer;
import dev.lockstep.evaluator.internal.search.Successor;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Value;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Recomputes the states of one lasso, because the graph stores only their keys. */
final class LassoReplay {

  private static final long MEMO_BYTES = 1 << 20;

  /** The number of times that a loop is repeated in order to undo the permutations in it. */
  private static final int MAX_PASSES = 120;

  private final SearchModel model;
  private final StateGraph graph;
  private final StateExplorer explorer;
  private final StepLabeler labeler;
  private final boolean hasSymmetry;
  private final List<Value[]> states = new ArrayList<>();

  LassoReplay(SearchModel model, Propositions propositions, StateGraph graph) {
    this.model = model;
    this.graph = graph;
    this.explorer = new StateExplorer(model);
    this.labeler = new StepLabeler(propositions, new Evaluator(model.terms(), MEMO_BYTES));
    this.hasSymmetry = !model.permutations().isEmpty();
  }

  /** Implements {@link LivenessCheck.Finding#replay}. */
  Optional<Run> of(Lasso lasso) {
    states.addAll(explorer.run(new long[] {fingerprint(lasso.first())}));
    if (!follow(lasso.prefix())) {
      return Optional.empty();
    }
    if (lasso.loop().isEmpty()) {
      int last = lasso.prefix().isEmpty() ? lasso.first() : lasso.prefix().getLast().target();
      if (!hasSymmetry && !hasLabel(states.getLast(), stutteringLabel(last))) {
        throw missing(model, "the last state of the run");
      }
      states.add(states.getLast());
      return Optional.of(new Run(states, lasso.prefix().size()));
    }
    // Under a symmetry, one pass through the loop can end in a permutation of its first state.
    for (int pass = 0; pass < MAX_PASSES && follow(lasso.loop()); pass++) {
      for (int at = lasso.prefix().size(); at < states.size() - 1; at += lasso.loop().size()) {
        if (!hasSymmetry || isSame(states.get(at), states.getLast())) {
          return Optional.of(new Run(states, at));
        }
      }
    }
    return Optional.empty();
  }

  /** Appends the targets of the steps to the run, and returns whether all of them were found. */
  private boolean follow(List<Lasso.Step> steps) {
    for (Lasso.Step step : steps) {
      Optional<Value[]> next = successor(states.getLast(), step);
      if (next.isEmpty()) {
        return false;
      }
      states.add(next.get());
    }
    return true;
  }

  private Optional<Value[]> successor(Value[] state, Lasso.Step step) {
    long fingerprint = fingerprint(step.target());
    Optional<Value[]> withOtherLabel = Optional.empty();
    for (Successor successor : explorer.successors(state, states.size())) {
      if (successor.isInModel() && successor.fingerprint() == fingerprint) {
        if (hasLabel(successor.state(), graph.label(step.label()))) {
          return Optional.of(successor.state());
        }
        withOtherLabel = Optional.of(successor.state());
      }
    }
    if (!hasSymmetry) {
      throw missing(model, "a step of the run");
    }
    return withOtherLabel;
  }

  /**
   * Returns whether the step from the last state of the run to {@code next} has a label. This is
   * assumed if the label cannot be computed again.
   */
  private boolean hasLabel(Value[] next, BitSet label) {
    return new ReplayPosition(model.terms().journal(), states.getLast(), states.size(), Phase.STEP)
        .attempt(
            () -> {
              labeler.setState(states.getLast(), 0);
              return labeler.label(next).equals(label);
            })
        .orElse(true);
  }

  private static boolean isSame(Value[] first, Value[] second) {
    return IntStream.range(0, first.length).allMatch(i -> first[i].is(second[i]));
  }

  private long fingerprint(int state) {
    return StateGraphRecorder.hasKeysWithPredicates(model)
        ? graph.key(state) ^ labeler.visibleHash(stutteringLabel(state))
        : graph.key(state);
  }

  private BitSet stutteringLabel(int state) {
    StateGraph.Edges edges = graph.new Edges();
    edges.open(state);
    return graph.label(edges.label(StateGraph.STUTTERING));
  }

  /** Returns the exception for a part of the graph that cannot be found. */
  static RuntimeException missing(SearchModel model, String item) {
    return model.view() == null
        ? new IllegalStateException(item + " is missing")
        : EvaluationException.unsupported("a VIEW that hides what a temporal formula depends on");
  }
}
