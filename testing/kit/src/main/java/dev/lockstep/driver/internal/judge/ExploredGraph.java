package dev.lockstep.driver.internal.judge;

import dev.lockstep.common.internal.FingerprintIndex;
import dev.lockstep.paths.internal.StateGraph;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.tlc.internal.spec.SpecStep;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Finds the states and steps of the spec in the graph of a model. This class is not thread-safe.
 */
final class ExploredGraph {

  private final StateGraph graph;
  private final boolean isExact;
  private final FingerprintIndex numbers = new FingerprintIndex();

  /** The states that satisfy the invariants. This outlasts the cache of {@link StateSpace}. */
  private final BitSet sound = new BitSet();

  /**
   * Indexes a graph.
   *
   * @param isExact whether the graph has all actions of the model, and merges no states
   */
  ExploredGraph(StateGraph graph, boolean isExact) {
    this.graph = graph;
    this.isExact = isExact;
    for (int state = 0; state < graph.states(); state++) {
      numbers.add(graph.fingerprint(state));
    }
  }

  StateGraph graph() {
    return graph;
  }

  /** Returns the number of a state, or -1 if the graph lacks it. */
  int number(ModelState state) {
    if (state.number == ModelState.NOT_LOOKED_UP) {
      state.number = Math.max(-1, numbers.find(state.fingerprint()));
    }
    return state.number;
  }

  /** Returns the invariant that a state violates, if any. */
  Optional<String> violatedIn(ModelState state, RequirementCheck check) {
    int number = isExact ? number(state) : -1;
    if (number >= 0 && sound.get(number)) {
      return Optional.empty();
    }
    Optional<String> found = check.violatedIn(state.bounded());
    if (number >= 0) {
      sound.set(number, found.isEmpty());
    }
    return found;
  }

  /**
   * Tells from the graph which steps of the spec without bounds stay inside them. Returns empty if
   * the graph cannot tell, or has a step that is not among them.
   *
   * @param steps all steps from a state inside the bounds
   */
  Optional<List<Transition>> classify(
      ModelState state, List<SpecStep> steps, Function<SpecState, ModelState> intern) {
    int source = isExact ? number(state) : -1;
    // A state without edges may not have been explored.
    if (source < 0 || graph.firstEdge(source) == graph.endOfEdges(source)) {
      return Optional.empty();
    }
    int first = graph.firstEdge(source);
    int count = graph.endOfEdges(source) - first;
    BitSet found = new BitSet(count);
    List<Transition> classified = new ArrayList<>(steps.size());
    for (SpecStep step : steps) {
      Transition transition = new Transition(step.action(), step.target(), null);
      for (int i = found.nextClearBit(0); i < count; i = found.nextClearBit(i + 1)) {
        if (graph.call(first + i).equals(step.action())) {
          ModelState target = intern.apply(step.target());
          if (number(target) == graph.target(first + i)) {
            found.set(i);
            transition = Transition.inside(graph.call(first + i), target.unbounded);
            break;
          }
        }
      }
      classified.add(transition);
    }
    return found.cardinality() == count ? Optional.of(classified) : Optional.empty();
  }
}
