package dev.lockstep.harness.internal;

import dev.lockstep.conformance.NodeStatus;
import dev.lockstep.conformance.World;
import dev.lockstep.core.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/** A variable of the spec that reads only the statuses of nodes. */
public sealed interface NodeVariable<M> extends Function<World<M>, Object> {

  /** A variable that belongs to a single node. */
  record OfOne<M>(NodeId node, Function<NodeStatus, Object> value) implements NodeVariable<M> {
    @Override
    public Object apply(World<M> world) {
      return value.apply(world.status(node));
    }
  }

  /** A function from the selected nodes to values. */
  record OfEach<M>(Predicate<NodeId> nodes, Function<NodeStatus, Object> value)
      implements NodeVariable<M> {
    @Override
    public Object apply(World<M> world) {
      return function(world, values(world));
    }

    /** Returns the values in the order of the nodes. A list is cheaper to look up than a map. */
    List<Object> values(World<M> world) {
      List<NodeId> all = world.nodes();
      List<Object> values = new ArrayList<>(all.size());
      for (int node = 0; node < all.size(); node++) {
        if (nodes.test(all.get(node))) {
          values.add(value.apply(world.status(node)));
        }
      }
      return values;
    }

    /** Returns the function that has the given {@link #values}. */
    Map<NodeId, Object> function(World<M> world, List<?> values) {
      Map<NodeId, Object> function = new TreeMap<>();
      for (NodeId node : world.nodes()) {
        if (nodes.test(node)) {
          function.put(node, values.get(function.size()));
        }
      }
      return function;
    }
  }
}
