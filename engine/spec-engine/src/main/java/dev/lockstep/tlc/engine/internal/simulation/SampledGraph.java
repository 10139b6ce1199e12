package dev.lockstep.tlc.engine.internal.simulation;

import dev.lockstep.evaluator.internal.liveness.LabeledGraph;
import dev.lockstep.evaluator.internal.liveness.LabeledGraph.Edge;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.tlc.engine.internal.behaviours.TemporalLabels;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * A subgraph of the state graph, which consists of one behaviour and of some states that are
 * reachable from it. Each of its lassos is a behaviour of the model, because the labels, including
 * {@code ENABLED}, come from the spec and not from the subgraph. States are identified by the hash
 * of all variables, regardless of any view or symmetry. This class is not thread-safe.
 *
 * @param <S> the evaluator's type of states
 */
final class SampledGraph<S> {

  /** A state on the stack of the depth-first search, with the successors that are left to try. */
  private record Frame<S>(long key, Iterator<Map.Entry<Long, S>> untried) {}

  private final TemporalLabels<S> labels;
  private final Map<Long, S> states = new LinkedHashMap<>();

  /** The successors of each state, including those that are not in the subgraph. */
  private final Map<Long, Set<Long>> edges = new HashMap<>();

  private final Map<Long, BitSet> stateLabels = new HashMap<>();
  private long generated;
  private int expanded;

  SampledGraph(TemporalLabels<S> labels, List<S> behaviour, ToLongFunction<S> keys) {
    this.labels = labels;
    Set<Long> previous = new LinkedHashSet<>();
    for (S state : behaviour) {
      long key = keys.applyAsLong(state);
      states.putIfAbsent(key, state);
      previous.add(key);
      previous = edgesOf(key);
    }
  }

  private Set<Long> edgesOf(long key) {
    return edges.computeIfAbsent(key, absent -> new LinkedHashSet<>());
  }

  private S state(long key) {
    return Objects.requireNonNull(states.get(key));
  }

  private BitSet label(long key) {
    return stateLabels.computeIfAbsent(key, absent -> labels.ofState(state(key)));
  }

  /**
   * Adds states by a depth-first search in a random order. The first strongly connected component
   * that such a search completes has no way out, so it contains a fair loop unless a constraint
   * cuts it off. The search then goes on for as long again, to find the loops that lead there.
   *
   * @param successors returns the successors within the constraints, by their keys
   * @param random determines the start, the order and the size of the search, and whether it takes
   *     only the steps of fair actions. These usually exclude the faults, so that the system
   *     settles
   */
  void explore(Function<S, Map<Long, S>> successors, long random, BooleanSupplier isOver) {
    boolean takesOnlyFairSteps = random < 0;
    // Each size, from 2,048 to 131,072 steps, gets about the same share of the time.
    long limit = 2048L << Math.min(6, Long.numberOfTrailingZeros(random));
    Map<Long, Integer> numbers = new HashMap<>();
    Deque<Frame<S>> stack = new ArrayDeque<>();
    // The roots of the open components, as in the path-based algorithm of Gabow.
    Deque<Integer> roots = new ArrayDeque<>();
    // A later step of the behaviour may have repaired the fault, so half of the searches start
    // earlier.
    List<Long> known = List.copyOf(states.keySet());
    Long next = known.get(Math.min(known.size() - 1, Math.floorMod(random >> 8, 2 * known.size())));
    while (generated < limit && !isOver.getAsBoolean()) {
      if (next != null) {
        roots.push(expanded);
        numbers.put(next, expanded++);
        List<Map.Entry<Long, S>> found = new ArrayList<>(successors.apply(state(next)).entrySet());
        found.sort(Comparator.comparingLong(each -> Value.mix(each.getKey() + random)));
        edgesOf(next).addAll(found.stream().map(Map.Entry::getKey).toList());
        generated += 1 + found.size();
        stack.push(new Frame<>(next, found.iterator()));
        next = null;
      }
      Frame<S> top = stack.peek();
      if (top == null) {
        return;
      } else if (!top.untried().hasNext()) {
        if (Objects.equals(roots.peek(), numbers.get(stack.pop().key()))) {
          limit = Math.min(limit, 2 * generated);
        }
        continue;
      }
      Map.Entry<Long, S> target = top.untried().next();
      Integer number = numbers.get(target.getKey());
      if (number != null) {
        while (roots.element() > number) {
          roots.pop();
        }
      } else if (!takesOnlyFairSteps || isFair(top.key(), target.getValue())) {
        next = target.getKey();
        states.putIfAbsent(next, target.getValue());
      }
    }
  }

  /** Returns whether one of the actions in the temporal formulas is true of a step. */
  private boolean isFair(long from, S to) {
    return !labels.ofStep(label(from), state(from), to).equals(label(from));
  }

  /** Estimates the cost of this graph in steps. A label costs about as much as all successors. */
  long cost() {
    return generated + generated * states.size() / Math.max(1, expanded);
  }

  /** Returns the same graph for another evaluator. */
  <T> SampledGraph<T> convert(TemporalLabels<T> otherLabels, Function<S, T> converter) {
    SampledGraph<T> copy = new SampledGraph<>(otherLabels, List.of(), state -> 0);
    states.forEach((key, state) -> copy.states.put(key, converter.apply(state)));
    copy.edges.putAll(edges);
    return copy;
  }

  /** Returns the keys of a counterexample's states, up to the one that closes its loop. */
  Optional<List<Long>> findLasso(BooleanSupplier isOver) {
    LabeledGraph graph = new LabeledGraph(labels.size());
    graph.addInitial(states.keySet().iterator().next());
    for (long from : states.keySet()) {
      if (isOver.getAsBoolean()) {
        return Optional.empty();
      }
      Set<Long> targets = new LinkedHashSet<>(List.of(from));
      edgesOf(from).stream().filter(states::containsKey).forEach(targets::add);
      graph.add(
          targets.stream()
              .map(to -> new Edge(to, labels.ofStep(label(from), state(from), state(to))))
              .toList());
    }
    return graph
        .find(labels.formula())
        .map(
            run -> {
              List<Long> keys = new ArrayList<>(run.states());
              keys.add(keys.get(run.loopsBackTo()));
              return keys;
            });
  }
}
