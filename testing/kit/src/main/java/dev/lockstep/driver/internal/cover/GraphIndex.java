package dev.lockstep.driver.internal.cover;

import dev.lockstep.driver.internal.judge.ModelState;
import dev.lockstep.driver.internal.judge.TrialContext;
import dev.lockstep.driver.internal.judge.TrialWalk;
import dev.lockstep.paths.internal.Replay;
import dev.lockstep.paths.internal.StateGraph;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.SpecStep;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Relates the states of the spec to the numbers of its graph. Under a {@code VIEW} or {@code
 * SYMMETRY}, several states have one number. This class is not thread-safe.
 */
final class GraphIndex {

  /** The number of a state that the graph lacks, or of no single state. */
  static final int NONE = -1;

  private final TrialContext context;
  private final StateGraph graph;
  private final Replay replay;
  private final boolean isSymmetric;
  private final int[] starts;

  GraphIndex(TrialContext context, StateGraph graph) throws SpecException {
    this.context = context;
    this.graph = graph;
    this.replay = new Replay(context.model().spec(), graph);
    this.isSymmetric = !context.model().spec().reduction().permutations().isEmpty();
    this.starts = new int[graph.initialStates()];
    List<ModelState> all = context.space().starts();
    for (int index = all.size() - 1; index >= 0; index--) {
      starts[number(all.get(index))] = index;
    }
  }

  boolean isSymmetric() {
    return isSymmetric;
  }

  int number(ModelState state) {
    return context.space().number(state);
  }

  /** Returns the number that all states of a walk have, or {@link #NONE}. */
  int position(TrialWalk walk) {
    List<ModelState> states = walk.states();
    int first = states.isEmpty() ? NONE : number(states.getFirst());
    for (int i = 1; i < states.size(); i++) {
      if (number(states.get(i)) != first) {
        return NONE;
      }
    }
    return first;
  }

  /** Returns the index of the initial state of the spec that the graph has under a number. */
  int start(int number) {
    return starts[number];
  }

  /** Returns the state whose steps the graph has under a number. */
  ModelState state(int number) throws SpecException {
    return context.space().inside(replay.state(number));
  }

  /**
   * Returns the call that takes a walk along an edge, or empty if the walk is elsewhere. Under a
   * symmetry, the call may have other arguments than the edge.
   */
  Optional<ActionCall> call(TrialWalk walk, int edge) throws SpecException {
    for (int i = 0; i < walk.states().size(); i++) {
      ModelState state = walk.states().get(i);
      if (number(state) == graph.source(edge)) {
        return isSymmetric
            ? replay.steps(state.bounded(), edge).stream().map(SpecStep::action).findFirst()
            : Optional.of(graph.call(edge));
      }
    }
    return Optional.empty();
  }

  /** Returns whether a call can be the one on an edge. */
  boolean isOnEdge(ActionCall call, int edge) {
    return isSymmetric
        ? graph.call(edge).name().equals(call.name())
        : graph.call(edge).equals(call);
  }

  /** Returns the calls that the spec allows in a state, but that leave the graph. */
  Set<ActionCall> beyondGraph(ModelState state) throws SpecException {
    int number = number(state);
    boolean isExplored = number != NONE && graph.firstEdge(number) < graph.endOfEdges(number);
    return context.beyondBounds(state, isExplored);
  }
}
