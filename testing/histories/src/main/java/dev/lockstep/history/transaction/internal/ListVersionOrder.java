package dev.lockstep.history.transaction.internal;

import dev.lockstep.history.Value;
import dev.lockstep.history.internal.graph.BudgetMeter;
import dev.lockstep.history.transaction.internal.TransactionReader.Write;
import dev.lockstep.history.transaction.internal.polygraph.DependencyEdge;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * The observed versions of one list, from which the dependencies on that list are derived.
 *
 * @param reads all reads of the list
 * @param agree whether every read is a prefix of all longer ones
 */
record ListVersionOrder(
    DependencyGraph graph,
    Value key,
    Map<Value, Write> writes,
    List<Version> reads,
    boolean agree) {

  /** The contents of the list as one transaction read it. */
  record Version(int reader, List<Value> elements) {}

  /**
   * The committed transactions whose appends were never read, each with one of its elements, and
   * the join node that precedes them all.
   */
  private record UnreadAppends(int join, Map<Integer, Value> writers) {}

  /** Adds the dependencies to the graph. */
  void addEdges(BudgetMeter meter) {
    reads.forEach(read -> meter.spend(10 + (agree ? 0 : read.elements().size())));
    reads.forEach(this::addReadEdge);
    IntPredicate returnedOk = node -> graph.transaction(node).operation().isOk();
    // Use only elements of transactions that returned ok. At a level that lets reads disagree,
    // other elements may have disappeared and reappeared.
    List<List<Value>> certain =
        agree
            ? List.of(
                writtenBy(longest(reads.stream().map(Version::elements).toList()), returnedOk))
            : reads.stream().map(read -> writtenBy(read.elements(), returnedOk)).toList();
    List<Value> order = longest(certain);
    if (!certain.stream().allMatch(read -> order.subList(0, read.size()).equals(read))) {
      addWriteEdgesPerRead(certain);
      return;
    }
    UnreadAppends end = addWriteEdges(order, returnedOk, DependencyEdge.Type.WW);
    if (!agree) {
      return;
    }
    List<Value> all = longest(reads.stream().map(Version::elements).toList());
    if (writes.values().stream().anyMatch(write -> isPendingButObserved(write.transaction()))) {
      end =
          addWriteEdges(
              writtenBy(all, graph::isCommitted), graph::isCommitted, DependencyEdge.Type.WW_SEEN);
    }
    addAntiDependencies(all, end);
  }

  /**
   * Adds the write-write edges of each read separately. Even reads that disagree with each other
   * show which write followed which.
   */
  private void addWriteEdgesPerRead(List<List<Value>> lists) {
    Set<List<Value>> drawn = new HashSet<>();
    for (List<Value> list : lists) {
      for (int i = 1; i < list.size(); i++) {
        Value before = list.get(i - 1);
        Value after = list.get(i);
        if (drawn.add(List.of(before, after))) {
          graph.add(writer(before), writer(after), DependencyEdge.Type.WW, key, before, after);
        }
      }
    }
  }

  private boolean isPendingButObserved(int node) {
    return graph.isCommitted(node) && !graph.transaction(node).operation().isOk();
  }

  private static List<Value> longest(List<List<Value>> lists) {
    return lists.stream().max(Comparator.comparingInt(List::size)).orElse(List.of());
  }

  /** Returns the distinct elements that were appended by the selected transactions. */
  private List<Value> writtenBy(List<Value> elements, IntPredicate writers) {
    return elements.stream().distinct().filter(element -> isWrittenBy(element, writers)).toList();
  }

  private boolean isWrittenBy(Value element, IntPredicate writers) {
    Write write = writes.get(element);
    return write != null && writers.test(write.transaction());
  }

  private int writer(Value element) {
    Write write = writes.get(element);
    return write == null ? -1 : write.transaction();
  }

  private void addReadEdge(Version read) {
    if (!read.elements().isEmpty()) {
      Value last = read.elements().getLast();
      if (writes.containsKey(last)) {
        graph.add(writer(last), read.reader(), DependencyEdge.Type.WR, key, last, last);
      }
    }
  }

  /** Adds write-write edges along the given order, and from its end to the unread appends. */
  private UnreadAppends addWriteEdges(
      List<Value> order, IntPredicate committed, DependencyEdge.Type type) {
    for (int i = 1; i < order.size(); i++) {
      Value before = order.get(i - 1);
      Value after = order.get(i);
      if (type == DependencyEdge.Type.WW
          || isPendingButObserved(writer(before))
          || isPendingButObserved(writer(after))) {
        graph.add(writer(before), writer(after), type, key, before, after);
      }
    }
    Set<Value> read = new HashSet<>(order);
    Map<Integer, Value> unread = new LinkedHashMap<>();
    writes.forEach(
        (element, write) -> {
          if (!read.contains(element) && committed.test(write.transaction())) {
            unread.putIfAbsent(write.transaction(), element);
          }
        });
    int join = graph.addJoinNode();
    unread.forEach((writer, element) -> graph.add(join, writer, type, key, Value.Nil.NIL, element));
    if (!order.isEmpty()) {
      Value last = order.getLast();
      if (unread.containsKey(writer(last))) {
        unread.forEach(
            (other, element) -> graph.add(writer(last), other, type, key, last, element));
      } else {
        graph.add(writer(last), join, type, key, last, Value.Nil.NIL);
      }
    }
    return new UnreadAppends(join, unread);
  }

  /** Adds an anti-dependency from each reader to the writer of the next version. */
  private void addAntiDependencies(List<Value> order, UnreadAppends end) {
    int[] next = new int[order.size() + 1];
    next[order.size()] = order.size();
    for (int i = order.size() - 1; i >= 0; i--) {
      next[i] = isWrittenBy(order.get(i), graph::isCommitted) ? i : next[i + 1];
    }
    for (Version read : reads) {
      int length = read.elements().size();
      Value version = length == 0 ? Value.Nil.NIL : read.elements().getLast();
      if (length > 0 && writer(version) == read.reader()) {
        // The reader wrote this version, so a write-write edge already leads to the next writer.
        continue;
      }
      if (next[length] < order.size()) {
        Value after = order.get(next[length]);
        // A duplicate element is reported as an anomaly of its own.
        if (!after.equals(version)) {
          graph.add(read.reader(), writer(after), DependencyEdge.Type.RW, key, version, after);
        }
      } else {
        graph.addBeforeAll(read.reader(), end.join(), end.writers(), key, version);
      }
    }
  }
}
