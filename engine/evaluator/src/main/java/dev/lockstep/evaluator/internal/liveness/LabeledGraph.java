package dev.lockstep.evaluator.internal.liveness;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/**
 * An in-memory state graph whose steps the caller has computed and labelled. States are identified
 * by {@code long} keys. This class is not thread-safe.
 */
public final class LabeledGraph {

  /**
   * A step to the state {@code target}. The label holds the propositions that are true of the step
   * or of its source state.
   */
  public record Edge(long target, BitSet label) {}

  /**
   * An infinite run, given as a prefix and a loop.
   *
   * @param loopsBackTo the index of the state that follows the last state. If the run ends by
   *     stuttering, this is the index of the last state itself
   */
  public record Run(List<Long> states, int loopsBackTo) {}

  private final StateGraph graph;

  public LabeledGraph(int propositions) {
    int words = Math.max(1, Math.ceilDiv(propositions, Long.SIZE));
    // Memory is unlimited, so no edge is ever written to the directory.
    this.graph = new StateGraph(words, Path.of(""), Long.MAX_VALUE, Long.MAX_VALUE);
  }

  public void addInitial(long state) {
    graph.addInitial(state);
  }

  /**
   * Adds a state with its outgoing edges. The first edge must be the stuttering step, whose target
   * identifies the state. The caller must also add every target state.
   */
  public void add(List<Edge> edges) {
    graph.add(edges);
  }

  /** Returns a run that satisfies a formula, if there is one. */
  public Optional<Run> find(LtlFormula formula) {
    return graph.size() == 0
        ? Optional.empty()
        : LassoSearch.find(graph, formula, 1).map(this::run);
  }

  private Run run(Lasso lasso) {
    List<Long> states = new ArrayList<>(List.of(graph.key(lasso.first())));
    lasso.prefix().forEach(step -> states.add(graph.key(step.target())));
    lasso.loop().forEach(step -> states.add(graph.key(step.target())));
    if (!lasso.loop().isEmpty()) {
      states.removeLast();
    }
    return new Run(states, lasso.prefix().size());
  }
}
