package dev.lockstep.paths.internal;

import dev.lockstep.common.internal.LruMap;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.ActionFilter;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.tlc.internal.spec.SpecStep;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reconstructs the values of the states of a {@link StateGraph}, by replaying the steps that lead
 * to them. Recently used states are cached.
 *
 * <p>This class is not thread-safe.
 */
public final class Replay {

  private static final int MAX_CACHED_STATES = 50_000;

  private final Spec spec;
  private final StateGraph graph;
  private final boolean mergesStates;
  private final ToLongFunction<SpecState> fingerprints;
  private final Map<Integer, SpecState> known = new LruMap<>(MAX_CACHED_STATES);

  /** Creates a replay of {@code graph}, which must have been built from {@code spec}. */
  public Replay(Spec spec, StateGraph graph) throws SpecException {
    this.spec = spec;
    this.graph = graph;
    this.mergesStates = StateGraph.mergesStates(spec);
    this.fingerprints = StateGraph.fingerprintsOf(spec);
    rememberInitialStates();
  }

  private void rememberInitialStates() throws SpecException {
    Map<Long, Integer> missing = new HashMap<>();
    for (int number = 0; number < graph.initialStates(); number++) {
      missing.put(graph.fingerprint(number), number);
    }
    // Of several merged states, the graph has the steps of the first one within the constraints.
    for (SpecState state : spec.initialStates()) {
      if (missing.containsKey(fingerprints.applyAsLong(state))
          && (!mergesStates || spec.withinConstraints(state))) {
        known.put(missing.remove(fingerprints.applyAsLong(state)), state);
      }
    }
  }

  /** Returns the state with this number. */
  public SpecState state(int number) throws SpecException {
    SpecState state = known.get(number);
    if (state != null) {
      return state;
    }
    if (number < graph.initialStates()) {
      rememberInitialStates();
      return requireInitialState(known.get(number));
    }
    int[] way = graph.shortestPath(number);
    // Start from the last state on the path that is still cached.
    int from = way.length - 1;
    while (from > 0 && !known.containsKey(graph.source(way[from]))) {
      from--;
    }
    SpecState at = state(graph.source(way[from]));
    for (int i = from; i < way.length; i++) {
      at = target(at, way[i]);
    }
    return at;
  }

  private static SpecState requireInitialState(@Nullable SpecState state) {
    if (state == null) {
      throw new IllegalStateException("an initial state of the graph is none of the spec");
    }
    return state;
  }

  /** Returns the state that {@code edge} leads to. */
  public SpecState after(int edge) throws SpecException {
    SpecState state = known.get(graph.target(edge));
    return state != null ? state : target(state(graph.source(edge)), edge);
  }

  /**
   * Returns whether a {@code VIEW} or {@code SYMMETRY} merges states. A step may then lead to a
   * state other than the one that represents its target in the graph.
   */
  public boolean mergesStates() {
    return mergesStates;
  }

  /**
   * Returns the steps of the spec that an edge stands for, from any state that was merged with its
   * source. Under a symmetry, their arguments may differ from those of the edge.
   */
  public List<SpecStep> steps(SpecState from, int edge) throws SpecException {
    ActionCall call = graph.call(edge);
    List<SpecStep> same = stepsMatching(edge, spec.successors(from, ActionFilter.only(call)));
    return same.isEmpty() ? stepsMatching(edge, spec.successors(from)) : same;
  }

  private List<SpecStep> stepsMatching(int edge, List<SpecStep> steps) {
    return steps.stream()
        .filter(step -> step.action().name().equals(graph.call(edge).name()))
        .filter(
            step ->
                fingerprints.applyAsLong(step.target()) == graph.fingerprint(graph.target(edge)))
        .toList();
  }

  private SpecState target(SpecState from, int edge) throws SpecException {
    int number = graph.target(edge);
    SpecState state = known.get(number);
    if (state != null) {
      return state;
    }
    for (SpecStep step : spec.successors(from, ActionFilter.only(graph.call(edge)))) {
      if (fingerprints.applyAsLong(step.target()) == graph.fingerprint(number)
          && (!mergesStates || spec.withinConstraints(from, step.target()))) {
        known.put(number, step.target());
        return step.target();
      }
    }
    throw new IllegalStateException(
        "the spec has no step " + graph.call(edge) + " any more in " + from.values());
  }
}
