package dev.lockstep.paths.internal;

import dev.lockstep.common.internal.IntList;
import java.util.Arrays;

/**
 * Computes the fewest extra steps that a set of paths needs in order to take every edge of a graph.
 * This is a variant of the directed Chinese postman problem, in which the postman may return to the
 * start at any time at the cost of one step.
 *
 * <p>Suppose first that every edge is taken exactly once. If a state has more incoming than
 * outgoing edges, more paths enter it than can leave it. The surplus paths must either end there or
 * take an outgoing edge a second time. If a state has more outgoing than incoming edges, additional
 * paths must lead to it. The cheapest solution is a minimum-cost flow from the states with more
 * incoming edges to the states with more outgoing edges.
 *
 * <p>The flow is found by the primal-dual method. Each round computes the shortest distances from
 * all states that still have a surplus, and then pushes a blocking flow along the shortest paths.
 * The distances grow in each round. They never exceed the depth of the graph plus one, because a
 * path can always return to the start.
 *
 * <p>The arcs of the flow network are numbered as follows: first the {@code m} edges of the graph,
 * then an arc back to the start for each of the {@code n} states, and then an arc from the start to
 * each initial state. The start is node {@code n}.
 *
 * @see "J. Edmonds and E. Johnson, Matching, Euler tours and the Chinese postman, 1973"
 */
final class PostmanFlow {

  private static final int UNREACHED = Integer.MAX_VALUE;

  private final StateGraph graph;
  private final int n;
  private final int m;
  private final int[] inFirst;
  private final int[] inEdge;

  /**
   * How often each arc is taken in addition to its mandatory use. Edges and starts must be taken
   * once, and arcs back to the start need not be taken at all.
   */
  private final int[] extra;

  /** The inflow minus the outflow of each node. */
  private final int[] excess;

  private final int[] potential;
  private final int[] distance;
  private final int[] next;

  /** The arcs without reduced cost, which alone can carry flow in a round, and their other ends. */
  private final IntList tightArcs = new IntList();

  private final IntList tightEnds = new IntList();

  /** The position of each node's first arc in {@link #tightArcs}. */
  private final int[] firstTight;

  private PostmanFlow(StateGraph graph) {
    this.graph = graph;
    this.n = graph.states();
    this.m = graph.edges();
    this.inFirst = new int[n + 1];
    this.inEdge = new int[m];
    this.extra = new int[m + n + graph.initialStates()];
    this.excess = new int[n + 1];
    this.potential = new int[n + 1];
    this.distance = new int[n + 1];
    this.next = new int[n + 1];
    this.firstTight = new int[n + 2];
    for (int edge = 0; edge < m; edge++) {
      inFirst[graph.target(edge) + 1]++;
      excess[graph.target(edge)]++;
      excess[graph.source(edge)]--;
    }
    for (int state = 0; state < n; state++) {
      inFirst[state + 1] += inFirst[state];
    }
    int[] at = Arrays.copyOf(inFirst, n);
    for (int edge = 0; edge < m; edge++) {
      inEdge[at[graph.target(edge)]++] = edge;
    }
    for (int state = 0; state < graph.initialStates(); state++) {
      excess[state]++;
      excess[n]--;
    }
  }

  /** Returns how often each arc is taken in the cheapest tour that covers all edges. */
  static int[] counts(StateGraph graph) {
    PostmanFlow flow = new PostmanFlow(graph);
    while (flow.shortestDistances()) {
      flow.findTightArcs();
      while (flow.computeLevels()) {
        flow.blockingFlow();
      }
    }
    int[] counts = flow.extra;
    for (int edge = 0; edge < flow.m; edge++) {
      counts[edge]++;
    }
    for (int start = flow.m + flow.n; start < counts.length; start++) {
      counts[start]++;
    }
    return counts;
  }

  // ------------------------------------------------------------- arcs in the residual graph

  private int cost(int arc) {
    return arc < m + n ? 1 : 0;
  }

  private int degree(int node) {
    return node == n
        ? graph.initialStates() + n
        : outDegree(node) + 1 + inFirst[node + 1] - inFirst[node] + (isInitial(node) ? 1 : 0);
  }

  private int outDegree(int node) {
    return graph.endOfEdges(node) - graph.firstEdge(node);
  }

  private boolean isInitial(int node) {
    return node < graph.initialStates();
  }

  /**
   * Returns the arc at index {@code i} of {@code node}. An incoming arc, which is used backward, is
   * returned as its bitwise complement.
   */
  private int arc(int node, int i) {
    if (node == n) {
      int starts = graph.initialStates();
      return i < starts ? m + n + i : ~(m + i - starts);
    }
    int out = outDegree(node);
    if (i < out) {
      return graph.firstEdge(node) + i;
    }
    if (i == out) {
      return m + node;
    }
    int in = inFirst[node] + i - out - 1;
    return in < inFirst[node + 1] ? ~inEdge[in] : ~(m + n + node);
  }

  private boolean isUsable(int arc) {
    return arc >= 0 || extra[~arc] > 0;
  }

