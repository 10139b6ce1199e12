package dev.lockstep.diagram;

import dev.lockstep.catalog.Diagram;
import dev.lockstep.tlc.ActionCall;
import dev.lockstep.tlc.ModelChecker.TraceStep;
import dev.lockstep.value.TlaValue;
import dev.lockstep.value.TlaValue.RecordOf;
import dev.lockstep.value.TlaValue.Str;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * The content of a run's sequence diagram: which process acts at each step, and which messages are
 * sent, received or lost. Crashes and restarts are recognised by the names of their actions.
 */
final class SequenceModel {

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

  /** A message that leaves the network without being received. */
  record Loss(int step, String from, String to, String label) implements Event {}

  /** A step that belongs to no process. */
  record Note(int step, String text) implements Event {}

  /** A fault that is not a step of the spec. */
  record Fault(String node, String text) implements Event {}

  private final Roles roles;
  private final List<Event> events = new ArrayList<>();
  private final Set<String> lanes = new LinkedHashSet<>();
  private final Map<RecordOf, Integer> sentAt = new HashMap<>();

  private SequenceModel(Roles roles) {
    this.roles = roles;
  }

  /** Returns the diagram of a run whose initial state is numbered as step 1. */
  static SequenceModel of(List<TraceStep> steps, Optional<Diagram> diagram) {
    SequenceModel scene = new SequenceModel(Roles.of(diagram));
    for (int i = 1; i < steps.size(); i++) {
      scene.step(i + 1, steps.get(i - 1), steps.get(i));
    }
    return scene;
  }

  /**
   * Returns the diagram of a run whose first action is numbered as step 1, with the faults between
   * its steps.
   */
  static SequenceModel of(List<TraceStep> steps, List<Mishap> mishaps, Roles roles) {
    SequenceModel scene = new SequenceModel(roles);
    scene.addFaults(0, mishaps);
    for (int i = 1; i < steps.size(); i++) {
      scene.step(i, steps.get(i - 1), steps.get(i));
      scene.addFaults(i, mishaps);
    }
    return scene;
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
    SortedMap<TlaValue, Integer> old = roles.messages(before.state());
    SortedMap<TlaValue, Integer> current = roles.messages(after.state());
    if (after.action().isEmpty()) {
      events.add(new Note(number, "?"));
      return;
    }
    ActionCall action = after.action().get();
    Optional<String> lane = roles.lane(action);
    Exchange exchange = Exchange.of(roles, action, lane, old, current);
    if (lane.isPresent()) {
      lanes.add(lane.get());
      events.add(act(number, action, lane.get(), exchange.received()));
    } else if (exchange.lost().isEmpty()) {
      events.add(new Note(number, ShortName.of(action)));
    }
    for (RecordOf message : exchange.lost()) {
      lose(number, message, action);
    }
    send(number, exchange.sent());
  }

  /**
   * Creates the element for a step of a process. Its label shows a received message as the number
   * of the step that sent it, and any other argument by name.
   */
  private ProcessStep act(int number, ActionCall action, String lane, List<RecordOf> received) {
    List<String> arguments = new ArrayList<>();
    for (TlaValue argument : action.arguments()) {
      if (!Roles.word(argument).equals(lane) && !received.contains(argument)) {
        arguments.add(argument instanceof Str string ? string.value() : ShortName.of(argument));
      }
    }
    String label =
        arguments.isEmpty()
            ? action.name()
            : action.name() + "(" + String.join(", ", arguments) + ")";
    String origins =
        received.stream()
            .map(sentAt::get)
            .filter(Objects::nonNull)
            .map(String::valueOf)
            .distinct()
            .collect(Collectors.joining(", "));
    String name = action.name().toLowerCase(Locale.ROOT);
    StepKind kind =
        Roles.isCrash(action)
            ? StepKind.CRASH
            : name.contains("restart") || name.contains("recover")
                ? StepKind.RESTART
                : received.isEmpty() ? StepKind.LOCAL : StepKind.RECEIPT;
    return new ProcessStep(number, lane, kind, origins.isEmpty() ? label : label + " ←" + origins);
  }

  private void lose(int number, RecordOf message, ActionCall action) {
    Optional<String> from = roles.from(message);
    Optional<String> to = roles.to(message);
    if (from.isPresent() && to.isPresent()) {
      lanes.add(from.get());
      lanes.add(to.get());
      events.add(new Loss(number, from.get(), to.get(), roles.label(message)));
    } else {
      events.add(new Note(number, ShortName.of(action)));
    }
  }

  /** Adds one element for all messages that have the same sender and label. */
  private void send(int number, List<RecordOf> sent) {
    Map<List<String>, List<String>> receivers = new LinkedHashMap<>();
    for (RecordOf message : sent) {
      sentAt.put(message, number);
      Optional<String> from = roles.from(message);
      Optional<String> to = roles.to(message);
      if (from.isPresent() && to.isPresent()) {
        lanes.add(from.get());
        lanes.add(to.get());
        receivers
            .computeIfAbsent(List.of(from.get(), roles.label(message)), key -> new ArrayList<>())
            .add(to.get());
      }
    }
    receivers.forEach((key, to) -> events.add(new Send(key.get(0), to, key.get(1))));
  }
}
