package dev.lockstep.scenario.internal;

import dev.lockstep.catalog.internal.Nearest;
import dev.lockstep.catalog.internal.SpecFiles;
import dev.lockstep.conformance.Binding;
import dev.lockstep.conformance.Cluster;
import dev.lockstep.conformance.Event;
import dev.lockstep.conformance.Network;
import dev.lockstep.conformance.NodeStatus;
import dev.lockstep.conformance.Transition;
import dev.lockstep.conformance.World;
import dev.lockstep.core.Action;
import dev.lockstep.core.NodeId;
import dev.lockstep.diagram.internal.Roles;
import dev.lockstep.harness.internal.SpecInvariants;
import dev.lockstep.harness.internal.WorldEncoder;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.ActionExplanation;
import dev.lockstep.tlc.internal.spec.ActionFilter;
import dev.lockstep.tlc.internal.spec.Conjunct;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.tlc.internal.spec.SpecStep;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Executes the commands of a scenario. It holds the current {@code World}, which is the state of
 * the code's nodes and network, and checks each step against the spec.
 *
 * <p>This class is not thread-safe.
 *
 * @param <M> the message type
 */
final class ScenarioExecutor<M> implements AutoCloseable {

  private final Spec spec;
  private final Binding<M> binding;
  private final WorldEncoder<M> view;
  private final Cluster<M> cluster;
  private final Set<String> networks;
  private final Optional<Audience> audience;
  private World<M> world;
  private @Nullable SpecInvariants<M> invariants;
  private @Nullable UnusedNames unused;

  ScenarioExecutor(
      Spec spec,
      Binding<M> binding,
      Cluster<M> cluster,
      SpecSource source,
      Optional<Audience> audience) {
    this.spec = spec;
    this.binding = binding;
    this.view = new WorldEncoder<>(spec, binding);
    this.cluster = cluster;
    this.world = cluster.initial();
    this.networks = new LinkedHashSet<>();
    this.audience = audience;
    audience.ifPresent(listener -> listener.begins(source, view.values(world)));
    binding
        .variables()
        .forEach(
            (name, value) -> {
              if (value.apply(world) instanceof Network) {
                networks.add(name);
              }
            });
  }

  List<String> result(Scenario.Block block) throws ScenarioException, SpecException {
    String[] words = block.command().split("\\s+", 2);
    return switch (words[0]) {
      case "state" -> state();
      case "messages" -> messages();
      case "possible" -> possible();
      case "check" -> List.of(check(block, words.length == 2 ? words[1] : ""));
      case "deliver" -> deliver(block, words.length == 2 ? words[1] : "");
      default -> step(block);
    };
  }

  private List<String> state() {
    List<String> lines = new ArrayList<>();
    valuesWithoutNetwork(world).forEach((name, value) -> lines.add(name + " = " + value));
    return lines;
  }

  private List<String> messages() {
    List<M> messages = world.network().messages();
    return messages.isEmpty()
        ? List.of("none")
        : messages.stream().map(ScenarioNotation::format).toList();
  }

  private List<String> possible() {
    Set<String> actions = new LinkedHashSet<>();
    cluster.transitions(world).forEach(step -> actions.add(ScenarioNotation.format(step.action())));
    return actions.isEmpty() ? List.of("nothing") : List.copyOf(actions);
  }

  /**
   * Returns the steps that the code can take. Of steps that differ only in names that the run has
   * not used yet, only the first is returned.
   */
  List<Choice> choices() {
    if (unused == null) {
      unused = new UnusedNames(spec.constants().values());
    }
    Set<TlaValue> fresh = unused.unusedIn(view.values(world).values());
    Set<Choice> choices = new LinkedHashSet<>();
    for (Transition<M> step : cluster.transitions(world)) {
      if (unused.areFirst(view.call(step.action()).arguments(), fresh)) {
        String command = ScenarioNotation.format(step.action());
        int end = step.action().name().length();
        choices.add(new Choice(command.substring(0, end), command.substring(end)));
      }
    }
    return List.copyOf(choices);
  }

  /** Returns an action that restores the current world. */
  Runnable mark() {
    World<M> now = world;
    return () -> world = now;
  }