  private int otherEnd(int arc) {
    return arc >= 0 ? graph.arcHead(arc) : graph.arcTail(~arc);
  }

  /**
   * Returns the cost of an arc that leaves {@code node}, adjusted by the potentials. It is never
   * negative.
   */
  private int reducedCost(int node, int arc) {
    return (arc >= 0 ? cost(arc) : -cost(~arc)) + potential[node] - potential[otherEnd(arc)];
  }

  // ------------------------------------------------------------- phases

  /**
   * Computes the distance to the nearest node with a deficit, and updates the potentials so that
   * the shortest paths to it have a reduced cost of zero.
   *
   * @return whether there is such a node
   */
  private boolean shortestDistances() {
    Arrays.fill(distance, UNREACHED);
    IntList[] buckets = new IntList[] {new IntList()};
    for (int node = 0; node <= n; node++) {
      if (excess[node] > 0) {
        distance[node] = 0;
        buckets[0].add(node);
      }
    }
    for (int d = 0; d < buckets.length; d++) {
      if (buckets[d] == null) {
        continue;
      }
      while (!buckets[d].isEmpty()) {
        int node = buckets[d].removeLast();
        if (distance[node] != d) {
          continue;
        }
        if (excess[node] < 0) {
          for (int other = 0; other <= n; other++) {
            potential[other] += Math.min(distance[other], d);
          }
          return true;
        }
        buckets = relax(node, d, buckets);
      }
    }
    return false;
  }

  private IntList[] relax(int node, int d, IntList[] buckets) {
    IntList[] all = buckets;
    for (int i = 0, degree = degree(node); i < degree; i++) {
      int arc = arc(node, i);
      if (!isUsable(arc)) {
        continue;
      }
      int to = otherEnd(arc);
      int far = d + reducedCost(node, arc);
      if (far < distance[to]) {
        distance[to] = far;
        if (far >= all.length) {
          all = Arrays.copyOf(all, Math.max(far + 1, 2 * all.length));
        }
        if (all[far] == null) {
          all[far] = new IntList();
        }
        all[far].add(to);
      }
    }
    return all;
  }

  private void findTightArcs() {
    tightArcs.clear();
    tightEnds.clear();
    for (int node = 0; node <= n; node++) {
      for (int i = 0, degree = degree(node); i < degree; i++) {
        int arc = arc(node, i);
        if (reducedCost(node, arc) == 0) {
          tightArcs.add(arc);
          tightEnds.add(otherEnd(arc));
        }
      }
      firstTight[node + 1] = tightArcs.size();
    }
  }

  /**
   * Numbers the nodes by their distance along zero-cost arcs, and returns whether a node with a
   * deficit was reached.
   */
  private boolean computeLevels() {
    Arrays.fill(distance, UNREACHED);
    System.arraycopy(firstTight, 0, next, 0, n + 1);
    IntList queue = new IntList();
    for (int node = 0; node <= n; node++) {
      if (excess[node] > 0) {
        distance[node] = 0;
        queue.add(node);
      }
    }
    boolean found = false;
    for (int q = 0; q < queue.size(); q++) {
      int node = queue.get(q);
      if (excess[node] < 0) {
        found = true;
        continue;
      }
      for (int i = firstTight[node]; i < firstTight[node + 1]; i++) {
        int to = tightEnds.get(i);
        if (distance[to] == UNREACHED && isUsable(tightArcs.get(i))) {
          distance[to] = distance[node] + 1;
          queue.add(to);
        }
      }
    }
    return found;
  }

  private void blockingFlow() {
    IntList path = new IntList();
    for (int from = 0; from <= n; from++) {
      while (excess[from] > 0 && augment(from, path)) {
        path.clear();
      }
      path.clear();
    }
  }

  /**
   * Pushes flow from {@code from} along one path of the level graph. Returns false if there is
   * none.
   */
  private boolean augment(int from, IntList path) {
    int node = from;
    while (excess[node] >= 0) {
      int i = next[node];
      while (i < firstTight[node + 1]
          && !(distance[tightEnds.get(i)] == distance[node] + 1 && isUsable(tightArcs.get(i)))) {
        i++;
      }
      next[node] = i;
      if (i < firstTight[node + 1]) {
        path.add(tightArcs.get(i));
        node = tightEnds.get(i);
      } else if (path.isEmpty()) {
        return false;
      } else {
        int back = path.removeLast();
        node = back >= 0 ? graph.arcTail(back) : graph.arcHead(~back);
        next[node]++;
      }
    }
    push(from, node, path);
    return true;
  }

  private void push(int from, int to, IntList path) {
    int amount = Math.min(excess[from], -excess[to]);
    for (int i = 0; i < path.size(); i++) {
      int arc = path.get(i);
      amount = arc >= 0 ? amount : Math.min(amount, extra[~arc]);
    }
    for (int i = 0; i < path.size(); i++) {
      int arc = path.get(i);
      extra[arc >= 0 ? arc : ~arc] += arc >= 0 ? amount : -amount;
    }
    excess[from] -= amount;
    excess[to] += amount;
  }
}
