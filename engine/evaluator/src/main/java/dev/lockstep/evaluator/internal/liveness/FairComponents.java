package dev.lockstep.evaluator.internal.liveness;

import dev.lockstep.common.internal.IntList;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;

/**
 * The fair components of a {@link ProductGraph}: the maximal sets of nodes in which an accepted run
 * can loop forever.
 *
 * <p>Strongly connected components are found with Gabow's path-based algorithm, without recursion.
 * A {@link StreettPair} marks some edges as requests and some as responses. It demands that a run
 * with infinitely many request edges also has infinitely many response edges. Suppose that a
 * component contains request edges of some pair, but none of that pair's response edges. Then these
 * request edges are removed, and the component is split again. This happens at most once for each
 * pair and node, so each pair adds at most one visit to a node.
 */
final class FairComponents {

  /**
   * A set of nodes that has yet to be split into components. Edges that request one of the {@code
   * forbidden} pairs are ignored.
   */
  private static final class Region {
    final int[] nodes;
    final BitSet forbidden;

    Region(int[] nodes, BitSet forbidden) {
      this.nodes = nodes;
      this.forbidden = forbidden;
    }
  }

  private static final int OUTSIDE = 0;
  private static final int UNVISITED = -1;
  private static final int FIRST_FAIR = -2;

  /**
   * The status of each node: {@code OUTSIDE}, {@code UNVISITED}, its height on the stack, or {@code
   * FIRST_FAIR} minus the number of its fair component.
   */
  private final SparseIntArray status = new SparseIntArray();

  private final List<BitSet> forbiddenInComponent = new ArrayList<>();
  private final BitSet states = new BitSet();
  private final ProductGraph product;
  private final ProductGraph.Cursor cursor;
  private final Deque<Region> regions = new ArrayDeque<>();
  private final AcceptanceCheck acceptance;
  private final IntList stack = new IntList();
  private final IntList rootHeights = new IntList();
  private final IntList path = new IntList();

  private FairComponents(ProductGraph product) {
    this.product = product;
    this.cursor = product.new Cursor();
    this.acceptance = new AcceptanceCheck(product);
  }

  /** Finds the fair components that stay within the given nodes. */
  static FairComponents of(ProductGraph product, int[] nodes) {
    FairComponents components = new FairComponents(product);
    components.split(new Region(nodes, product.unanswerable()));
    while (!components.regions.isEmpty()) {
      components.split(components.regions.pop());
    }
    return components;
  }

  /** Returns the states of all nodes in fair components. */
  BitSet states() {
    return states;
  }

  boolean contains(int node) {
    return status.get(node) <= FIRST_FAIR;
  }

  /** Returns whether an edge that starts in a fair component belongs to that component. */
  boolean contains(ProductGraph.Cursor edge) {
    int component = status.get(edge.source());
    return status.get(edge.target()) == component
        && !edge.requestsAny(forbiddenInComponent.get(FIRST_FAIR - component));
  }

  /** Returns a run that ends in one of these components, of which there must be at least one. */
  Lasso lasso() {
    return new LassoBuilder(product, this).build();
  }

  private void split(Region region) {
    for (int node : region.nodes) {
      status.set(node, UNVISITED);
    }
    for (int node : region.nodes) {
      if (status.get(node) == UNVISITED) {
        enter(node);
        while (!stack.isEmpty()) {
          descendOrReturn(region.forbidden);
        }
      }
    }
  }

  private void enter(int node) {
    stack.add(node);
    status.set(node, stack.size());
    rootHeights.add(stack.size());
    cursor.open(node);
  }

  private void descendOrReturn(BitSet forbidden) {
    while (cursor.advance()) {
      int height = status.get(cursor.target());
      if (height == OUTSIDE || height <= FIRST_FAIR || cursor.requestsAny(forbidden)) {
        continue;
      }
      if (height == UNVISITED) {
        cursor.save(path);
        enter(cursor.target());
        return;
      }
      while (rootHeights.last() > height) {
        rootHeights.removeLast();
      }
    }
    if (rootHeights.last() == status.get(cursor.source())) {
      popComponent(rootHeights.removeLast() - 1, forbidden);
    }
    if (!path.isEmpty()) {
      cursor.pop(path);
    }
  }

  /**
   * Pops the component that starts at index {@code start} of the stack. The component is recorded
   * as fair, discarded, or queued to be split again.
   */
  private void popComponent(int start, BitSet forbidden) {
    acceptance.clear();
    for (int i = start; i < stack.size(); i++) {
      for (cursor.open(stack.get(i)); cursor.advance(); ) {
        if (status.get(cursor.target()) > start && !cursor.requestsAny(forbidden)) {
          acceptance.add(cursor);
        }
      }
    }
    int component = OUTSIDE;
    if (acceptance.accepts()) {
      component = FIRST_FAIR - forbiddenInComponent.size();
      forbiddenInComponent.add(forbidden);
    } else if (!acceptance.rejectsEachSubset()) {
      BitSet more = acceptance.unanswered();
      more.or(forbidden);
      regions.push(new Region(stack.copyFrom(start), more));
    }
    while (stack.size() > start) {
      int node = stack.removeLast();
      status.set(node, component);
      if (component != OUTSIDE) {
        states.set(product.state(node));
      }
    }
  }
}
