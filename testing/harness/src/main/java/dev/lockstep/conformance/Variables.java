package dev.lockstep.conformance;

import dev.lockstep.core.NodeId;
import dev.lockstep.harness.internal.NodeVariable;
import dev.lockstep.harness.internal.WorldEncoder;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Builds the result of {@link Binding#variables}, which maps a world to the spec's variables. Add
 * the variables in the order of the spec. Each takes its value from all nodes of one kind, from a
 * single node, or from the network.
 *
 * <p>The shortest form uses a state record whose components are named like the variables:
 *
 * <pre>{@code
 * new Variables<Message>().eachOf(State.class).network("msgs").build();
 * }</pre>
 *
 * <p>Otherwise, add the variables one by one:
 *
 * <pre>{@code
 * new Variables<Message>()
 *     .each("rmState", rm, Participant.State.class, Participant.State::rmState, log -> "crashed")
 *     .one("tmState", TM, Coordinator.State.class, Coordinator.State::tmState, log -> "crashed")
 *     .network("msgs")
 *     .build();
 * }</pre>
 *
 * @param <M> the message type of the protocol
 */
public final class Variables<M> {

  private final SequencedMap<String, Function<World<M>, Object>> variables = new LinkedHashMap<>();

  /** Creates a builder without variables. */
  public Variables() {}

  /**
   * Adds a variable that is a function from nodes to values.
   *
   * @param nodes selects the nodes in the domain of the function
   * @param type the state class of their core
   * @param up computes the value of a node that is up from its state
   * @param down computes the value of a node that is down from its durable state
   */
  public <S> Variables<M> each(
      String name,
      Predicate<NodeId> nodes,
      Class<S> type,
      Function<S, Object> up,
      Function<Object, Object> down) {
    return variable(
        name, new NodeVariable.OfEach<>(nodes, status -> value(status, type, up, down)));
  }

  /** Adds a variable that is a function from all nodes to values. The nodes must never crash. */
  public <S> Variables<M> each(String name, Class<S> type, Function<S, Object> up) {
    return each(name, node -> true, type, up, durable -> neverDown(name));
  }

  /**
   * Adds a variable that belongs to one node.
   *
   * @param type the state class of the node's core
   * @param up computes the value from the node's state while it is up
   * @param down computes the value from the node's durable state while it is down
   */
  public <S> Variables<M> one(
      String name,
      NodeId node,
      Class<S> type,
      Function<S, Object> up,
      Function<Object, Object> down) {
    return variable(name, new NodeVariable.OfOne<>(node, status -> value(status, type, up, down)));
  }

  /** Adds a variable that belongs to one node, which must never crash. */
  public <S> Variables<M> one(String name, NodeId node, Class<S> type, Function<S, Object> up) {
    return one(name, node, type, up, durable -> neverDown(name));
  }

  /**
   * Returns the variables that describe {@code node}: those that belong to it, and the functions
   * that have it in their domain.
   *
   * @param variables the variables of a binding
   * @param world any world of the cluster
   * @return a map from the name of each such variable to whether it is a function from nodes
   */
  public static <M> SequencedMap<String, Boolean> seenBy(
      NodeId node, SequencedMap<String, Function<World<M>, Object>> variables, World<M> world) {
    SequencedMap<String, Boolean> seen = new LinkedHashMap<>();
    variables.forEach(
        (name, variable) -> {
          if (variable instanceof NodeVariable.OfOne<M> own) {
            if (own.node().equals(node)) {
              seen.put(name, false);
            }
          } else if (variable.apply(world) instanceof Map<?, ?> function
              && function.containsKey(node)) {
            seen.put(name, true);
          }
        });
    return seen;
  }

  /**
   * Adds a variable for each component of the nodes' state record. Each variable has the
   * component's name and is a function from all nodes, which must never crash.
   */
  public <S extends Record> Variables<M> eachOf(Class<S> type) {
    components(type).forEach((name, component) -> each(name, type, component));
    return this;
  }

  /**
   * Adds a variable for each component of the state record of the selected nodes. Each variable has
   * the component's name and is a function from these nodes. While a node is down, the value comes
   * from the component of the same name in its durable state.
   */
  public <S extends Record> Variables<M> eachOf(Predicate<NodeId> nodes, Class<S> type) {
    components(type).forEach((name, component) -> each(name, nodes, type, component, onDisk(name)));
    return this;
  }

  /**
   * Adds a variable for each component of the nodes' durable state. Each variable has the
   * component's name and is a function from all nodes, whether they are up or down.
   *
   * @param type the state class of their core
   * @param disk returns the part of a state that survives a crash
   * @param durable the class of that part
   */
  public <S, D extends Record> Variables<M> eachOnDisk(
      Class<S> type, Function<S, D> disk, Class<D> durable) {
    components(durable)
        .forEach(
            (name, component) ->
                each(
                    name,
                    node -> true,
                    type,
                    disk.andThen(component),
                    held -> component.apply(durable.cast(held))));
    return this;
  }

  /**
   * Adds a variable for each component of the state record of one node. While the node is down, the
   * value comes from the component of the same name in its durable state.
   */
  public <S extends Record> Variables<M> oneOf(NodeId node, Class<S> type) {
    components(type).forEach((name, component) -> one(name, node, type, component, onDisk(name)));
    return this;
  }

  private static <S extends Record> SequencedMap<String, Function<S, Object>> components(
      Class<S> type) {
    SequencedMap<String, Function<S, Object>> components = new LinkedHashMap<>();
    for (RecordComponent component : type.getRecordComponents()) {
      Method accessor = component.getAccessor();
      accessor.setAccessible(true);
      components.put(component.getName(), state -> read(accessor, state));
    }
    return components;
  }

  private static Function<Object, Object> onDisk(String name) {
    return durable -> {
      for (RecordComponent component :
          durable instanceof Record
              ? durable.getClass().getRecordComponents()
              : new RecordComponent[0]) {
        if (component.getName().equals(name)) {
          component.getAccessor().setAccessible(true);
          return read(component.getAccessor(), durable);
        }
      }
      return neverDown(name);
    };
  }

  private static Object read(Method accessor, Object from) {
    try {
      return accessor.invoke(from);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("a component of a record cannot be read: " + accessor, e);
    }
  }

  /** Adds the variable that holds the messages in flight. */
  public Variables<M> network(String name) {
    return variable(name, new WorldEncoder.NetworkVariable<>());
  }

  /** Adds any other variable. */
  public Variables<M> variable(String name, Function<World<M>, Object> value) {
    if (variables.putIfAbsent(name, value) != null) {
      throw new IllegalArgumentException("two variables named " + name);
    }
    return this;
  }

  /** Returns the variables. */
  public SequencedMap<String, Function<World<M>, Object>> build() {
    return Collections.unmodifiableSequencedMap(new LinkedHashMap<>(variables));
  }

  private static <S> Object value(
      NodeStatus status, Class<S> type, Function<S, Object> up, Function<Object, Object> down) {
    return switch (status) {
      case NodeStatus.Up(Object state) -> up.apply(type.cast(state));
      case NodeStatus.Down(Object durable) -> down.apply(durable);
    };
  }

  private static Object neverDown(String name) {
    throw new IllegalArgumentException(
        "a node is down, but the variable " + name + " has no value for that");
  }
}
