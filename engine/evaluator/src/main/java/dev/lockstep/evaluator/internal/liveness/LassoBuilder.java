package dev.lockstep.evaluator.internal.liveness;

import dev.lockstep.common.internal.IntList;
import dev.lockstep.evaluator.internal.liveness.Lasso.Step;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds a run that ends in a loop and satisfies a temporal formula. The input is the {@link
 * FairComponents} of a {@link ProductGraph}. The run first takes a shortest path into a fair
 * component, where the loop begins. To satisfy the formula, the loop must contain certain edges.
 * The run visits these edges one after another, each by a shortest path, and finally returns to the
 * start of the loop. Stuttering steps count as zero length, so the loop consists only of stuttering
 * if that satisfies the formula.
 */
final class LassoBuilder {

  private enum Goal {
    COMPONENT,
    NEEDED_EDGE,
    START_OF_LOOP
  }

  private final ProductGraph product;
  private final FairComponents components;
  private final ProductGraph.Cursor cursor;
  private final AcceptanceCheck acceptance;
  private int startOfLoop;

  LassoBuilder(ProductGraph product, FairComponents components) {
    this.product = product;
    this.components = components;
    this.cursor = product.new Cursor();
    this.acceptance = new AcceptanceCheck(product);
  }

  Lasso build() {
    List<Step> prefix = new ArrayList<>();
    startOfLoop = enterComponent(prefix);
    int first = prefix.isEmpty() ? product.state(startOfLoop) : prefix.getFirst().source();
    acceptance.clear();
    List<Step> loop = new ArrayList<>();
    // The path back to the start can add new requests, so acceptance is checked again.
    for (int node = startOfLoop; node != startOfLoop || !acceptance.accepts(); ) {
      Goal goal = acceptance.accepts() ? Goal.START_OF_LOOP : Goal.NEEDED_EDGE;
      node = new ShortestPath(goal, node).appendTo(loop);
    }
    // The states may start to repeat before the tableau nodes do. Shorten the prefix if so.
    while (!prefix.isEmpty() && !loop.isEmpty() && prefix.getLast().is(loop.getLast())) {
      prefix.removeLast();
      loop.addFirst(loop.removeLast());
    }
    return new Lasso(first, prefix, loop);
  }

  private int enterComponent(List<Step> prefix) {
    int[] initial = product.initial();
    for (int node : initial) {
      if (components.contains(node)) {
        return node;
      }
    }
    return new ShortestPath(Goal.COMPONENT, initial).appendTo(prefix);
  }

  /** A breadth-first search for the nearest edge that meets a goal. */
  private final class ShortestPath {
    private final Goal goal;
    private final int sources;
    private final IntList queue = new IntList();

    /** The index in the queue, plus one, of each node that was seen. */
    private final SparseIntArray queuePositions = new SparseIntArray();

    /** The edge by which each queued node was reached. The source nodes have no entry. */
    private final IntList arrivals = new IntList();

    ShortestPath(Goal goal, int... sources) {
      this.goal = goal;
      this.sources = sources.length;
      for (int node : sources) {
        enqueue(node);
      }
    }

    /** Finds the path, appends its steps to {@code steps}, and returns the node at its end. */
    int appendTo(List<Step> steps) {
      moveToGoal();
      int end = cursor.target();
      List<Step> backwards = new ArrayList<>();
      while (true) {
        acceptance.add(cursor);
        if (!cursor.stutters()) {
          backwards.add(
              new Step(
                  product.state(cursor.source()), cursor.label(), product.state(cursor.target())));
        }
        int arrival = queuePositions.get(cursor.source()) - 1 - sources;
        if (arrival < 0) {
          steps.addAll(backwards.reversed());
          return end;
        }
        cursor.restore(arrivals, arrival * ProductGraph.Cursor.SAVED_INTS);
      }
    }

    /**
     * Moves the cursor to the nearest edge that meets the goal. The stuttering edges of each new
     * node are followed before any other edge, which keeps the queue ordered by distance.
     */
    private void moveToGoal() {
      int stuttered = 0;
      for (int stepped = 0; stepped < queue.size(); stepped++) {
        while (stuttered < queue.size()) {
          if (reachesGoal(queue.get(stuttered++), /* stuttering= */ true)) {
            return;
          }
        }
        if (reachesGoal(queue.get(stepped), /* stuttering= */ false)) {
          return;
        }
      }
      throw new IllegalStateException("a fair component has no way to " + goal);
    }

    private boolean reachesGoal(int node, boolean stuttering) {
      for (cursor.open(node); cursor.advance(); ) {
        if (cursor.stutters() == stuttering
            && (goal == Goal.COMPONENT || components.contains(cursor))) {
          if (isAtGoal()) {
            return true;
          }
          if (queuePositions.get(cursor.target()) == 0) {
            enqueue(cursor.target());
            cursor.save(arrivals);
          }
        }
      }
      return false;
    }

    private boolean isAtGoal() {
      return switch (goal) {
        case COMPONENT -> components.contains(cursor.target());
        case NEEDED_EDGE -> acceptance.needs(cursor);
        case START_OF_LOOP -> cursor.target() == startOfLoop;
      };
    }

    private void enqueue(int node) {
      queue.add(node);
      queuePositions.set(node, queue.size());
    }
  }
}