  /** Returns the invariants that the models of the protocol check, and whether they hold now. */
  SequencedMap<String, Boolean> invariants(SpecFiles files) throws SpecException {
    if (invariants == null) {
      invariants = new SpecInvariants<>(files, spec, binding);
    }
    SequencedMap<String, Boolean> all = new LinkedHashMap<>();
    for (String name : invariants.names()) {
      all.put(name, invariants.holds(name, world));
    }
    return all;
  }

  /** Returns the roles of the nodes, for a diagram. */
  Roles roles(SpecFiles files, Map<String, TlaValue> start) {
    return Roles.of(files.protocol().diagram(), spec, start);
  }

  private String check(Scenario.Block block, String name) throws ScenarioException, SpecException {
    try {
      return spec.holds(name, view.state(world)) ? "holds" : "falls";
    } catch (IllegalArgumentException e) {
      throw new ScenarioException(
          block.line(),
          "'" + name + "' is not a state predicate that " + spec.module() + " defines");
    }
  }

  private List<String> deliver(Scenario.Block block, String message) throws ScenarioException {
    for (Network.Delivery<M> delivery : world.network().deliveries()) {
      if (!ScenarioNotation.areEquivalent(ScenarioNotation.format(delivery.message()), message)) {
        continue;
      }
      if (world.status(delivery.to()) instanceof NodeStatus.Down) {
        return List.of(delivery.to() + " is down");
      }
      if (cluster
          .apply(world, new Event.Deliver<>(delivery.to(), delivery.message()))
          .isPresent()) {
        throw new ScenarioException(
            block.line(),
            delivery.to() + " has a step for this message; write the name of its action instead");
      }
      return List.of("ignored by " + delivery.to());
    }
    return List.of("not in flight");
  }

  /** Takes the step of the code that the command names. */
  private List<String> step(Scenario.Block block) throws ScenarioException, SpecException {
    List<Transition<M>> steps = new ArrayList<>();
    for (Transition<M> step : cluster.transitions(world)) {
      if (ScenarioNotation.areEquivalent(ScenarioNotation.format(step.action()), block.command())
          && steps.stream().noneMatch(other -> other.target().equals(step.target()))) {
        steps.add(step);
      }
    }
    if (steps.isEmpty()) {
      return impossible(block);
    }
    if (steps.size() > 1) {
      throw new ScenarioException(
          block.line(), "the code has " + steps.size() + " different steps with this name");
    }
    return take(steps.getFirst());
  }

  private List<String> take(Transition<M> step) throws SpecException {
    World<M> before = world;
    world = step.target();
    audience.ifPresent(
        listener -> listener.takes(view.call(step.action()), view.values(step.target())));
    List<String> lines =
        new ArrayList<>(
            ScenarioNotation.changes(valuesWithoutNetwork(before), valuesWithoutNetwork(world)));
    List<M> gone = before.network().notIn(world.network());
    if (!gone.isEmpty()) {
      lines.add(
          (step.event() instanceof Event.Deliver ? "takes " : "loses ")
              + ScenarioNotation.formatList(gone));
    }
    if (!step.sent().isEmpty()) {
      lines.add("sends " + ScenarioNotation.formatList(step.sent()));
      // Messages are translated in the same way as the arguments of an action.
      Action sending = new Action("Send", List.copyOf(step.sent()));
      detailedAudience().ifPresent(listener -> listener.sends(view.call(sending).arguments()));
    }
    if (lines.isEmpty()) {
      lines.add("changes nothing");
    }
    List<String> violations = specViolations(before, step);
    if (!violations.isEmpty()) {
      detailedAudience().ifPresent(DetailedAudience::forbids);
    }
    lines.addAll(violations);
    return lines;
  }

  private Optional<DetailedAudience> detailedAudience() {
    return audience.filter(DetailedAudience.class::isInstance).map(DetailedAudience.class::cast);
  }

