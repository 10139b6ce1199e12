package dev.lockstep.conformance.internal;

import dev.lockstep.core.NodeId;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** The names of simulated nodes: a prefix and a number from 1. */
public final class NodeIds {

  private NodeIds() {}

  /** Returns them in the order of their numbers. */
  public static List<NodeId> numbered(String prefix, int count) {
    return IntStream.rangeClosed(1, count).mapToObj(i -> new NodeId(prefix + i)).toList();
  }

  /** Returns them as a set. */
  public static SortedSet<NodeId> sorted(String prefix, int count) {
    return new TreeSet<>(numbered(prefix, count));
  }
}
