package dev.lockstep.site.internal.drawing;

import dev.lockstep.diagram.Exchange;
import dev.lockstep.diagram.Roles;
import dev.lockstep.tlc.ActionCall;
import dev.lockstep.value.TlaValue;
import dev.lockstep.value.TlaValue.ModelValue;
import dev.lockstep.value.TlaValue.RecordOf;
import dev.lockstep.value.TlaValue.Str;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The content of a sequence diagram: its lanes, its rows, and the arrows between the rows. */
final class Timeline {

  /** The kinds of rows. */
  enum Kind {
    CAPTION,
    STEP,
    CRASH,
    LOSS,
    FORBIDDEN,
    IMPOSSIBLE
  }

  /**
   * A row of the diagram.
   *
   * @param number the number of the step, or an empty string if the row is not a step
   * @param lane the acting node, or an empty string if there is none
   * @param changes the changes of variables, or other remarks
   * @param sends the messages that the step sends, with their fields
   */
  record Row(
      Kind kind,
      String number,
      String lane,
      String title,
      List<String> changes,
      List<String> sends) {}

  /** The ways in which the arrow of a message ends. */
  enum Fate {
    RECEIVED,
    LOST,
    IN_FLIGHT
  }

  /** The way of a message from the row that sends it to the row that receives or loses it. */
  record Arrow(String from, int fromRow, String to, int toRow, String label, Fate fate) {}

  /** A message that was sent, with its sender and the row of the step. */
  private record Departure(String from, int row) {}

  private final Run run;
  private final Roles roles;
  private final Set<String> clients;
  private final List<String> lanes;
  private final List<Row> rows = new ArrayList<>();
  private final List<Arrow> arrows = new ArrayList<>();
  private final SortedMap<TlaValue, List<Departure>> underWay = new TreeMap<>(TlaValue.ORDER);
  private final Map<TlaValue, Departure> lastDeparture = new HashMap<>();

  /** The name of the action with which a lane first received a message, by message and lane. */
  private final Map<List<Object>, String> firstReceipts = new HashMap<>();

  private int steps;

  /** The number of the first step in the last row, if that row has only losses of old copies. */
  private int firstLostCopy;

  Timeline(Run run) {
    this.run = run;
    this.roles = run.roles();
    this.clients = clients(run);
    this.lanes = findLanes();
    for (Run.Entry entry : run.entries()) {
      switch (entry) {
        case Run.Step step -> add(step);
        case Run.Refusal refusal -> add(refusal);
        case Run.Caption caption ->
            add(new Row(Kind.CAPTION, "", "", caption.text(), List.of(), List.of()));
      }
    }
    underWay.forEach(
        (message, departures) ->
            departures.forEach(
                departure ->
                    addArrow((RecordOf) message, departure, "", departure.row(), Fate.IN_FLIGHT)));
  }

  List<String> lanes() {
    return lanes;
  }

  List<Row> rows() {
    return rows;
  }

  List<Arrow> arrows() {
    return arrows;
  }

  /**
   * Returns the names that get lanes if a single process takes all steps, such as the transactions
   * of a database. They are the first arguments of the most common kind, where t1 and t2 are of one
   * kind.
   */
  private static Set<String> clients(Run run) {
    List<ActionCall> actions = run.steps().stream().map(Run.Step::action).toList();
    if (actions.stream().flatMap(action -> run.roles().lane(action).stream()).distinct().count() > 1
        || run.steps().stream().anyMatch(step -> !run.messages(step.after()).isEmpty())) {
      return Set.of();
    }
    Map<String, List<String>> byKind = new LinkedHashMap<>();
    for (ActionCall action : actions) {
      firstName(action)
          .ifPresent(
              name ->
                  byKind
                      .computeIfAbsent(name.replaceAll("[0-9]", ""), kind -> new ArrayList<>())
                      .add(name));
    }
    return Set.copyOf(
        byKind.values().stream().reduce(List.of(), (a, b) -> b.size() > a.size() ? b : a));
  }

  private static Optional<String> firstName(ActionCall action) {
    return action.arguments().stream()
        .limit(1)
        .filter(argument -> argument instanceof Str || argument instanceof ModelValue)
        .map(Roles::word)
        .findFirst();
  }

  /** Returns the node that takes a step, or an empty result if the network takes it. */
  private Optional<String> lane(Run.Step step) {
    boolean isLoss =
        step.action().name().startsWith("Lose")
            && !run.messages(step.before()).equals(run.messages(step.after()));
    return isLoss ? Optional.empty() : lane(step.action());
  }

  private Optional<String> lane(ActionCall action) {
    return firstName(action).filter(clients::contains).or(() -> roles.lane(action));
  }

