package dev.lockstep.harness.internal;

import dev.lockstep.conformance.Binding;
import dev.lockstep.conformance.Cluster;
import dev.lockstep.conformance.Constants;
import dev.lockstep.conformance.Event;
import dev.lockstep.conformance.Latitude;
import dev.lockstep.conformance.Transition;
import dev.lockstep.conformance.World;
import dev.lockstep.core.Action;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.Search;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.tlc.internal.spec.SpecStep;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Runs the code along random behaviours of the spec. The code must be able to take each step,
 * unless the code has latitude (is allowed) to omit that step. After each step, the code's
 * variables must have the same values as the spec's. Simulated runs check the other direction: that
 * the code takes no steps that the spec forbids.
 *
 * <p>This class is not thread-safe.
 */
final class WalkComparison<M> {

  /**
   * The number of behaviours whose worlds are cached, because later behaviours branch off from
   * earlier ones. The shared prefix of an evicted behaviour is compared again.
   */
  private static final int MAX_CACHED_BEHAVIOURS = 1_000;

  private final Cluster<M> cluster;
  private final WorldEncoder<M> encoding;
  private final Set<String> actionsWithLatitude;
  private final SequencedMap<Long, List<World<M>>> followed = new LinkedHashMap<>();
  private long steps;
  private Optional<String> difference = Optional.empty();

  /** Creates a comparison with the constants of {@code spec}, which may be closed afterwards. */
  WalkComparison(Spec spec, Binding<M> binding) {
    this.cluster = binding.cluster(new Constants(spec.constants())).withCountingOnlyBounds();
    this.encoding = new WorldEncoder<>(spec, binding);
    this.actionsWithLatitude =
        binding.latitude().stream().map(Latitude::action).collect(Collectors.toSet());
  }

  /**
   * Compares the code with a behaviour. The comparison ends early at a step that the code omits
   * within its latitude.
   *
   * @return the number of steps that the code has taken, counting shared prefixes only once, and
   *     the first difference, with the behaviour and step at which it occurred
   */
  WalkResult.Compared follow(Search.Behaviour behaviour) {
    if (difference.isPresent()) {
      return new WalkResult.Compared(steps, difference);
    }
    List<World<M>> parent = followed.getOrDefault(behaviour.parent(), List.of(cluster.initial()));
    List<World<M>> worlds =
        new ArrayList<>(parent.subList(0, Math.min(behaviour.shared() + 1, parent.size())));
    followed.put(behaviour.number(), worlds);
    if (followed.size() > MAX_CACHED_BEHAVIOURS) {
      followed.pollFirstEntry();
    }
    difference =
        differingVariable(cluster.initial(), behaviour.initial())
            .map(variable -> "at the start, " + variable)
            .or(() -> follow(behaviour.steps(), worlds))
            .map(text -> "behaviour " + behaviour.number() + ", " + text);
    steps += Math.max(0, worlds.size() - 1 - behaviour.shared());
    return new WalkResult.Compared(steps, difference);
  }

  private Optional<String> follow(List<SpecStep> run, List<World<M>> worlds) {
    for (SpecStep step : run.subList(worlds.size() - 1, run.size())) {
      Optional<String> problem;
      try {
        int before = worlds.size();
        problem = take(step, worlds);
        if (problem.isEmpty() && worlds.size() == before) {
          if (actionsWithLatitude.contains(step.action().name())) {
            return Optional.empty();
          }
          problem = Optional.of("the code does not take it");
        }
      } catch (RuntimeException e) {
        problem = Optional.of("the code fails: " + e);
      }
      if (problem.isPresent()) {
        return Optional.of(
            "step %d, %s: %s".formatted(worlds.size(), step.action(), problem.get()));
      }
    }
    return Optional.empty();
  }

  /**
   * Takes a step and appends the resulting world to {@code worlds}, or returns how that world
   * differs from the spec. It does neither if the code does not take the step.
   */
  private Optional<String> take(SpecStep step, List<World<M>> worlds) {
    ActionCall call = step.action();
    World<M> world = worlds.getLast();
    Optional<String> problem = Optional.empty();
    for (Event<M> event : likelyFirst(cluster.events(world), call)) {
      Optional<Transition<M>> transition =
          cluster.apply(world, event).filter(taken -> isCall(taken.action(), call));
      if (transition.isPresent()) {
        problem = differingVariable(transition.get().target(), step.target());
        if (problem.isEmpty()) {
          worlds.add(transition.get().target());
          break;
        }
      }
    }
    return problem;
  }

  /**
   * Orders the events so that the likely causes of {@code call} come first. Hundreds of messages
   * can be in flight, and a step usually has its message as an argument.
   */
  private List<Event<M>> likelyFirst(List<Event<M>> events, ActionCall call) {
    List<Event<M>> likely = new ArrayList<>();
    List<Event<M>> others = new ArrayList<>();
    for (Event<M> event : events) {
      switch (event) {
        case Event.NetworkFault<M> fault -> {
          if (isCall(fault.action(), call)) {
            likely.addFirst(event);
          }
        }
        case Event.Deliver<M> delivery ->
            (call.arguments().contains(encoding.message(delivery.message())) ? likely : others)
                .add(event);
        default -> likely.add(event);
      }
    }
    likely.addAll(others);
    return likely;
  }

  private boolean isCall(Action action, ActionCall call) {
    return action.name().equals(call.name()) && encoding.call(action).equals(call);
  }

  /**
   * Describes the first variable that differs. Variables that only one side has are ignored,
   * because they record a history or count for a bound.
   */
  private Optional<String> differingVariable(World<M> world, SpecState state) {
    Map<String, TlaValue> inSpec = state.values();
    for (Map.Entry<String, TlaValue> inCode : encoding.values(world).entrySet()) {
      TlaValue wanted = inSpec.get(inCode.getKey());
      if (wanted != null && !wanted.equals(inCode.getValue())) {
        return Optional.of(
            "%s is %s in the code and %s in the spec"
                .formatted(inCode.getKey(), inCode.getValue(), wanted));
      }
    }
    return Optional.empty();
  }
}
