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

  /** The usual number of steps of a search. The largest search has 64 times as many. */
  static final int USUAL_STEPS = 2048;

  /** The size of the new values at which a search ends, in the words of {@link Value#weight}. */
  private static final long MAX_WORDS = 1L << 25;

  /** The size of the new values that costs as much as a step. */
  private static final int WORDS_PER_STEP = 1024;

  /** The successors of one state by their keys. A subgraph may lack any of them. */
  static final class Successors<S> {
    final Map<Long, S> byKey = new HashMap<>();
    private long words;

    /** Adds the target of a step, and returns whether there is no room for more. */
    boolean add(Value[] from, Value[] to, S target) {
      if (byKey.putIfAbsent(StepCursor.hash(to), target) == null) {
        for (int i = 0; i < to.length; i++) {
          words += to[i].hash() == from[i].hash() ? 0 : to[i].weight();
        }
      }
      return steps() > 4 * USUAL_STEPS;
    }

    private long steps() {
      return byKey.size() + words / Math.max(1, byKey.size()) / WORDS_PER_STEP * byKey.size();
    }
  }

  /** A state on the stack of the depth-first search, with the successors that are left to try. */
  private record Frame<S>(long key, Iterator<Map.Entry<Long, S>> untried) {}

  private final TemporalLabels<S> labels;
  private final ToLongFunction<S> keys;
  private final Map<Long, S> states = new LinkedHashMap<>();

  /** The successors of each state, including those that are not in the subgraph. */
  private final Map<Long, Set<Long>> edges = new HashMap<>();

  private Map<Long, BitSet> stateLabels = new HashMap<>();
  private long generated;
  private int expanded;

  SampledGraph(TemporalLabels<S> labels, List<S> behaviour, ToLongFunction<S> keys) {
    this.labels = labels;
    this.keys = keys;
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

  S state(long key) {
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
   * @param successors returns the successors within the constraints, or empty if they cannot be
   *     evaluated
   */
  void explore(
      Function<S, Optional<Successors<S>>> successors,
      LoopBudget.Grant grant,
      BooleanSupplier isOver) {
    long random = grant.random();
    boolean takesOnlyFairSteps = random < 0;
    long limit = grant.steps();
    long words = 0;
    Map<Long, Integer> numbers = new HashMap<>();
    Deque<Frame<S>> stack = new ArrayDeque<>();
    // The roots of the open components, as in the path-based algorithm of Gabow.
    Deque<Integer> roots = new ArrayDeque<>();
    // A later step of the behaviour may have repaired the fault, so half of the searches start
    // earlier.
    List<Long> known = List.copyOf(states.keySet());
    Long next = known.get(Math.min(known.size() - 1, Math.floorMod(random >> 8, 2 * known.size())));
    while (generated < limit && words < MAX_WORDS && !isOver.getAsBoolean()) {
      if (next != null) {
        roots.push(expanded);
        numbers.put(next, expanded++);
        Optional<Successors<S>> evaluated = successors.apply(state(next));
        if (evaluated.isEmpty() && !known.contains(next)) {
          // Errors in steps are left to the walk, and ENABLED would fail here for the same reason.
          states.remove(next);
        }
        Successors<S> all = evaluated.orElseGet(Successors::new);
        List<Map.Entry<Long, S>> found = new ArrayList<>(all.byKey.entrySet());
        found.sort(Comparator.comparingLong(each -> Value.mix(each.getKey() + random)));
        edgesOf(next).addAll(found.stream().map(Map.Entry::getKey).toList());
        generated += 1 + all.steps();
        words += all.words;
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

  /**
   * Returns the graph of another behaviour, which shares the labels of the states with this one.
   */
  SampledGraph<S> ofOther(List<S> behaviour) {
    SampledGraph<S> other = new SampledGraph<>(labels, behaviour, keys);
    other.stateLabels = stateLabels;
    return other;
  }

  /** Returns the same graph for another evaluator. */
  <T> SampledGraph<T> convert(TemporalLabels<T> otherLabels, Function<S, T> converter) {
    SampledGraph<T> copy = new SampledGraph<>(otherLabels, List.of(), state -> 0);
    states.forEach((key, state) -> copy.states.put(key, converter.apply(state)));
    copy.edges.putAll(edges);
    return copy;
  }

  /** Returns a counterexample, whose states are given by their keys. */
  Optional<LabeledGraph.Run> findLasso(BooleanSupplier isOver) {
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
    return graph.find(labels.formula());
  }

  /** Returns the keys of a lasso's states, up to the one that closes its loop. */
  static List<Long> closed(LabeledGraph.Run lasso) {
    List<Long> all = new ArrayList<>(lasso.states());
    all.add(all.get(lasso.loopsBackTo()));
    return all;
  }
}