  private List<String> findLanes() {
    Set<String> found = new LinkedHashSet<>();
    for (Run.Step step : run.steps()) {
      lane(step).ifPresent(found::add);
      for (TlaValue message : run.messages(step.after()).keySet()) {
        roles.from((RecordOf) message).ifPresent(found::add);
        roles.to((RecordOf) message).ifPresent(found::add);
      }
    }
    // A node that never acts still matters, for example to see what a majority is.
    for (TlaValue value : run.initial().values()) {
      Set<String> keys = PlainText.parts(value).keySet();
      if (!Collections.disjoint(keys, found)
          && keys.stream().map(key -> key.replaceAll("[0-9]", "")).distinct().count() == 1) {
        found.addAll(keys);
      }
    }
    return roles.ordered(found);
  }

  private void add(Row row) {
    rows.add(row);
    firstLostCopy = 0;
  }

  private void add(Run.Refusal refusal) {
    String lane = lane(refusal.action()).filter(lanes::contains).orElse("");
    List<String> why =
        refusal.falseGuard().map(text -> "This guard is false: " + guard(text)).stream().toList();
    String title = title(refusal.action(), lane, List.of()).replace("\"", "") + " is impossible";
    add(new Row(Kind.IMPOSSIBLE, "", lane, title, why, List.of()));
  }

  /** Replaces the TLA+ operators in a guard with words and the usual mathematical signs. */
  private static String guard(String text) {
    return text.replaceAll("~\\s*", "not ")
        .replace("/\\", "and")
        .replace("\\/", "or")
        .replace("\\notin ", "not in ")
        .replace("\\in ", "in ")
        .replace("\\E ", "for some ")
        .replace("\\A ", "for all ")
        .replace(" => ", " implies ")
        .replace(" # ", " ≠ ");
  }

  private void add(Run.Step step) {
    steps++;
    Optional<String> actor = lane(step);
    String lane = actor.orElse("");
    Exchange exchange =
        Exchange.of(
            roles, step.action(), actor, run.messages(step.before()), run.messages(step.after()));
    List<String> changes = new ArrayList<>(new ChangeList(lanes, lane).of(step, variables(step)));
    boolean isLoss = actor.isEmpty() && !exchange.lost().isEmpty() && exchange.sent().isEmpty();
    if (isLoss && changes.isEmpty() && exchange.lost().stream().allMatch(this::hasArrived)) {
      addLostCopy();
      return;
    }
    for (RecordOf message : exchange.received()) {
      receive(message, lane, step.action(), changes);
    }
    for (RecordOf message : exchange.lost()) {
      if (!hasArrived(message)) {
        changes.add(route(message) + (isLoss ? "" : " is lost"));
        arrive(message, "", Fate.LOST);
      }
    }
    exchange.copied().forEach(message -> changes.add("copies " + route(message)));
    List<RecordOf> sent = sent(step, exchange);
    for (RecordOf message : sent) {
      Departure departure =
          new Departure(actor.or(() -> roles.from(message)).orElse(""), rows.size());
      List<Departure> waiting = underWay.computeIfAbsent(message, any -> new ArrayList<>());
      if (!exchange.sent().contains(message) && !waiting.isEmpty()) {
        // The network cannot tell the two copies apart, so the next receipt is of the newer one.
        Departure older = waiting.removeFirst();
        addArrow(message, older, "", older.row(), Fate.IN_FLIGHT);
      }
      waiting.add(departure);
      lastDeparture.put(message, departure);
    }
    List<RecordOf> shown = new ArrayList<>(exchange.received());
    shown.addAll(exchange.lost());
    shown.addAll(exchange.copied());
    if (changes.isEmpty() && sent.isEmpty() && exchange.lost().isEmpty()) {
      changes.add("changes no variable");
    }
    add(
        new Row(
            step.isForbidden()
                ? Kind.FORBIDDEN
                : isLoss ? Kind.LOSS : isCrash(step) ? Kind.CRASH : Kind.STEP,
            String.valueOf(steps),
            lane,
            title(step.action(), lane, shown)
                + (step.isForbidden() ? ", which the spec forbids" : ""),
            changes,
            sends(sent)));
  }

  private static boolean isCrash(Run.Step step) {
    return step.action().name().toLowerCase(Locale.ROOT).contains("crash");
  }

  /** Returns the messages that a step sends, including those that were in flight already. */
  private List<RecordOf> sent(Run.Step step, Exchange exchange) {
    List<RecordOf> sent = new ArrayList<>(exchange.sent());
    SortedMap<TlaValue, Integer> inFlight = run.messages(step.after());
    for (TlaValue value : step.sent()) {
      if (value instanceof RecordOf message
          && inFlight.containsKey(message)
          && !sent.contains(message)) {
        sent.add(message);
      }
    }
    return sent;
  }

