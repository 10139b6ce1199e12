package dev.lockstep.site.internal.playground;

import dev.lockstep.catalog.internal.Diagram;
import dev.lockstep.diagram.internal.Exchange;
import dev.lockstep.diagram.internal.Roles;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.sessions.Guards;
import dev.lockstep.tlc.internal.sessions.InspectableSpec;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.ActionFilter;
import dev.lockstep.tlc.internal.spec.Configuration;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.tlc.internal.spec.SpecStep;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds out what the reader can do in a state. The possible steps are those of the model. The other
 * instances of the protocol's own actions are examined without the model's bounds: if a guard is
 * false, the protocol refuses the step, and otherwise only a bound stops it.
 */
final class StepFinder {

  private static final String LEFT_OUT = "This model leaves out this step.";

  private final Spec spec;
  private final Optional<Diagram> diagram;
  private final Roles roles;
  private final Definitions definitions;
  private final Captions captions;
  private final Guards model;
  private final Guards protocol;
  private final Guards withoutBounds;
  private final String beyondConstraints;
  private final Mode mode;
  private final Map<ActionCall, Call> calls = new HashMap<>();

  /**
   * Creates a finder.
   *
   * @param specification the name of the protocol's own behaviour formula, if it is known
   * @param bounds the definitions that the configuration replaces in order to bound the model
   */
  StepFinder(
      Spec spec,
      Configuration configuration,
      Optional<Diagram> diagram,
      Roles roles,
      Definitions definitions,
      Optional<String> specification,
      Set<String> bounds,
      Mode mode) {
    this.mode = mode;
    this.spec = spec;
    this.diagram = diagram;
    this.roles = roles;
    this.definitions = definitions;
    this.captions = new Captions((InspectableSpec) spec, definitions);
    InspectableSpec inspectable = (InspectableSpec) spec;
    this.model = inspectable.modelGuards();
    this.protocol = inspectable.protocolGuards(specification, bounds);
    this.withoutBounds = inspectable.protocolGuards(Optional.empty(), bounds);
    List<String> constraints =
        Stream.of("CONSTRAINT", "ACTION_CONSTRAINT")
            .flatMap(keyword -> configuration.names(keyword).stream())
            .toList();
    this.beyondConstraints =
        explained(
            (mode.stopsAtConstraints() ? "The step would violate" : "This step violates")
                + " the model's bound "
                + String.join(" or ", constraints)
                + ".",
            constraints.size() == 1 ? constraints.getFirst() : "");
  }

  /** Returns the parameter names of the actions, by the names that their steps have. */
  Map<String, List<String>> actions() {
    SortedMap<String, List<String>> written = model.actions();
    Map<String, List<String>> plain = new LinkedHashMap<>();
    written.forEach(
        (name, parameters) ->
            plain.put(
                mode.plainName(name), written.getOrDefault(mode.plainName(name), parameters)));
    return plain;
  }

  /** Returns the model's steps with the wanted ids. Each costs a pass over all messages. */
  List<Choices.Edge> possible(SpecState state, Predicate<String> isWanted) throws SpecException {
    return new Search(state, isWanted).possible;
  }

  /** Returns all steps from a state: the possible, the bounded and the refused ones. */
  Choices choices(SpecState state) throws SpecException {
    return new Search(state, _ -> true).withObstacles();
  }

  /** Returns the step of an edge from a state, with its caption. */
  Step captioned(SpecState state, Choices.Edge edge) throws SpecException {
    return new Search(state, edge.step().id()::equals).withCaption(edge);
  }

  private String explained(String sentence, String definition) {
    return (sentence + " " + definitions.comment(definition)).strip();
  }

  private Call call(ActionCall written) {
    ActionCall plain =
        mode.isOfModel(written.name())
            ? new ActionCall(mode.plainName(written.name()), written.arguments())
            : written;
    return calls.computeIfAbsent(
        plain, added -> new Call(added, roles.kind(added), roles.lane(added)));
  }

  /** Returns whether an action may receive a message that is not among its arguments. */
  private boolean mayReceive(Call call) {
    return call.actor().isPresent()
        && diagram.map(hints -> hints.receipts().containsKey(call.action().name())).orElse(true);
  }

  /** Returns whether a call receives a message that passes between a node and another one. */
  boolean crosses(Call call, String node) {
    if (call.isFault() || !(call.message().orElse(null) instanceof TlaValue.RecordOf message)) {
      return false;
    }
    return roles.from(message).equals(Optional.of(node)) != call.actor().equals(Optional.of(node));
  }

  private boolean isFor(TlaValue message, Call call) {
    return message instanceof TlaValue.RecordOf record && roles.to(record).equals(call.actor());
  }

  private boolean hasMessageArgument(Call call) {
    return call.action().arguments().stream()
        .anyMatch(each -> each instanceof TlaValue.RecordOf record && roles.to(record).isPresent());
  }

