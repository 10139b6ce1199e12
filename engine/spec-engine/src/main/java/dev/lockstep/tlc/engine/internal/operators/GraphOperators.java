package dev.lockstep.tlc.engine.internal.operators;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import tlc2.overrides.TLAPlusOperator;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.Value;

/** Java implementations of the operators of the module {@code LockstepGraphs}. */
public final class GraphOperators {

  /** The name of the module. */
  public static final String MODULE = "LockstepGraphs";

  /** A graph whose nodes are numbered in TLC's order. It ignores edges that are not well formed. */
  private static final class Graph {
    final Value[] nodes;
    final List<List<Integer>> successors = new ArrayList<>();

    Graph(Value nodeSet, Value edges, Value directed) {
      nodes = OperandValues.set(nodeSet);
      Arrays.stream(nodes).forEach(node -> successors.add(new ArrayList<>()));
      boolean isDirected = OperandValues.truth(directed);
      for (Value edge : OperandValues.set(edges)) {
        Value[] ends = ends(edge, isDirected);
        if (ends.length == 2 || (ends.length == 1 && !isDirected)) {
          int from = numberOf(ends[0]);
          int to = numberOf(ends[ends.length - 1]);
          if (from >= 0 && to >= 0) {
            successors.get(from).add(to);
            if (!isDirected) {
              successors.get(to).add(from);
            }
          }
        }
      }
    }

    private static Value[] ends(Value edge, boolean isDirected) {
      if (isDirected) {
        return edge.toTuple() instanceof TupleValue pair ? pair.elems : new Value[0];
      }
      return edge.toSetEnum() == null ? new Value[0] : OperandValues.set(edge);
    }

    /** Returns the number of a node, or a negative number if the graph has no such node. */
    int numberOf(Value node) {
      return Arrays.binarySearch(nodes, node, Value::compareTo);
    }

    Value reachedFrom(Value source) {
      BitSet reached = new BitSet();
      Deque<Integer> open = new ArrayDeque<>();
      if (numberOf(source) >= 0) {
        open.add(numberOf(source));
      }
      while (!open.isEmpty()) {
        for (int next : successors.get(open.remove())) {
          if (!reached.get(next)) {
            reached.set(next);
            open.add(next);
          }
        }
      }
      return new SetEnumValue(reached.stream().mapToObj(i -> nodes[i]).toArray(Value[]::new), true);
    }

    Value sequence(int[] numbers) {
      return new TupleValue(Arrays.stream(numbers).mapToObj(i -> nodes[i]).toArray(Value[]::new));
    }
  }

  private GraphOperators() {}

  /** Maps each source to the set of nodes that it reaches over one or more edges. */
  @TLAPlusOperator(identifier = "javaReach", module = MODULE, warn = false)
  public static Value reach(Value sources, Value nodes, Value edges, Value isDirected) {
    Graph graph = new Graph(nodes, edges, isDirected);
    Value[] keys = OperandValues.set(sources);
    return new FcnRcdValue(
        keys, Arrays.stream(keys).map(graph::reachedFrom).toArray(Value[]::new), true);
  }

  @TLAPlusOperator(identifier = "javaSimplePaths", module = MODULE, warn = false)
  public static Value simplePaths(Value nodes, Value edges, Value isDirected) {
    Graph graph = new Graph(nodes, edges, isDirected);
    graph.successors.forEach(Collections::sort);
    List<int[]> paths = new ArrayList<>();
    IntStream.range(0, graph.nodes.length).forEach(node -> paths.add(new int[] {node}));
    // The list is also the queue. The paths arise by length and then by their nodes, which is TLC's
    // order.
    for (int i = 0; i < paths.size(); i++) {
      int[] path = paths.get(i);
      for (int next : graph.successors.get(path[path.length - 1])) {
        if (Arrays.stream(path).noneMatch(node -> node == next)) {
          int[] longer = Arrays.copyOf(path, path.length + 1);
          longer[path.length] = next;
          paths.add(longer);
        }
      }
      OperandValues.checkSize(paths.size(), "paths in the graph");
    }
    return new SetEnumValue(paths.stream().map(graph::sequence).toArray(Value[]::new), true);
  }

  @TLAPlusOperator(identifier = "javaCausalOrder", module = MODULE, warn = false)
  public static Value causalOrder(Value events, Value stamps) {
    return new CausalSort(OperandValues.sequence(events), OperandValues.sequence(stamps)).sorted();
  }
}
