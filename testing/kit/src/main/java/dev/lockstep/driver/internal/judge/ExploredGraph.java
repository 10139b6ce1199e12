package dev.lockstep.driver.internal.judge;

import dev.lockstep.common.internal.FingerprintIndex;
import dev.lockstep.paths.internal.StateGraph;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.tlc.internal.spec.SpecStep;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds the states and steps of the spec in the graph of a model. This class is not thread-safe.
 */
final class ExploredGraph {

  /** The states are kept only if the heap has this many bytes for each of them. */
  private static final int MIN_BYTES_PER_STATE = 1_000;

  /** The part of the heap that the spec and the caches need. */
  private static final long RESERVED_BYTES = 64L << 20;

  private final StateGraph graph;
  private final boolean isExact;
  private final FingerprintIndex numbers = new FingerprintIndex();

  /** The states that satisfy the invariants. This outlasts the cache of {@link StateSpace}. */
  private final BitSet sound = new BitSet();

  /** The states from which the spec without bounds takes exactly the steps of the graph. */
  private final BitSet complete = new BitSet();

  /**
   * The states that have been met, by number. The size of a state is unknown, so the collector may
   * drop them all. Their steps are then computed again.
   */
  private final SoftReference<@Nullable ModelState[]> kept;

  /**
   * Indexes a graph.
   *
   * @param isExact whether the graph has all actions of the model, and merges no states
   */
  ExploredGraph(StateGraph graph, boolean isExact) {
    this.graph = graph;
    this.isExact = isExact;
    long room = Runtime.getRuntime().maxMemory() - RESERVED_BYTES;
    boolean fits = graph.states() < room / MIN_BYTES_PER_STATE;
    this.kept = new SoftReference<>(isExact && fits ? new ModelState[graph.states()] : null);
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

  private @Nullable ModelState kept(int number) {
    @Nullable ModelState[] states = kept.get();
    return states == null ? null : states[number];
  }

  /** Returns the instance of a state inside the bounds that outlasts the cache, if there is one. */
  ModelState keep(ModelState state) {
    int number = kept.refersTo(null) ? -1 : number(state);
    @Nullable ModelState[] states = kept.get();
    if (number < 0 || states == null) {
      return state;
    }
    if (states[number] == null) {
      states[number] = state;
    }
    return states[number];
  }

  /**
   * Returns the steps from a state inside the bounds, or null unless {@link #classify} has found
   * that the graph has them all.
   *
   * @param call selects the steps, or is null for all
   */
  @Nullable List<Transition> steps(ModelState state, @Nullable ActionCall call) {
    int source = isExact ? number(state) : -1;
    if (source < 0 || !complete.get(source) || kept.refersTo(null)) {
      return null;
    }
    List<Transition> steps = new ArrayList<>(1);
    for (int edge = graph.firstEdge(source); edge < graph.endOfEdges(source); edge++) {
      if (call == null || graph.call(edge).equals(call)) {
        ModelState target = kept(graph.target(edge));
        if (target == null) {
          return null;
        }
        steps.add(Transition.inside(graph.call(edge), target));
      }
    }
    return steps;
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
    boolean isInOrder = steps.size() == count;
    List<Transition> classified = new ArrayList<>(steps.size());
    for (SpecStep step : steps) {
      Transition transition = null;
      for (int i = found.nextClearBit(0); i < count; i = found.nextClearBit(i + 1)) {
        if (graph.call(first + i).equals(step.action())) {
          ModelState target = kept(graph.target(first + i));
          if (target == null || !target.unbounded.equals(step.target())) {
            target = intern.apply(step.target());
          }
          if (number(target) == graph.target(first + i)) {
            found.set(i);
            isInOrder &= i == classified.size();
            transition = Transition.inside(graph.call(first + i), keep(target));
            break;
          }
        }
      }
      classified.add(
          transition != null ? transition : new Transition(step.action(), step.target(), null));
    }
    if (found.cardinality() < count) {
      return Optional.empty();
    }
    if (isInOrder) {
      complete.set(source);
    }
    return Optional.of(classified);
  }
}