  /** The examination of one state. */
  private final class Search {
    private final SpecState state;
    private final List<SpecStep> steps;
    private final SortedMap<TlaValue, Integer> inFlight;
    private final Set<TlaValue> messages;
    private final Set<String> ids = new HashSet<>();
    private final List<Choices.Edge> possible = new ArrayList<>();
    private final List<Step> bounded = new ArrayList<>();

    /** The targets of the steps of the model, including those that violate a constraint. */
    private final Map<Call, Map<SpecState, SpecStep>> targets = new LinkedHashMap<>();

    /** The steps of the spec by their ids. */
    private final Map<String, SpecStep> origins = new HashMap<>();

    Search(SpecState state, Predicate<String> isWanted) throws SpecException {
      this.state = state;
      this.steps = spec.successors(state);
      this.inFlight = roles.messages(state.values());
      this.messages = new HashSet<>(inFlight.keySet());
      for (SpecStep step : steps) {
        targets
            .computeIfAbsent(call(step.action()), added -> new LinkedHashMap<>())
            .putIfAbsent(step.target(), step);
      }
      for (Map.Entry<Call, Map<SpecState, SpecStep>> entry : targets.entrySet()) {
        for (SpecStep step : entry.getValue().values()) {
          add(entry.getKey(), step, List.copyOf(entry.getValue().keySet()), isWanted);
        }
      }
    }

    private void add(
        Call call, SpecStep origin, List<SpecState> alternatives, Predicate<String> isWanted)
        throws SpecException {
      SpecState target = origin.target();
      List<Outcome> outcome =
          alternatives.size() == 1 ? List.of() : Outcome.of(target, alternatives, spec.variables());
      List<String> parts = outcome.stream().map(part -> part.name() + "=" + part.value()).toList();
      String id =
          unique(parts.isEmpty() ? call.id() : Call.idOf(call.id() + String.join(";", parts)));
      if (!isWanted.test(id)) {
        return;
      }
      boolean isWithin = spec.withinConstraints(state, target);
      Step step =
          new Step(
              id,
              placed(call, target),
              target.equals(state),
              outcome,
              isWithin ? Optional.empty() : Optional.of(beyondConstraints),
              Optional.empty(),
              Optional.empty());
      origins.put(step.id(), origin);
      if (isWithin || !mode.stopsAtConstraints()) {
        possible.add(new Choices.Edge(step, target));
      } else {
        bounded.add(step);
      }
    }

    private String unique(String id) {
      String free = id;
      for (int number = 0; !ids.add(free); number++) {
        free = id + "z" + number;
      }
      return free;
    }

    /** Returns a call together with the message in flight that it concerns. */
    private Call placed(Call call, @Nullable SpecState target) {
      if (target != null && !roles.declaresActor(call.action())) {
        Exchange step =
            Exchange.of(roles, call.action(), Optional.empty(), state.values(), target.values());
        // A crash stays on the card of its node, even if it removes a message.
        List<TlaValue> all =
            Stream.of(step.received(), step.lost(), step.removed(), step.copied())
                .filter(_ -> !call.isFault() || step.actor().isEmpty())
                .<TlaValue>flatMap(List::stream)
                .toList();
        List<TlaValue> concerned = all.size() > 1 ? removed(all, target) : all;
        Optional<TlaValue> only = concerned.stream().filter(_ -> concerned.size() == 1).findAny();
        Optional<TlaValue> named =
            call.action().arguments().stream().filter(messages::contains).findFirst();
        return call.as(
            step, named.isEmpty() || named.equals(only.map(Roles::withoutChannel)) ? only : named);
      }
      for (TlaValue argument : call.action().arguments()) {
        if (argument instanceof TlaValue.RecordOf && messages.contains(argument)) {
          return call.concerning(argument);
        }
      }
      boolean mayTakeMessage =
          call.actor().isEmpty() ? call.isLoss() : !call.isFault() && !mayReceive(call);
      if (mayTakeMessage && target != null && !messages.isEmpty()) {
        // The arguments of a loss or a receipt may name only the channel.
        List<TlaValue> taken =
            removed(inFlight.keySet(), target).stream()
                .filter(message -> call.isLoss() || isFor(message, call))
                .toList();
        if (taken.size() == 1) {
          return call.concerning(taken.getFirst());
        }
      }
      if (messages.isEmpty() || !mayReceive(call)) {
        return call;
      }
      List<TlaValue> received =
          List.copyOf(
              roles.received(call.action(), call.actor().orElseThrow(), inFlight, messages));
      if (received.size() > 1 && target != null) {
        received = removed(received, target);
      }
      return received.size() == 1 ? call.concerning(received.getFirst()) : call;
    }

    /** Returns those of some messages of which {@code target} has fewer copies in flight. */
    private List<TlaValue> removed(Collection<TlaValue> candidates, SpecState target) {
      SortedMap<TlaValue, Integer> after = roles.messages(target.values());
      Predicate<TlaValue> leaves =
          each -> after.getOrDefault(each, 0) < inFlight.getOrDefault(each, 0);
      return candidates.stream().filter(each -> leaves.test(Roles.withoutChannel(each))).toList();
    }