  /** Returns the lines that explain why the spec forbids a step, or none if the spec allows it. */
  private List<String> specViolations(World<M> before, Transition<M> step) throws SpecException {
    SpecState from = view.state(before);
    SpecState to = view.state(step.target());
    ActionCall call = view.call(step.action());
    List<SpecStep> allowed = spec.successors(from, ActionFilter.only(call));
    if (allowed.stream().anyMatch(candidate -> candidate.target().equals(to))) {
      return List.of();
    }
    List<String> lines = new ArrayList<>();
    if (allowed.isEmpty()) {
      lines.add(
          "FORBIDDEN by the spec: "
              + whyImpossible(falseGuard(from, call.toString(), call.name())));
    } else {
      lines.add("FORBIDDEN by the spec; here the code, there the spec:");
      ScenarioNotation.changes(view.values(step.target()), allowed.getFirst().target().values())
          .forEach(change -> lines.add("  " + change));
    }
    return lines;
  }

  private List<String> impossible(Scenario.Block block) throws ScenarioException, SpecException {
    String name = block.command().replaceFirst("\\(.*", "").strip();
    if (!spec.actions().containsKey(name)) {
      throw new ScenarioException(
          block.line(),
          spec.module()
              + " has no action '"
              + name
              + "'"
              + Nearest.to(name, spec.actionLabels())
                  .map(near -> "; did you mean '" + near + "'?")
                  .orElse(""));
    }
    checkInstance(block, name);
    Optional<String> guard = falseGuard(view.state(world), block.command(), name);
    String why = whyImpossible(guard);
    if (audience.orElse(null) instanceof DetailedAudience detailed) {
      detailed.isImpossible(asWritten(block, name), guard);
    }
    audience.ifPresent(listener -> listener.refuses(asWritten(block, name), why));
    return List.of("impossible: " + why);
  }

  private static ActionCall asWritten(Scenario.Block block, String name) {
    return new ActionCall(
        name,
        ScenarioNotation.arguments(block.command()).stream()
            .<TlaValue>map(TlaValue.ModelValue::new)
            .toList());
  }

  /**
   * Rejects a command that cannot be a step in any state, because it has the wrong number of
   * arguments or an unknown name as an argument.
   */
  private void checkInstance(Scenario.Block block, String name) throws ScenarioException {
    List<String> arguments = ScenarioNotation.arguments(block.command());
    List<String> parameters = spec.actions().getOrDefault(name, List.of());
    String problem = "the model has no step " + block.command();
    if (arguments.size() != parameters.size()) {
      throw new ScenarioException(
          block.line(),
          problem
              + ": it is "
              + name
              + (parameters.isEmpty() ? "" : "(" + String.join(", ", parameters) + ")"));
    }
    String constants = spec.constants().toString();
    List<String> nodes = cluster.nodes().stream().map(NodeId::name).toList();
    for (String argument : arguments) {
      boolean isName = argument.matches("[A-Za-z_]\\w*") && !argument.matches("TRUE|FALSE");
      if (isName
          && !nodes.contains(argument)
          && !Pattern.compile("\\b" + argument + "\\b").matcher(constants).find()) {
        throw new ScenarioException(
            block.line(), problem + ": " + argument + " is not in its constants, " + constants);
      }
    }
  }

  private static String whyImpossible(Optional<String> falseGuard) {
    return falseGuard.map(guard -> "not " + guard).orElse("nothing leads to it");
  }

  /** Returns the text of the first guard of an action that is false. */
  private Optional<String> falseGuard(SpecState state, String call, String name)
      throws SpecException {
    for (ActionExplanation explanation : spec.explain(state, named(name))) {
      if (ScenarioNotation.areEquivalent(
          withoutQuotes(explanation.call().toString()), withoutQuotes(call))) {
        for (Conjunct conjunct : explanation.conjuncts()) {
          if (!conjunct.truth()) {
            return Optional.of(conjunct.text());
          }
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Removes quotes, because commands write names without them even if they are strings in the spec.
   */
  private static String withoutQuotes(String call) {
    return call.replace("\"", "");
  }

  /** Returns the values of all variables except the network. */
  private Map<String, TlaValue> valuesWithoutNetwork(World<M> of) {
    Map<String, TlaValue> values = new LinkedHashMap<>(view.values(of));
    values.keySet().removeAll(networks);
    return values;
  }

  private static ActionFilter named(String action) {
    return new ActionFilter() {
      @Override
      public boolean wantsName(String name) {
        return name.equals(action);
      }

      @Override
      public boolean wants(String name, List<TlaValue> arguments) {
        return name.equals(action);
      }
    };
  }

  @Override
  public void close() {
    spec.close();
  }
}
