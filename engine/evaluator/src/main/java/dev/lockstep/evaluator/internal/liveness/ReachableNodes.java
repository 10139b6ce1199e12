package dev.lockstep.evaluator.internal.liveness;

import dev.lockstep.common.internal.IntList;
import dev.lockstep.evaluator.internal.liveness.Tableau.Transition;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import java.util.BitSet;
import java.util.Optional;

/**
 * A search for the reachable nodes of a {@link ProductGraph} that can be part of an accepted loop.
 * It proceeds breadth first, which is roughly the order in which the edges are stored.
 *
 * <p>If the tableau stands for {@code <>F}, a run can wait in the first tableau node until it has
 * reached any state. The search then starts at the steps that leave this node. For {@code P ~> Q},
 * it thus visits only the states between {@code P} and {@code Q}.
 */
final class ReachableNodes {

  private final ProductGraph product;
  private final StateGraph graph;
  private final Tableau tableau;
  private final StateGraph.Edges edges;
  private final BitSet seen = new BitSet();
  private final IntList queue = new IntList();

  private ReachableNodes(ProductGraph product) {
    this.product = product;
    this.graph = product.graph();
    this.tableau = product.tableau();
    this.edges = graph.new Edges();
  }

  /** Returns the nodes whose state is in {@code states}. */
  static int[] of(ProductGraph product, BitSet states) {
    if (!product.hasOnlyPairs() && !states.isEmpty()) {
      return new ReachableNodes(product).search(states, Integer.MAX_VALUE).orElseThrow();
    }
    int[] nodes = new int[states.cardinality()];
    for (int i = 0, state = -1; i < nodes.length; i++) {
      state = states.nextSetBit(state + 1);
      nodes[i] = state;
    }
    return nodes;
  }

  /** Like {@link #of}, but gives up when it has met more than {@code limit} nodes. */
  static Optional<int[]> ifFew(ProductGraph product, BitSet states, int limit) {
    return product.hasOnlyPairs()
        ? Optional.empty()
        : new ReachableNodes(product).search(states, limit);
  }

  private Optional<int[]> search(BitSet states, int limit) {
    if (tableau.beginsByWaiting()) {
      enqueueDepartures(limit);
    } else {
      int[] initial = product.initial();
      if (initial.length > limit) {
        return Optional.empty();
      }
      for (int node : initial) {
        enqueue(node);
      }
    }
    IntList found = new IntList();
    for (int i = 0; i < queue.size(); i++) {
      if (queue.size() > limit) {
        return Optional.empty();
      }
      visit(queue.get(i), states, found);
    }
    return Optional.of(found.toArray());
  }

  private void enqueueDepartures(int limit) {
    // The other nodes never lead back to the first one, so its own edges need not be followed.
    seen.set(0, graph.size());
    boolean[] departs = new boolean[graph.labels()];
    boolean anyDeparts = false;
    for (int label = 0; label < departs.length; label++) {
      for (Transition transition : tableau.transitions(0, label)) {
        departs[label] |= transition.target() != 0;
      }
      anyDeparts |= departs[label];
    }
    for (int state = 0; anyDeparts && state < graph.size() && queue.size() <= limit; state++) {
      if (hasEdgeWith(departs, state)) {
        enqueueTargets(state);
      }
    }
  }

  private boolean hasEdgeWith(boolean[] labels, int state) {
    for (int edge = edges.open(state) - 1; edge >= 0; edge--) {
      if (labels[edges.label(edge)]) {
        return true;
      }
    }
    return false;
  }

  private void visit(int node, BitSet states, IntList found) {
    if (tableau.canRecur(product.tableauNode(node)) && states.get(product.state(node))) {
      found.add(node);
    }
    enqueueTargets(node);
  }

  private void enqueueTargets(int node) {
    EvaluationException.throwIfInterrupted();
    int degree = edges.open(product.state(node));
    for (int edge = 0; edge < degree; edge++) {
      for (Transition each : tableau.transitions(product.tableauNode(node), edges.label(edge))) {
        enqueue(product.node(edges.target(edge), each.target()));
      }
    }
  }

  private void enqueue(int node) {
    if (!seen.get(node)) {
      seen.set(node);
      queue.add(node);
    }
  }
}