  /** Returns the name of a lane for the reader, who could take a bare number for that of a step. */
  static String name(String lane) {
    return lane.matches("[0-9]+") ? "node " + lane : lane;
  }

  /** Returns the variables without those that hold the messages in flight. */
  private List<String> variables(Run.Step step) {
    List<String> names = new ArrayList<>();
    step.after()
        .forEach(
            (name, value) -> {
              if (run.messages(Map.of(name, value)).isEmpty()
                  && roles
                      .messages(Map.of(name, step.before().getOrDefault(name, value)))
                      .isEmpty()) {
                names.add(name);
              }
            });
    return names;
  }

  /** Returns whether all copies of a message that the run has sent have arrived. */
  private boolean hasArrived(RecordOf message) {
    return lastDeparture.containsKey(message)
        && underWay.getOrDefault(message, List.of()).isEmpty();
  }

  /** Adds the loss of a message that was received before. Successive losses share a row. */
  private void addLostCopy() {
    int first = firstLostCopy == 0 ? steps : firstLostCopy;
    if (first < steps) {
      rows.removeLast();
    }
    String text =
        first < steps
            ? "The network drops " + (steps - first + 1) + " messages that have already arrived."
            : "The network drops a message that has already arrived.";
    add(new Row(Kind.LOSS, String.valueOf(first), "", "", List.of(text), List.of()));
    firstLostCopy = first;
  }

  private void receive(RecordOf message, String lane, ActionCall action, List<String> remarks) {
    String earlier = firstReceipts.putIfAbsent(List.of(message, lane), action.name());
    if (earlier != null && hasArrived(message)) {
      if (!earlier.equals(action.name()) && roles.to(message).isEmpty()) {
        // A later stage, such as the delivery of a buffered broadcast, is not another receipt.
        return;
      }
      remarks.addFirst("receives the message again");
    }
    arrive(message, lane, Fate.RECEIVED);
  }

  private void arrive(RecordOf message, String lane, Fate fate) {
    List<Departure> waiting = underWay.getOrDefault(message, List.of());
    Departure departure = waiting.isEmpty() ? lastDeparture.get(message) : waiting.removeFirst();
    if (departure != null) {
      addArrow(message, departure, lane, rows.size(), fate);
    }
  }

  private void addArrow(RecordOf message, Departure departure, String lane, int row, Fate fate) {
    String to = lane.isEmpty() ? roles.to(message).orElse("") : lane;
    if (lanes.contains(departure.from()) && lanes.contains(to)) {
      arrows.add(new Arrow(departure.from(), departure.row(), to, row, roles.label(message), fate));
    }
  }

  private String route(RecordOf message) {
    return roles.label(message)
        + roles.from(message).map(from -> " from " + name(from)).orElse("")
        + roles.to(message).map(to -> " to " + name(to)).orElse("");
  }

  /** Returns one phrase for all messages that differ only in their receivers. */
  private List<String> sends(List<RecordOf> messages) {
    Map<String, List<String>> receivers = new LinkedHashMap<>();
    for (RecordOf message : messages) {
      List<String> to = receivers.computeIfAbsent(content(message), any -> new ArrayList<>());
      roles.to(message).map(Timeline::name).ifPresent(to::add);
    }
    List<String> phrases = new ArrayList<>();
    receivers.forEach(
        (content, to) ->
            phrases.add("sends " + content + (to.isEmpty() ? "" : " to " + String.join(", ", to))));
    return phrases;
  }

  /** Returns the type and the fields of a message, without the fields that give its route. */
  private String content(RecordOf message) {
    List<String> fields = new ArrayList<>();
    message
        .fields()
        .forEach(
            (name, value) -> {
              Map<String, TlaValue> others = new HashMap<>(message.fields());
              others.remove(name);
              boolean isRoute =
                  !(TlaValue.record(others) instanceof RecordOf rest)
                      || !route(rest).equals(route(message));
              if (!isRoute) {
                fields.add(name + " " + PlainText.of(value));
              }
            });
    return roles.label(message) + (fields.isEmpty() ? "" : " (" + String.join(", ", fields) + ")");
  }

  /** Returns the name of a step without the arguments that the diagram shows in another way. */
  static String title(ActionCall action, String lane, List<RecordOf> messages) {
    List<TlaValue> arguments = new ArrayList<>(action.arguments());
    arguments.removeAll(messages);
    arguments.stream()
        .filter(argument -> Roles.word(argument).equals(lane))
        .findFirst()
        .ifPresent(arguments::remove);
    return (lane.isEmpty() ? "" : name(lane) + ": ")
        + action.name()
        + (arguments.isEmpty()
            ? ""
            : arguments.stream().map(PlainText::of).collect(Collectors.joining(", ", "(", ")")));
  }
}
