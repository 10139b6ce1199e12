package dev.lockstep.paths.internal;

import dev.lockstep.common.internal.IntList;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.SpecState;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToLongFunction;

/**
 * The states and steps of a bounded model, as a compact graph of numbers. States are numbered in
 * breadth-first order, starting with the initial states. The edges that leave a state have
 * consecutive numbers, in the order in which the spec generates them. For each state, the graph
 * keeps only a {@linkplain #fingerprintsOf fingerprint}. {@link Replay} reconstructs the values of
 * the state's variables.
 *
 * <p>Instances are immutable and thread-safe.
 */
public final class StateGraph {

  /** A value that means "no edge", such as the parent edge of an initial state. */
  static final int NONE = -1;

  private final int initial;
  private final long[] fingerprints;
  private final int[] first;
  private final int[] source;
  private final int[] target;
  private final int[] call;
  private final int[] parent;
  private final int[] depth;
  private final List<ActionCall> calls;
  private final Optional<String> exhausted;

  /**
   * The arrays of a graph, from which {@code source}, {@code parent} and {@code depth} are derived.
   */
  @SuppressWarnings("ArrayRecordComponent") // instances are never compared
  record GraphArrays(int initial, long[] fingerprints, int[] first, int[] target, int[] call) {}

  StateGraph(GraphArrays arrays, List<ActionCall> calls, Optional<String> exhausted) {
    this.initial = arrays.initial();
    this.fingerprints = arrays.fingerprints();
    this.first = arrays.first();
    this.target = arrays.target();
    this.call = arrays.call();
    this.calls = List.copyOf(calls);
    this.exhausted = exhausted;
    this.source = new int[target.length];
    this.parent = new int[fingerprints.length];
    this.depth = new int[fingerprints.length];
    Arrays.fill(parent, NONE);
    for (int state = 0; state < fingerprints.length; state++) {
      for (int edge = first[state]; edge < first[state + 1]; edge++) {
        source[edge] = state;
        int to = target[edge];
        if (to >= initial && parent[to] == NONE) {
          parent[to] = edge;
          depth[to] = depth[state] + 1;
        }
      }
    }
  }

  /** Returns the function that gives the fingerprint of a state in the graph of {@code spec}. */
  public static ToLongFunction<SpecState> fingerprintsOf(Spec spec) {
    return mergesStates(spec) ? SpecState::fingerprint : SpecState::hash;
  }

  /** Returns whether a {@code VIEW} or {@code SYMMETRY} gives several states the same number. */
  public static boolean mergesStates(Spec spec) {
    return spec.reduction().view() || !spec.reduction().permutations().isEmpty();
  }

  /** Returns the number of states. */
  public int states() {
    return fingerprints.length;
  }

  /** Returns the number of edges, including those from a state to itself. */
  public int edges() {
    return target.length;
  }

  /** Returns the number of initial states, which have the lowest numbers. */
  public int initialStates() {
    return initial;
  }

  /** Returns the actions with their arguments that label edges, in order of discovery. */
  public List<ActionCall> calls() {
    return calls;
  }

  /** Returns the names of the actions that label edges. */
  public Set<String> actions() {
    Set<String> names = new TreeSet<>();
    calls.forEach(known -> names.add(known.name()));
    return names;
  }

  /** Returns the limit that was reached before all states were visited, if any. */
  public Optional<String> exhausted() {
    return exhausted;
  }

  /** Returns the number of the first edge of {@code state}. */
  public int firstEdge(int state) {
    return first[state];
  }

  /** Returns the number after that of the last edge of {@code state}. */
  public int endOfEdges(int state) {
    return first[state + 1];
  }

  /** Returns the state that {@code edge} leaves. */
  public int source(int edge) {
    return source[edge];
  }

  /** Returns the state that {@code edge} leads to. */
  public int target(int edge) {
    return target[edge];
  }

  /** Returns the action on {@code edge}. */
  public ActionCall call(int edge) {
    return calls.get(call[edge]);
  }

  /** Returns the position in {@link #calls} of the action on {@code edge}. */
  public int callIndex(int edge) {
    return call[edge];
  }

  /** Returns the length of the shortest path to {@code state}. */
  public int depth(int state) {
    return depth[state];
  }

  /** Returns the fingerprint of {@code state}. */
  public long fingerprint(int state) {
    return fingerprints[state];
  }

  /** Returns the edges of a shortest path from an initial state to {@code state}. */
  public int[] shortestPath(int state) {
    int[] path = new int[depth[state]];
    int at = state;
    for (int i = path.length - 1; i >= 0; i--) {
      path[i] = parent[at];
      at = source[path[i]];
    }
    return path;
  }

  /** Returns the initial state at which the shortest path to {@code state} starts. */
  public int startOf(int state) {
    int at = state;
    while (parent[at] != NONE) {
      at = source[parent[at]];
    }
    return at;
  }

  /** Returns the graph that is reachable without the steps of some actions, with new numbers. */
  public StateGraph without(Collection<String> actions) {
    boolean[] dropped = new boolean[calls.size()];
    for (int i = 0; i < dropped.length; i++) {
      dropped[i] = actions.contains(calls.get(i).name());
    }
    int[] number = new int[states()];
    Arrays.fill(number, NONE);
    IntList order = new IntList();
    for (int state = 0; state < initial; state++) {
      number[state] = state;
      order.add(state);
    }
    IntList firsts = new IntList();
    IntList targets = new IntList();
    IntList labels = new IntList();
    for (int next = 0; next < order.size(); next++) {
      int state = order.get(next);
      firsts.add(targets.size());
      for (int edge = first[state]; edge < first[state + 1]; edge++) {
        if (dropped[call[edge]]) {
          continue;
        }
        if (number[target[edge]] == NONE) {
          number[target[edge]] = order.size();
          order.add(target[edge]);
        }
        targets.add(number[target[edge]]);
        labels.add(call[edge]);
      }
    }
    firsts.add(targets.size());
    long[] kept = new long[order.size()];
    for (int i = 0; i < kept.length; i++) {
      kept[i] = fingerprints[order.get(i)];
    }
    return new StateGraph(
        new GraphArrays(initial, kept, firsts.toArray(), targets.toArray(), labels.toArray()),
        calls,
        exhausted);
  }

  /** Returns the node at which an arc begins. {@link PostmanFlow} explains the numbering. */
  int arcTail(int arc) {
    return arc < edges() ? source[arc] : Math.min(arc - edges(), states());
  }

  /** Returns the node at which an arc ends. {@link PostmanFlow} explains the numbering. */
  int arcHead(int arc) {
    int firstStart = edges() + states();
    return arc < edges() ? target[arc] : arc < firstStart ? states() : arc - firstStart;
  }
}
