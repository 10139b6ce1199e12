package dev.lockstep.site.internal.drawing;

import dev.lockstep.diagram.internal.ActionKind;
import dev.lockstep.diagram.internal.Exchange;
import dev.lockstep.diagram.internal.MessageFlight;
import dev.lockstep.diagram.internal.MessageFlight.Fate;
import dev.lockstep.diagram.internal.Roles;
import dev.lockstep.diagram.internal.SequenceModel;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.value.TlaValue;
import dev.lockstep.value.TlaValue.ModelValue;
import dev.lockstep.value.TlaValue.RecordOf;
import dev.lockstep.value.TlaValue.Str;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;

/** The texts with which a drawing shows the steps of a run and its {@link SequenceModel}. */
final class PictureRows {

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

  /** The way of a message from the row that sends it to the row that receives or loses it. */
  record Arrow(String from, int fromRow, String to, int toRow, String label, Fate fate) {}

  private final Run run;
  private final Roles roles;
  private final Set<String> clients;
  private final List<String> lanes;
  private final List<Row> rows = new ArrayList<>();
  private final SequenceModel model;
  private int steps;

  /** The number of the first step in the last row, if that row has only losses of old copies. */
  private int firstLostCopy;

  PictureRows(Run run) {
    this.run = run;
    this.roles = run.roles();
    this.clients = clients(run);
    this.lanes = findLanes();
    this.model = new SequenceModel(roles, run.initial());
    for (Run.Entry entry : run.entries()) {
      switch (entry) {
        case Run.Step step -> add(step);
        case Run.Refusal refusal -> add(refusal);
        case Run.Caption caption ->
            add(new Row(Kind.CAPTION, "", "", caption.text(), List.of(), List.of()));
      }
    }
  }

  List<String> lanes() {
    return lanes;
  }

  List<Row> rows() {
    return rows;
  }

  /** Returns the arrows in the order in which they end. Unused duplicates have none. */
  List<Arrow> arrows() {
    List<MessageFlight> flights = new ArrayList<>(model.flights());
    flights.removeIf(
        each ->
            each.sentRow() < 0
                || each.fate() == Fate.REMOVED
                || (each.isDuplicate() && each.fate() != Fate.RECEIVED));
    flights.sort(
        Comparator.comparingInt(PictureRows::lastRow)
            .thenComparing(each -> each.message().orElse(TlaValue.of(0)), TlaValue.ORDER));
    List<Arrow> arrows = new ArrayList<>();
    for (MessageFlight flight : flights) {
      String actor = rows.get(flight.sentRow()).lane();
      String from = actor.isEmpty() ? flight.from() : actor;
      String to = flight.to();
      if (from != null && to != null && lanes.containsAll(List.of(from, to))) {
        Fate fate = flight.resentRow() < 0 ? flight.fate() : Fate.UNDER_WAY;
        int end = fate == Fate.UNDER_WAY ? flight.sentRow() : flight.endRow();
        arrows.add(new Arrow(from, flight.sentRow(), to, end, flight.label(), fate));
      }
    }
    return arrows;
  }

  private static int lastRow(MessageFlight flight) {
    int row = flight.resentRow() < 0 ? flight.endRow() : flight.resentRow();
    return row < 0 ? Integer.MAX_VALUE : row;
  }

  /**
   * Returns the names that get lanes if a single process takes all steps, such as the transactions
   * of a database. They are the first arguments of the most common kind, where t1 and t2 are of one
   * kind.
   */
  private static Set<String> clients(Run run) {
    List<ActionCall> actions = run.steps().stream().map(Run.Step::action).toList();
    if (actions.stream().flatMap(action -> run.roles().lane(action).stream()).distinct().count() > 1
        || run.steps().stream().anyMatch(step -> !run.roles().messages(step.after()).isEmpty())) {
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
    return firstName(step.action()).filter(clients::contains).or(() -> exchange(step).actor());
  }

  private Optional<String> lane(ActionCall action) {
    return firstName(action).filter(clients::contains).or(() -> roles.lane(action));
  }

  private List<String> findLanes() {
    Set<String> found = new LinkedHashSet<>(run.faulty());
    for (Run.Step step : run.steps()) {
      lane(step).ifPresent(found::add);
      exchange(step).sent().forEach(message -> roles.to(message).ifPresent(found::add));
      for (TlaValue message : run.roles().messages(step.after()).keySet()) {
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
    String title =
        title(run, refusal.action(), lane, List.of()).replace("\"", "") + " is impossible";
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

  private Exchange exchange(Run.Step step) {
    return Exchange.of(roles, step.action(), Optional.empty(), step.before(), step.after());
  }

  private void add(Run.Step step) {
    steps++;
    Optional<String> actor = lane(step);
    String lane = actor.orElse("");
    Exchange exchange = exchange(step);
    Map<TlaValue, Integer> after = exchange.inFlight();
    SequenceModel.Step arrows = model.step(rows.size(), exchange);
    List<String> changes =
        new ArrayList<>(new ChangePhrases(lanes, lane).of(step, variables(step)));
    boolean isLoss = exchange.isLoss();
    if (isLoss
        && changes.isEmpty()
        && arrows.lost().stream().allMatch(MessageFlight::isDuplicate)) {
      addLostCopy();
      return;
    }
    if (arrows.received().stream().anyMatch(MessageFlight::isDuplicate)) {
      changes.addFirst("receives the message again");
    }
    for (MessageFlight lost : arrows.lost()) {
      if (!lost.isDuplicate()) {
        changes.add(route((RecordOf) lost.message().orElseThrow()) + (isLoss ? "" : " is lost"));
      }
    }
    exchange.removed().forEach(message -> changes.add("removes " + route(message)));
    exchange.copied().forEach(message -> changes.add("copies " + route(message)));
    List<RecordOf> sent = new ArrayList<>(exchange.sent());
    // The message of a wire spec is in no network, and the title already shows it.
    sent.retainAll(after.keySet());
    for (TlaValue value : step.sent()) {
      if (value instanceof RecordOf message && after.containsKey(value) && !sent.contains(value)) {
        sent.add(message);
        model.resend(rows.size(), actor.orElse(null), message);
      }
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
                : isLoss
                    ? Kind.LOSS
                    : roles.kind(step.action()) == ActionKind.CRASH ? Kind.CRASH : Kind.STEP,
            String.valueOf(steps),
            lane,
            title(run, step.action(), lane, shown)
                + (step.isForbidden() ? ", which the spec forbids" : ""),
            changes,
            sends(sent)));
  }

  String heading(String lane) {
    return name(lane) + (run.faulty().contains(lane) ? " (faulty)" : "");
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
              if (run.roles().messages(Map.of(name, value)).isEmpty()
                  && roles
                      .messages(Map.of(name, step.before().getOrDefault(name, value)))
                      .isEmpty()) {
                names.add(name);
              }
            });
    return names;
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
      roles.to(message).map(PictureRows::name).ifPresent(to::add);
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
  static String title(Run run, ActionCall action, String lane, List<RecordOf> messages) {
    List<TlaValue> arguments = action.arguments();
    int actor = arguments.stream().map(Roles::word).toList().indexOf(lane);
    StringJoiner shown = new StringJoiner(", ", "(", ")").setEmptyValue("");
    for (int i = 0; i < arguments.size(); i++) {
      if (i != actor && !messages.contains(arguments.get(i))) {
        shown.add(run.names().prefix(action, i) + PlainText.of(arguments.get(i)));
      }
    }
    return (lane.isEmpty() ? "" : name(lane) + ": ") + action.name() + shown;
  }
}
