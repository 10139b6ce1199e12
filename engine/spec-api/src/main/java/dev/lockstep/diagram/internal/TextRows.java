package dev.lockstep.diagram.internal;

import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.TraceStep;
import dev.lockstep.value.TlaValue;
import dev.lockstep.value.TlaValue.Str;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The rows in which {@link SequenceDiagram} shows the steps of a run and the arrows of its {@link
 * SequenceModel}.
 */
final class TextRows {

  /** The kind of step that a process takes, which determines the symbol in its lane. */
  enum StepKind {
    LOCAL,
    RECEIPT,
    CRASH,
    RESTART
  }

  /** An element of the diagram. */
  sealed interface Event {}

  /** A step of a process. */
  record ProcessStep(int step, String lane, StepKind kind, String label) implements Event {}

  /** A message that is sent to one or more receivers. */
  record Send(String from, List<String> to, String label) implements Event {
    Send {
      to = List.copyOf(to);
    }
  }

  /** A message that is lost. */
  record Loss(int step, String from, String to, String label) implements Event {}

  /** A step that belongs to no process. */
  record Note(int step, String text) implements Event {}

  /** A fault that is not a step of the spec. */
  record Fault(String node, String text) implements Event {}

  private final Roles roles;
  private final List<Event> events = new ArrayList<>();
  private final Set<String> lanes = new LinkedHashSet<>();
  private final SequenceModel model;

  /** Lists the rows of a run whose first action has the number {@code first}. */
  TextRows(List<TraceStep> steps, int first, List<Mishap> mishaps, Roles roles) {
    this.roles = roles;
    Map<String, TlaValue> start = steps.isEmpty() ? Map.of() : steps.getFirst().state();
    this.model = new SequenceModel(roles, start);
    addFaults(0, mishaps);
    for (int i = 1; i < steps.size(); i++) {
      step(first + i - 1, steps.get(i - 1), steps.get(i));
      addFaults(i, mishaps);
    }
  }

  private void addFaults(int after, List<Mishap> mishaps) {
    for (Mishap mishap : mishaps) {
      if (mishap.after() == after) {
        events.add(new Fault(mishap.node(), mishap.text()));
      }
    }
  }

  List<Event> events() {
    return events;
  }

  /**
   * Returns the lanes in display order: first the processes with a fixed name, then the others by
   * name.
   */
  List<String> lanes() {
    return roles.ordered(roles.withIdle(lanes));
  }

  private void step(int number, TraceStep before, TraceStep after) {
    if (after.action().isEmpty()) {
      events.add(new Note(number, "?"));
      return;
    }
    ActionCall action = after.action().get();
    Exchange exchange = Exchange.of(roles, action, Optional.empty(), before.state(), after.state());
    Optional<String> lane = exchange.actor();
    SequenceModel.Step arrows = model.step(number, exchange);
    if (lane.isPresent()) {
      lanes.add(lane.get());
      events.add(act(number, action, lane.get(), arrows.received()));
    } else if (exchange.lost().isEmpty()) {
      events.add(new Note(number, ShortName.of(action)));
    }
    for (MessageFlight lost : arrows.lost()) {
      String from = lost.from();
      String to = lost.to();
      if (from != null && to != null) {
        lanes.addAll(List.of(from, to));
        events.add(new Loss(number, from, to, lost.label()));
      } else {
        events.add(new Note(number, ShortName.of(action)));
      }
    }
    // The messages that have the same sender and label share a row.
    Map<List<String>, List<String>> receivers = new LinkedHashMap<>();
    for (MessageFlight sent : arrows.sent()) {
      String from = sent.from();
      String to = sent.to();
      if (from != null && to != null) {
        lanes.addAll(List.of(from, to));
        receivers.computeIfAbsent(List.of(from, sent.label()), key -> new ArrayList<>()).add(to);
      }
    }
    receivers.forEach((key, to) -> events.add(new Send(key.get(0), to, key.get(1))));
  }

  /**
   * Creates the element for a step of a process. Its label shows a received message as the number
   * of the step that sent it, and any other argument by name.
   */
  private ProcessStep act(
      int number, ActionCall action, String lane, List<MessageFlight> received) {
    List<String> arguments = new ArrayList<>();
    for (TlaValue argument : action.arguments()) {
      if (!Roles.word(argument).equals(lane)
          && received.stream().noneMatch(each -> each.message().equals(Optional.of(argument)))) {
        arguments.add(argument instanceof Str string ? string.value() : ShortName.of(argument));
      }
    }
    String label =
        arguments.isEmpty()
            ? action.name()
            : action.name() + "(" + String.join(", ", arguments) + ")";
    String origins =
        received.stream()
            .map(MessageFlight::sentRow)
            .filter(row -> row >= 0)
            .map(String::valueOf)
            .distinct()
            .collect(Collectors.joining(", "));
    StepKind kind =
        switch (roles.kind(action)) {
          case CRASH -> StepKind.CRASH;
          case REPAIR -> StepKind.RESTART;
          default -> received.isEmpty() ? StepKind.LOCAL : StepKind.RECEIPT;
        };
    return new ProcessStep(number, lane, kind, origins.isEmpty() ? label : label + " ←" + origins);
  }
}
