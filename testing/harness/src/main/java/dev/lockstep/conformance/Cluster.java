package dev.lockstep.conformance;

import dev.lockstep.core.Action;
import dev.lockstep.core.Core;
import dev.lockstep.core.DurableCore;
import dev.lockstep.core.NoMessage;
import dev.lockstep.core.NodeId;
import dev.lockstep.core.Step;
import dev.lockstep.harness.internal.LoadedModel;
import dev.lockstep.harness.internal.ModelBounds;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A system of nodes, each running a protocol core, with a network between them. A cluster is the
 * code's counterpart of a TLA+ model, and makes no choices itself. For a given world (a state of
 * the whole cluster), it lists every event that may happen next and the world that results. An
 * exhaustive search follows all of these events, and a simulator picks one.
 *
 * <p>A step is atomic: the node's state, its durable part and the messages change together. After a
 * crash, a node keeps only the value that {@link DurableCore#durable} returns.
 *
 * <p>Instances are immutable and thread-safe.
 *
 * @param <M> the message type
 */
public final class Cluster<M> {

  /** The initial capacity of a list of steps, which most worlds do not exceed. */
  private static final int TYPICAL_STEPS = 32;

  private final Map<NodeId, Node<?, ?, M>> nodes;
  private final World<M> initial;
  private final Bounds<M, Object> bounds;
  private final Set<String> without;
  private final @Nullable Replacement<?, M> replacement;

  private Cluster(
      Map<NodeId, Node<?, ?, M>> nodes,
      World<M> initial,
      Bounds<M, Object> bounds,
      Set<String> without,
      @Nullable Replacement<?, M> replacement) {
    this.nodes = nodes;
    this.initial = initial;
    this.bounds = bounds;
    this.without = without;
    this.replacement = replacement;
  }

  /** Returns a builder for a cluster on {@code network}, which has no message in flight yet. */
  public static <M> Builder<M> on(Network<M> network) {
    return new Builder<>(network);
  }

  /** Returns a builder for a cluster whose nodes send no messages. */
  public static Builder<NoMessage> withoutMessages() {
    return Cluster.<NoMessage>on(MessageSet.to(message -> List.of()));
  }

  /**
   * Returns a copy of this cluster in which the named actions never happen, for example for a model
   * without crashes or message loss.
   */
  public Cluster<M> without(Collection<String> actions) {
    Set<String> all = new TreeSet<>(without);
    all.addAll(actions);
    return new Cluster<>(nodes, initial, bounds, all, replacement);
  }

  /**
   * Returns a copy of this cluster that starts in {@code world}. It corresponds to a model that
   * starts in the middle of a run.
   *
   * @param world a world of a cluster with the same nodes
   */
  public Cluster<M> startingIn(World<M> world) {
    if (!world.nodes().equals(nodes())) {
      throw new IllegalArgumentException(world.nodes() + " are not the nodes " + nodes());
    }
    return new Cluster<>(nodes, world.withUsed(bounds.initial()), bounds, without, replacement);
  }

  /**
   * Returns a copy of this cluster in which an action has a different result. This injects a bug,
   * in order to test whether the checks detect it.
   *
   * @param core the class of the cores that take the action
   * @param action the name of the action
   * @param wrong maps the step that the core takes to the step that replaces it
   * @param <S> the state type of these cores
   */
  public <S> Cluster<M> replacing(
      Class<? extends Core<S, ?, M>> core, String action, UnaryOperator<Step<S, M>> wrong) {
    return new Cluster<>(
        nodes,
        initial,
        bounds,
        without,
        new Replacement<>(core, action, (status, step) -> wrong.apply(step)));
  }

  /**
   * Returns a copy of this cluster in which an action has a different result that depends on the
   * node's previous state.
   *
   * @param core the class of the cores that take the action
   * @param action the name of the action; it must not be a restart, because a node that is down has
   *     no previous state
   * @param wrong maps the previous state and the step that the core takes to the step that replaces
   *     it
   * @param <S> the state type of these cores
   */
  @SuppressWarnings("unchecked") // a core of this class has a state of type S
  public <S> Cluster<M> replacing(
      Class<? extends Core<S, ?, M>> core,
      String action,
      BiFunction<S, Step<S, M>, Step<S, M>> wrong) {
    return new Cluster<>(
        nodes,
        initial,
        bounds,
        without,
        new Replacement<S, M>(
            core, action, (status, step) -> wrong.apply((S) stateOf(status, action), step)));
  }

  private static Object stateOf(NodeStatus status, String action) {
    return switch (status) {
      case NodeStatus.Up(Object state) -> state;
      case NodeStatus.Down ignored ->
          throw new IllegalArgumentException("a node is down before it takes " + action);
    };
  }

  /**
   * Returns a copy of this cluster with bounds that always apply, and that replace the model's
   * bounds in a {@link LoadedModel}. This is necessary if the model counts in variables of its own,
   * and it is faster than evaluating the bounds in the spec.
   */
  @SuppressWarnings("unchecked") // the counts are created and read only by these bounds
  public <U> Cluster<M> bounded(Bounds<M, U> within) {
    Bounds<M, Object> own = (Bounds<M, Object>) within;
    return new Cluster<>(nodes, initial.withUsed(own.initial()), own, without, replacement);
  }

  /**
   * Returns a copy of this cluster with bounds for simulations and scenarios. In a {@link
   * LoadedModel} that bounds an action or has a constraint, the model's bounds apply instead.
   */
  public <U> Cluster<M> boundedOutsideModels(Bounds<M, U> within) {
    return bounded(new FallbackBounds<>(within));
  }

  /** Returns this cluster with the bounds of a model, unless it has bounds that always apply. */
  public Cluster<M> withModelBounds(ModelBounds<M> ofModel) {
    return bounds instanceof Unbounded || bounds instanceof FallbackBounds
        ? bounded(new BoundsInModel<>(ofModel, bounds))
        : this;
  }

  /**
   * Returns a copy of this cluster whose bounds forbid no step, but still keep the counts that the
   * variables of a model need.
   */
  public Cluster<M> withCountingOnlyBounds() {
    return bounded(new CountingOnlyBounds<>(bounds));
  }

  /** Returns the bounds of the model, if they apply to this cluster. */
  public Optional<ModelBounds<M>> modelBounds() {
    return bounds instanceof BoundsInModel<M> in ? Optional.of(in.ofModel()) : Optional.empty();
  }

  /** Returns the names of the actions that never happen in this cluster. */
  public Set<String> leftOut() {
    return Collections.unmodifiableSet(without);
  }

  /** Returns the initial world, in which normally all nodes start for the first time. */
  public World<M> initial() {
    return initial;
  }

  /** Returns the names of the nodes, in the order in which they were added. */
  public List<NodeId> nodes() {
    return initial.nodes();
  }

  /**
   * Returns the core of {@code node}.
   *
   * @throws IllegalArgumentException if there is no such node
   */
  public Core<?, ?, M> core(NodeId node) {
    return node(node).core();
  }

  /**
   * Returns the durable state of {@code node}, whether the node is up or down.
   *
   * @throws IllegalArgumentException if there is no such node, or it never crashes
   */
  public Object durable(World<M> world, NodeId node) {
    return switch (world.status(node)) {
      case NodeStatus.Up(Object state) -> recovery(node).durable(state);
      case NodeStatus.Down(Object durable) -> durable;
    };
  }

  /**
   * Returns the local inputs (timers and choices of the application) that {@code node} may receive
   * in {@code world}, in a fixed order. Some of them may have no effect. A node that is down has
   * none.
   */
  public List<?> localInputs(World<M> world, NodeId node) {
    return switch (world.status(node)) {
      case NodeStatus.Up(Object state) -> node(node).localInputs(state);
      case NodeStatus.Down ignored -> List.of();
    };
  }

  /**
   * Returns the events that may happen in {@code world}, in a fixed order. Some of them may have no
   * effect.
   */
  public List<Event<M>> events(World<M> world) {
    List<Event<M>> events = new ArrayList<>();
    for (Network.Delivery<M> delivery : world.network().deliveries()) {
      if (world.status(delivery.to()) instanceof NodeStatus.Up) {
        events.add(new Event.Deliver<>(delivery.to(), delivery.message()));
      }
    }
    for (Node<?, ?, M> node : nodes.values()) {
      switch (world.status(node.id())) {
        case NodeStatus.Up(Object state) -> {
          for (Object input : node.localInputs(state)) {
            events.add(new Event.Local<>(node.id(), input));
          }
          if (node.recovery().isPresent()) {
            events.add(new Event.Crash<>(node.id()));
          }
        }
        case NodeStatus.Down ignored -> events.add(new Event.Restart<>(node.id()));
      }
    }
    for (Network.Fault<M> fault : world.network().faults()) {
      events.add(new Event.NetworkFault<>(fault.action()));
    }
    return events;
  }

  /**
   * Applies {@code event} to {@code world}.
   *
   * @return the step, or empty if the event has no effect because the core has no action for it, or
   *     because the bounds or {@link #without} forbid it
   * @throws IllegalArgumentException if the event cannot happen in {@code world}
   */
  public Optional<Transition<M>> apply(World<M> world, Event<M> event) {
    return Optional.ofNullable(
        switch (event) {
          case Event.Deliver<M>(NodeId to, M message) ->
              deliver(world, new Network.Delivery<>(to, message), upState(world, to));
          case Event.Local<M>(NodeId id, Object input) ->
              local(world, node(id), upState(world, id), input);
          case Event.Crash<M>(NodeId id) ->
              crash(world, event, id, recovery(id).durable(upState(world, id)));
          case Event.CrashLosing<M>(NodeId id, Object durableState) -> {
            upState(world, id);
            yield crash(world, event, id, durableState);
          }
          case Event.Restart<M>(NodeId id) -> {
            if (!(world.status(id) instanceof NodeStatus.Down(Object durable))) {
              throw new IllegalArgumentException(id + " is not down in " + world);
            }
            yield restart(world, id, durable);
          }
          case Event.NetworkFault<M>(Action action) ->
              fault(
                  world,
                  action,
                  world.network().after(action).orElseThrow(() -> impossibleEvent(event, world)));
        });
  }

  /** Returns every step from {@code world}, in the order of {@link #events}. */
  public List<Transition<M>> transitions(World<M> world) {
    List<Transition<M>> all = new ArrayList<>(TYPICAL_STEPS);
    for (Network.Delivery<M> delivery : world.network().deliveries()) {
      if (world.status(delivery.to()) instanceof NodeStatus.Up up) {
        addIfPresent(all, deliver(world, delivery, up.state()));
      }
    }
    for (Node<?, ?, M> node : nodes.values()) {
      addOwnSteps(all, world, node);
    }
    for (Network.Fault<M> fault : world.network().faults()) {
      addIfPresent(all, fault(world, fault.action(), fault.after()));
    }
    return all;
  }

  private void addOwnSteps(List<Transition<M>> all, World<M> world, Node<?, ?, M> node) {
    NodeId id = node.id();
    NodeStatus status = world.status(id);
    if (status instanceof NodeStatus.Up up) {
      for (Object input : node.localInputs(up.state())) {
        addIfPresent(all, local(world, node, up.state(), input));
      }
      if (node.recovery().isPresent()) {
        Object durable = node.recovery().get().durable(up.state());
        addIfPresent(all, crash(world, new Event.Crash<>(id), id, durable));
      }
    } else {
      addIfPresent(all, restart(world, id, status.held()));
    }
  }

  private void addIfPresent(List<Transition<M>> all, @Nullable Transition<M> transition) {
    if (transition != null) {
      all.add(transition);
    }
  }

  private @Nullable Transition<M> deliver(
      World<M> world, Network.Delivery<M> delivery, Object state) {
    NodeId to = delivery.to();
    Step<?, M> step = node(to).deliver(state, delivery.message()).orElse(null);
    if (step == null) {
      return null;
    }
    Event<M> event = new Event.Deliver<>(to, delivery.message());
    return transition(world, event, step, to, world.network().receive(delivery));
  }

  private @Nullable Transition<M> local(
      World<M> world, Node<?, ?, M> node, Object state, Object input) {
    Step<?, M> step = node.step(state, input).orElse(null);
    return step == null
        ? null
        : transition(world, new Event.Local<>(node.id(), input), step, node.id(), world.network());
  }

  private @Nullable Transition<M> crash(
      World<M> world, Event<M> event, NodeId id, Object durableState) {
    return transitionIfAllowed(
        world,
        event,
        recovery(id).crash(),
        List.of(),
        world.with(id, new NodeStatus.Down(durableState), world.network()));
  }

  private @Nullable Transition<M> restart(World<M> world, NodeId id, Object durable) {
    return transition(
        world, new Event.Restart<>(id), recovery(id).restart(durable), id, world.network());
  }

  private @Nullable Transition<M> fault(World<M> world, Action action, Network<M> after) {
    return transitionIfAllowed(
        world, new Event.NetworkFault<>(action), action, List.of(), world.with(after));
  }

  private @Nullable Transition<M> transition(
      World<M> world, Event<M> event, Step<?, M> original, NodeId id, Network<M> received) {
    Step<?, M> step =
        replacement == null ? original : replacement.apply(core(id), world.status(id), original);
    Network<M> after = received.send(id, step.messages());
    return transitionIfAllowed(
        world,
        event,
        step.action(),
        step.messages(),
        world.with(id, new NodeStatus.Up(step.state()), after));
  }

  private @Nullable Transition<M> transitionIfAllowed(
      World<M> source, Event<M> event, Action action, List<M> sent, World<M> target) {
    if (without.contains(action.name())) {
      return null;
    }
    Object used = bounds.after(source.used(), source, action, target).orElse(null);
    return used == null ? null : new Transition<>(event, action, sent, target.withUsed(used));
  }

  /** Returns whether {@code node} may crash, and therefore has durable state. */
  public boolean isDurable(NodeId node) {
    return node(node).recovery().isPresent();
  }

  private Object upState(World<M> world, NodeId id) {
    if (world.status(id) instanceof NodeStatus.Up(Object state)) {
      return state;
    }
    throw new IllegalArgumentException(id + " is down in " + world);
  }

  private Node<?, ?, M> node(NodeId id) {
    Node<?, ?, M> node = nodes.get(id);
    if (node == null) {
      throw new IllegalArgumentException("no node " + id + " among " + nodes.keySet());
    }
    return node;
  }

  private Recovery<?, ?, M> recovery(NodeId id) {
    return node(id)
        .recovery()
        .orElseThrow(() -> new IllegalArgumentException(id + " never crashes"));
  }

  private static IllegalArgumentException impossibleEvent(Event<?> event, World<?> world) {
    return new IllegalArgumentException(event + " cannot happen in " + world);
  }

  /**
   * A node and its core, whose type parameters are hidden from the rest of the cluster. A world
   * holds states as plain objects. The casts are safe because a state is passed only to the node
   * that created it.
   */
  private record Node<S, I, M>(
      NodeId id, Core<S, I, M> core, Optional<Recovery<S, ?, M>> recovery) {

    @SuppressWarnings("unchecked")
    List<I> localInputs(Object state) {
      return core.localInputs((S) state);
    }

    @SuppressWarnings("unchecked")
    Optional<Step<S, M>> deliver(Object state, M message) {
      return core.step((S) state, core.delivery(message));
    }

    @SuppressWarnings("unchecked")
    Optional<Step<S, M>> step(Object state, Object input) {
      return core.step((S) state, (I) input);
    }
  }

  private record Unbounded<M>() implements Bounds<M, Object> {

    @Override
    public Object initial() {
      return "unbounded";
    }

    @Override
    public Optional<Object> after(Object used, World<M> source, Action action, World<M> target) {
      return Optional.of(used);
    }
  }

  private record CountingOnlyBounds<M, U>(Bounds<M, U> within) implements Bounds<M, U> {

    @Override
    public U initial() {
      return within.initial();
    }

    @Override
    public Optional<U> after(U used, World<M> source, Action action, World<M> target) {
      return Optional.of(within.after(used, source, action, target).orElse(used));
    }
  }

  /** Bounds that apply only if no model provides its own. */
  private record FallbackBounds<M, U>(Bounds<M, U> within) implements Bounds<M, U> {

    @Override
    public U initial() {
      return within.initial();
    }

    @Override
    public Optional<U> after(U used, World<M> source, Action action, World<M> target) {
      return within.after(used, source, action, target);
    }
  }

  /** The bounds of a model, together with the bounds that apply again after the model is closed. */
  private record BoundsInModel<M>(ModelBounds<M> ofModel, Bounds<M, Object> outside)
      implements Bounds<M, Object> {

    @Override
    public Object initial() {
      return outside.initial();
    }

    @Override
    public Optional<Object> after(Object used, World<M> source, Action action, World<M> target) {
      if (ofModel.isClosed()) {
        return outside.after(used, source, action, target);
      }
      return ofModel.allows(source, action) ? Optional.of(used) : Optional.empty();
    }
  }

  /** Replaces the result of an action with a wrong one. */
  private record Replacement<S, M>(
      Class<? extends Core<S, ?, M>> core,
      String action,
      BiFunction<NodeStatus, Step<S, M>, Step<S, M>> wrong) {

    @SuppressWarnings("unchecked") // a core of this class has steps with states of type S
    Step<?, M> apply(Core<?, ?, M> taker, NodeStatus before, Step<?, M> step) {
      return core.isInstance(taker) && step.action().name().equals(action)
          ? wrong.apply(before, (Step<S, M>) step)
          : step;
    }
  }

  /**
   * The crash action and the restart of a node that may crash. Types are hidden as in {@link Node}.
   */
  private record Recovery<S, D, M>(DurableCore<S, D, ?, M> core, Action crash) {

    @SuppressWarnings("unchecked")
    Object durable(Object state) {
      return core.durable((S) state);
    }

    @SuppressWarnings("unchecked")
    Step<S, M> restart(Object durable) {
      return core.restart((D) durable);
    }
  }

  /**
   * Builds a cluster.
   *
   * @param <M> the message type
   */
  public static final class Builder<M> {

    private final Network<M> network;
    private final Map<NodeId, Node<?, ?, M>> nodes = new LinkedHashMap<>();

    private Builder(Network<M> network) {
      this.network = network;
    }

    /** Adds a node that never crashes. */
    public <S, I> Builder<M> node(NodeId id, Core<S, I, M> core) {
      return add(new Node<>(id, core, Optional.empty()));
    }

    /**
     * Adds a node that may crash.
     *
     * @param crash the spec's action for a crash of this node
     */
    public <S, D, I> Builder<M> node(NodeId id, DurableCore<S, D, I, M> core, Action crash) {
      return add(new Node<>(id, core, Optional.of(new Recovery<>(core, crash))));
    }

    /** Builds the cluster. */
    public Cluster<M> build() {
      if (nodes.isEmpty()) {
        throw new IllegalStateException("a cluster needs a node");
      }
      Bounds<M, Object> bounds = new Unbounded<>();
      World<M> initial =
          new World<>(
              List.copyOf(nodes.keySet()),
              nodes.values().stream()
                  .map(node -> (NodeStatus) new NodeStatus.Up(node.core().initial()))
                  .toArray(NodeStatus[]::new),
              network,
              bounds.initial());
      return new Cluster<>(new LinkedHashMap<>(nodes), initial, bounds, Set.of(), null);
    }

    private Builder<M> add(Node<?, ?, M> node) {
      if (nodes.putIfAbsent(node.id(), node) != null) {
        throw new IllegalArgumentException("two nodes named " + node.id());
      }
      return this;
    }
  }
}
