package dev.lockstep.history.transaction.internal;

import dev.lockstep.common.internal.IntList;
import dev.lockstep.history.Value;
import dev.lockstep.history.internal.graph.BudgetMeter;
import dev.lockstep.history.internal.graph.Digraph;
import dev.lockstep.history.transaction.internal.ReadsFrom.Read;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ObjIntConsumer;
import java.util.stream.Stream;

/**
 * Finds the latest writes that causally precede each read. For a read of an item, this class uses
 * vector clocks to find the latest writers of that item in the reader's causal past.
 *
 * <p>The graph of reads-from dependencies is divided into paths, and a vector clock has one entry
 * for each path. There are at most as many paths as sessions. The clocks are computed in several
 * passes, and each pass computes only the entries for a fixed number of paths. Because of this
 * limit, memory use is linear in the size of the graph.
 */
final class CausalPast {

  private static final int BLOCK = 32;

  private final ReadsFrom readsFrom;
  private final Digraph graph;
  private final BudgetMeter meter;
  private final int[] order;
  private final int[] paths;
  private final int pathCount;

  /**
   * For each transaction and each path of the current block, one more than the index in {@code
   * order} of the last transaction on that path that it has observed.
   */
  private final int[] clocks;

  /**
   * Computes the path cover.
   *
   * @param order all transactions, each after those that it has observed
   */
  CausalPast(ReadsFrom readsFrom, int[] order, BudgetMeter meter) {
    this.readsFrom = readsFrom;
    this.order = order;
    this.meter = meter;
    graph = readsFrom.graph();
    paths = new int[order.length];
    clocks = new int[Math.multiplyExact(order.length, BLOCK)];
    pathCount = computePathCover();
  }

  /**
   * Assigns the transactions to paths, and returns the number of paths. A path follows a session,
   * and then continues with a session whose first transaction reads from the end of the path.
   */
  private int computePathCover() {
    int[] next = new int[order.length];
    Arrays.fill(next, ReadsFrom.NO_TRANSACTION);
    Arrays.fill(paths, -1);
    for (int node : order) {
      if (readsFrom.previous(node) != ReadsFrom.NO_TRANSACTION) {
        next[readsFrom.previous(node)] = node;
      }
    }
    int count = 0;
    for (int node : order) {
      if (graph.firstOut(node) == Digraph.NONE) {
        continue;
      }
      int before = readsFrom.previous(node);
      for (int arc = graph.firstIn(node);
          arc != Digraph.NONE && before == ReadsFrom.NO_TRANSACTION;
          arc = graph.nextIn(arc)) {
        if (next[graph.from(arc)] == ReadsFrom.NO_TRANSACTION) {
          before = graph.from(arc);
          next[before] = node;
        }
      }
      paths[node] =
          before != ReadsFrom.NO_TRANSACTION && next[before] == node ? paths[before] : count++;
    }
    return count;
  }

  /**
   * Passes each read and each of its latest writers to the action. Writers in the causal past of
   * the version that was read are skipped.
   */
  void forEach(ObjIntConsumer<Read> action) {
    for (int first = 0; first < pathCount; first += BLOCK) {
      Arrays.fill(clocks, 0);
      List<Map<Value, IntList>> writers =
          Stream.<Map<Value, IntList>>generate(HashMap::new).limit(BLOCK).toList();
      boolean begun = false;
      for (int place = 0; place < order.length; place++) {
        int node = order[place];
        if (begun) {
          mergeClocks(node);
          readsFrom.reads(node).values().forEach(read -> visitLastWriters(read, writers, action));
        }
        int path = paths[node] - first;
        if (path >= 0 && path < BLOCK) {
          begun = true;
          clocks[node * BLOCK + path] = place + 1;
          for (Value key : readsFrom.writes(node).keySet()) {
            writers.get(path).computeIfAbsent(key, item -> new IntList()).add(place);
          }
        }
      }
    }
  }

  private void mergeClocks(int node) {
    int to = node * BLOCK;
    meter.spend(1);
    for (int arc = graph.firstIn(node); arc != Digraph.NONE; arc = graph.nextIn(arc)) {
      meter.spend(8);
      int from = graph.from(arc) * BLOCK;
      for (int path = 0; path < BLOCK; path++) {
        clocks[to + path] = Math.max(clocks[to + path], clocks[from + path]);
      }
    }
  }

  private void visitLastWriters(
      Read read, List<Map<Value, IntList>> writers, ObjIntConsumer<Read> action) {
    meter.spend(BLOCK);
    for (int path = 0; path < BLOCK; path++) {
      int from =
          read.writer() == ReadsFrom.NO_TRANSACTION ? 0 : clocks[read.writer() * BLOCK + path];
      int to = clocks[read.reader() * BLOCK + path];
      IntList places = from < to ? writers.get(path).get(read.key()) : null;
      int last = places == null ? -1 : places.lastBelow(to);
      if (last >= from) {
        action.accept(read, order[last]);
      }
    }
  }
}