    Choices withObstacles() throws SpecException {
      // A model may take an action under the name of an operator inside it or around it.
      Set<ActionCall> enclosing = new HashSet<>();
      steps.forEach(step -> enclosing.addAll(step.calls().subList(0, step.calls().size() - 1)));
      Predicate<ActionCall> isTaken =
          action -> targets.containsKey(call(action)) || enclosing.contains(action);
      List<Refusal> refused = new ArrayList<>();
      List<ActionCall> stopped = new ArrayList<>();
      for (Guards.Attempt attempt : protocolAttempts(isTaken)) {
        Call call = call(attempt.action());
        Optional<Guards.Guard> guard = attempt.falseGuard();
        if (guard.isEmpty()) {
          if (attempt.calls().stream().noneMatch(outer -> targets.containsKey(call(outer)))) {
            stopped.add(attempt.action());
          }
        } else if (!mode.isOfModel(guard.get().module())) {
          Call placed = placed(call, null);
          // A relation may range over all messages that could ever be sent.
          if (placed.message().isPresent() || !hasMessageArgument(call)) {
            refused.add(new Refusal(placed, guard.get()));
          }
        }
      }
      addBounded(stopped);
      List<Choices.Edge> captioned = new ArrayList<>();
      for (Choices.Edge edge : possible) {
        captioned.add(new Choices.Edge(withCaption(edge), edge.target()));
      }
      return new Choices(captioned, bounded, refused);
    }

    private Step withCaption(Choices.Edge edge) throws SpecException {
      Step step = edge.step();
      String action = step.call().action().name();
      if (step.isIdle()) {
        return step.withCaption(Optional.of(captions.ofIdleStep(action)));
      }
      SpecStep taken = Objects.requireNonNull(origins.get(step.id()));
      if (step.call().isFault() || !changesOnlyNetwork(edge.target())) {
        return step.withCaption(captions.of(action, state, taken));
      }
      SortedMap<TlaValue, Integer> after = roles.messages(edge.target().values());
      boolean onlyConsumes =
          step.call().message().isPresent()
              && !after.equals(inFlight)
              && after.entrySet().stream()
                  .allMatch(each -> each.getValue() <= inFlight.getOrDefault(each.getKey(), 0));
      return step.withCaption(
          onlyConsumes
              ? Optional.of(captions.ofConsumingStep(action, state, taken))
              : captions.ofSendingStep(action, state, taken));
    }

    /** Returns whether a state differs only in the declared network. A guess would not be safe. */
    private boolean changesOnlyNetwork(SpecState target) {
      String network = diagram.map(Diagram::network).orElse("");
      return spec.variables().stream()
          .allMatch(name -> name.equals(network) || state.agreesOn(name, target));
    }

    private List<Guards.Attempt> protocolAttempts(Predicate<ActionCall> isTaken) {
      for (Guards guards : List.of(protocol, withoutBounds)) {
        try {
          return guards.attempts(state, ActionFilter.ALL, isTaken);
        } catch (SpecException e) {
          // Without the bounds of the model, a quantifier may range over an infinite set.
        }
      }
      return List.of();
    }

    private void addBounded(List<ActionCall> stopped) throws SpecException {
      if (stopped.isEmpty()) {
        return;
      }
      Map<ActionCall, String> reasons = new HashMap<>();
      Set<ActionCall> wanted = Set.copyOf(stopped);
      for (Guards.Attempt attempt :
          model.attempts(state, named(stopped), action -> !wanted.contains(action))) {
        attempt.falseGuard().ifPresent(guard -> reasons.put(attempt.action(), reason(guard)));
      }
      for (ActionCall action : stopped) {
        Call call = call(action);
        bounded.add(
            new Step(
                unique(call.id()),
                placed(call, null),
                /* isIdle= */ false,
                List.of(),
                Optional.of(reasons.getOrDefault(action, LEFT_OUT)),
                Optional.empty(),
                Optional.empty()));
      }
    }
  }

  private String reason(Guards.Guard guard) {
    if (guard.text().equals("FALSE")) {
      return LEFT_OUT;
    }
    String bound = guard.replacement().isEmpty() ? guard.text() : guard.replacement();
    return explained(
        "The model allows this step only if " + bound + " holds.", guard.replacement());
  }

  /** Returns a filter that accepts all instances of the actions of {@code calls}. */
  private static ActionFilter named(List<ActionCall> calls) {
    Set<String> names = calls.stream().map(ActionCall::name).collect(Collectors.toSet());
    return new ActionFilter() {
      @Override
      public boolean wantsName(String name) {
        return names.contains(name);
      }

      @Override
      public boolean wants(String name, List<TlaValue> arguments) {
        return names.contains(name);
      }
    };
  }
}
