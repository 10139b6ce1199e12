package dev.lockstep.conformance;

import dev.lockstep.core.NodeId;
import java.util.Arrays;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * The state of a whole cluster, as an immutable value. It consists of the status of every node, the
 * messages in flight, and the counters of the model's {@link Bounds}.
 *
 * @param <M> the message type
 */
public final class World<M> {

  private final List<NodeId> nodes;
  private final NodeStatus[] statuses;
  private final Network<M> network;
  private final Object used;

  /** The hash code, or 0 until it is needed. Most worlds of a simulation are never hashed. */
  private int hash;

  /**
   * The cached hash codes of the statuses, or 0 where they have not been computed. A step changes
   * only one node, so the next world inherits the hash codes of the others.
   */
  private int @Nullable [] hashes;

  World(List<NodeId> nodes, NodeStatus[] statuses, Network<M> network, Object used) {
    this(nodes, statuses, null, network, used);
  }

  private World(
      List<NodeId> nodes,
      NodeStatus[] statuses,
      int @Nullable [] hashes,
      Network<M> network,
      Object used) {
    this.nodes = nodes;
    this.statuses = statuses;
    this.hashes = hashes;
    this.network = network;
    this.used = used;
  }

  /** Returns the names of the nodes, in the order of the cluster. */
  public List<NodeId> nodes() {
    return nodes;
  }

  /**
   * Returns the status of {@code node}: up with its state, or down with its durable state.
   *
   * @throws IllegalArgumentException if there is no such node
   */
  public NodeStatus status(NodeId node) {
    return status(indexOf(node));
  }

  /** Returns the status of the node with this index among {@link #nodes}. */
  public NodeStatus status(int index) {
    return statuses[index];
  }

  /** Returns the messages in flight. */
  public Network<M> network() {
    return network;
  }

  /** Returns the counters of the model's {@link Bounds}, or a constant if there are no bounds. */
  public Object used() {
    return used;
  }

  World<M> with(NodeId node, NodeStatus status, Network<M> after) {
    int index = indexOf(node);
    NodeStatus[] changed = statuses.clone();
    changed[index] = status;
    int[] known = hashes;
    if (known != null) {
      known = known.clone();
      known[index] = 0;
    }
    return new World<>(nodes, changed, known, after, used);
  }

  /** Returns this world with other messages in flight. */
  public World<M> with(Network<M> after) {
    return new World<>(nodes, statuses, hashes, after, used);
  }

  World<M> withUsed(Object after) {
    return after.equals(used) ? this : new World<>(nodes, statuses, hashes, network, after);
  }

  @SuppressWarnings("ReferenceEquality") // most names are the cluster's own objects
  private int indexOf(NodeId node) {
    for (int index = 0; index < statuses.length; index++) {
      if (nodes.get(index) == node) {
        return index;
      }
    }
    int index = nodes.indexOf(node);
    if (index < 0) {
      throw new IllegalArgumentException("no node " + node + " among " + nodes);
    }
    return index;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    if (this == other) {
      return true;
    }
    return other instanceof World<?> that
        && (hash == 0 || that.hash == 0 || hash == that.hash)
        && Arrays.equals(statuses, that.statuses)
        && network.equals(that.network)
        && used.equals(that.used);
  }

  @Override
  public int hashCode() {
    int known = hash;
    if (known == 0) {
      int[] each = hashes == null ? new int[statuses.length] : hashes;
      hashes = each;
      int all = 1;
      for (int i = 0; i < statuses.length; i++) {
        if (each[i] == 0) {
          each[i] = statuses[i].hashCode();
        }
        all = 31 * all + each[i];
      }
      known = 31 * (31 * all + network.hashCode()) + used.hashCode();
      hash = known;
    }
    return known;
  }

  @Override
  public String toString() {
    StringJoiner text = new StringJoiner(", ", "World[", "]");
    for (int i = 0; i < statuses.length; i++) {
      text.add(nodes.get(i) + "=" + statuses[i]);
    }
    return text.add("network=" + network).toString();
  }
}
