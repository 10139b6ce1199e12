package dev.lockstep.paths.internal;

import static dev.lockstep.kit.internal.Tasks.since;

import dev.lockstep.common.internal.IntList;
import dev.lockstep.kit.internal.Budget;
import dev.lockstep.paths.internal.StateGraph.GraphArrays;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.StateSearch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Builds the state graph of a bounded model. The same model always gives the same graph. */
public final class StateGraphBuilder {

  /** The maximum number of states that are expanded between two checks of the budget. */
  private static final int CHUNK_SIZE = 2048;

  private final Spec spec;
  private final Set<String> leftOut;
  private final Budget budget;
  private final Consumer<Progress> listener;
  private final long start = System.nanoTime();
  private final Map<ActionCall, Integer> numbers = new HashMap<>();
  private final List<ActionCall> calls = new ArrayList<>();
  private final IntList first = new IntList();
  private final IntList target = new IntList();
  private final IntList call = new IntList();

  /**
   * The progress of an exploration.
   *
   * @param states the number of states found
   * @param edges the number of edges found
   */
  public record Progress(long states, long edges, Duration elapsed) {}

  private StateGraphBuilder(
      Spec spec, Set<String> leftOut, Budget budget, Consumer<Progress> listener) {
    this.spec = spec;
    this.leftOut = leftOut;
    this.budget = budget;
    this.listener = listener;
  }

  /**
   * Explores {@code spec} within the constraints of its configuration.
   *
   * @param listener receives the progress from time to time
   * @throws SpecException if TLC cannot evaluate the spec
   */
  public static StateGraph explore(Spec spec, Budget budget, Consumer<Progress> listener)
      throws SpecException {
    return exploreWithout(spec, Set.of(), budget, listener);
  }

  /**
   * Explores {@code spec} without the steps of some actions. Unlike {@link StateGraph#without},
   * this is correct even if a {@code VIEW} or {@code SYMMETRY} merges states, where the remaining
   * actions may reach another state of a group, which has other steps.
   *
   * @param listener receives the progress from time to time
   * @throws SpecException if TLC cannot evaluate the spec
   */
  public static StateGraph exploreWithout(
      Spec spec, Set<String> actions, Budget budget, Consumer<Progress> listener)
      throws SpecException {
    return new StateGraphBuilder(spec, Set.copyOf(actions), budget, listener).run();
  }

  private StateGraph run() throws SpecException {
    var search =
        new StateSearch(
            spec, StateGraph.fingerprintsOf(spec)::applyAsLong, Integer.MAX_VALUE, _ -> {});
    int initial = search.size();
    int endOfLevel = 0;
    Optional<String> exhausted = Optional.empty();
    while (search.hasNext() && exhausted.isEmpty()) {
      if (search.expanded() == endOfLevel) {
        endOfLevel = search.size();
      }
      search.expand(
          Math.min(CHUNK_SIZE, endOfLevel - search.expanded()),
          step -> !leftOut.contains(step.action().name()),
          (from, _, step, to) -> addEdge(from, step.action(), to));
      Duration elapsed = since(start);
      listener.accept(new Progress(search.size(), target.size(), elapsed));
      exhausted = search.hasNext() ? budget.reached(search.size(), elapsed) : Optional.empty();
    }
    // States that were found but not expanded have no edges.
    startEdgesOf(search.size());
    return new StateGraph(
        new GraphArrays(initial, search.keys(), first.toArray(), target.toArray(), call.toArray()),
        calls,
        exhausted);
  }

  private void addEdge(int from, ActionCall action, int to) {
    if (to == StateSearch.OUTSIDE) {
      return;
    }
    startEdgesOf(from);
    target.add(to);
    Integer number = numbers.get(action);
    if (number == null) {
      number = calls.size();
      numbers.put(action, number);
      calls.add(action);
    }
    call.add(number);
  }

  /** Ends the edges of all states before {@code state}. */
  private void startEdgesOf(int state) {
    while (first.size() <= state) {
      first.add(target.size());
    }
  }
}
