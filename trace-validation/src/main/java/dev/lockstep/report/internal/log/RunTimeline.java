package dev.lockstep.report.internal.log;

import dev.lockstep.diagram.internal.Exchange;
import dev.lockstep.diagram.internal.ParameterNames;
import dev.lockstep.diagram.internal.Roles;
import dev.lockstep.report.internal.DiagramJson;
import dev.lockstep.report.internal.EditJson;
import dev.lockstep.report.internal.story.Story;
import dev.lockstep.search.internal.Node;
import dev.lockstep.search.internal.Node.Taken;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.trace.internal.Steps;
import dev.lockstep.trace.internal.TraceEvent;
import dev.lockstep.validation.internal.reason.Reason;
import dev.lockstep.validation.internal.reason.Stop;
import dev.lockstep.validation.internal.run.ValidatedRun;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The rows that the report shows for one run. The rows are taken, event by event, from one
 * behaviour of the spec that agrees with the log.
 */
final class RunTimeline {

  /**
   * The maximum number of steps that are shown after an invariant is violated in the middle of a
   * long run.
   */
  private static final int MAX_STEPS_AFTER_VIOLATION = 500;

  final List<TimelineRow> rows = new ArrayList<>();
  final DiagramJson diagram;
  final ParameterNames names;
  final List<String> lanes;
  final Optional<SpecState> start;
  final long leftOut;
  final long leftOutAfter;
  final boolean loggedMessages;

  private final Roles roles;

  /** The remarks between events, keyed by the number of the preceding event. */
  private final Map<Long, List<Story.Remark>> remarks;

  private final Map<String, String> nodeByLane = new HashMap<>();

  /**
   * Computes the rows of a run, with the remarks of {@code story} between its events.
   *
   * @param reason the text of the last row, if the run is inconclusive
   */
  RunTimeline(
      ValidatedRun run,
      Optional<String> reason,
      Roles roles,
      ParameterNames names,
      int maxSteps,
      Optional<Story> story) {
    this.roles = roles;
    this.names = names;
    this.remarks =
        story.map(Story::remarks).orElse(List.of()).stream()
            .collect(Collectors.groupingBy(Story.Remark::after));
    Optional<Node> end = end(run);
    List<Taken> path = end.map(Node::path).orElse(List.of());
    List<Long> numbers = eventNumbers(path, run);
    int broken = broken(path, numbers, run);
    int to =
        broken < 0 ? path.size() : Math.min(path.size(), broken + 1 + MAX_STEPS_AFTER_VIOLATION);
    int from = Math.max(0, to - maxSteps);
    this.start = from > 0 ? Optional.of(path.get(from - 1).state()) : end.map(Node::start);
    List<Taken> shown = path.subList(from, to);
    this.leftOut = shown.isEmpty() ? Math.max(0, run.matched()) : numbers.get(from) - 1;
    this.leftOutAfter = to == path.size() ? 0 : numbers.getLast() - numbers.get(to - 1);
    this.loggedMessages = shown.stream().anyMatch(RunTimeline::namesMessages);
    SortedMap<String, TlaValue> before = start.map(SpecState::values).orElse(new TreeMap<>());
    this.diagram = new DiagramJson(roles, names, loggedMessages ? Map.of() : before);
    start.ifPresent(state -> rows.add(startRow(broken(run) && broken < 0 && from == 0)));
    for (int index = 0; index < shown.size(); index++) {
      learnNode(shown.get(index), index == 0 ? before : shown.get(index - 1).state().values());
    }
    addRemarks(leftOut);
    for (int index = from, next; index < to; index = next) {
      next = index + 1;
      if (story.isPresent() && !loggedMessages) {
        next = Math.max(next, endOfLosses(path, numbers, index, broken < 0 ? to : broken, before));
      }
      before =
          next > index + 1
              ? addLosses(path.subList(index, next), numbers.get(next - 1), before)
              : addStep(path, index, numbers.get(index), index == broken, before);
      if (next == path.size() || numbers.get(next) > numbers.get(next - 1)) {
        addRemarks(numbers.get(next - 1));
      }
    }
    addEnd(run, before);
    reason.ifPresent(
        text -> rows.add(TimelineRow.marker(TimelineRow.Kind.EXHAUSTED, run.matched() + 1, text)));
    this.lanes = lanes();
  }

  /** Returns the first state of the behaviour that is shown, or no variables if there is none. */
  static Map<String, TlaValue> firstState(ValidatedRun run) {
    return end(run).<Map<String, TlaValue>>map(node -> node.start().values()).orElse(Map.of());
  }

  private static Optional<Node> end(ValidatedRun run) {
    return run.stopped().isPresent()
        ? run.stopped().flatMap(Stop::path)
        : run.search().nodes().stream().findFirst();
  }

  private static boolean broken(ValidatedRun run) {
    return run.stopped().isPresent()
        && run.stopped().get().reason() instanceof Reason.InvariantBroken;
  }

  /**
   * Returns the event number of each step, counting back from the last matched event, which ends
   * the path.
   */
  private static List<Long> eventNumbers(List<Taken> path, ValidatedRun run) {
    Long[] numbers = new Long[path.size()];
    long next = run.matched() + 1;
    for (int index = path.size() - 1; index >= 0; index--) {
      if (path.get(index).event().isPresent()
          && (index + 1 == path.size() || !sameEvent(path.get(index), path.get(index + 1)))) {
        next--;
      }
      numbers[index] = next;
    }
    return List.of(numbers);
  }

  /** Compares the events by identity, because two distinct events may be equal. */
  @SuppressWarnings("ReferenceEquality")
  private static boolean sameEvent(Taken one, Taken other) {
    return one.event().isPresent()
        && other.event().isPresent()
        && one.event().get() == other.event().get();
  }

  /** Returns the index of the step that violates an invariant, or -1 if there is none. */
  private static int broken(List<Taken> path, List<Long> numbers, ValidatedRun run) {
    if (broken(run)) {
      Stop stop = run.stopped().orElseThrow();
      for (int index = 0; index < path.size(); index++) {
        if (numbers.get(index) == stop.number()
            && stop.nearest().equals(Optional.of(path.get(index).state()))) {
          return index;
        }
      }
    }
    return -1;
  }

  private static boolean namesMessages(Taken taken) {
    return taken
        .event()
        .filter(
            event -> !event.causality().sent().isEmpty() || !event.causality().received().isEmpty())
        .isPresent();
  }

  private static TimelineRow startRow(boolean broken) {
    return TimelineRow.marker(broken ? TimelineRow.Kind.BROKEN : TimelineRow.Kind.START, 0, "");
  }

  /**
   * Records the log's name for the acting process. If the spec uses another name, the log's is
   * shown.
   */
  private void learnNode(Taken taken, Map<String, TlaValue> before) {
    Optional<String> node = taken.event().flatMap(TraceEvent::node);
    Optional<String> lane =
        roles.areKnown() || node.isEmpty() || nodeByLane.containsValue(node.get())
            ? taken.call().filter(roles::declaresActor).flatMap(roles::lane)
            : exchange(taken, before).flatMap(Exchange::actor);
    if (node.isPresent() && lane.isPresent()) {
      nodeByLane.putIfAbsent(lane.get(), node.get());
    }
  }

  private Optional<Exchange> exchange(Taken taken, Map<String, TlaValue> before) {
    Optional<String> node = taken.event().flatMap(TraceEvent::node);
    return taken.call().map(call -> Exchange.of(roles, call, node, before, taken.state().values()));
  }

  private @Nullable String node(@Nullable String lane) {
    return lane == null ? null : nodeByLane.getOrDefault(lane, lane);
  }

  private SortedMap<String, TlaValue> addStep(
      List<Taken> path,
      int index,
      long number,
      boolean broken,
      SortedMap<String, TlaValue> before) {
    Taken taken = path.get(index);
    SortedMap<String, TlaValue> after = taken.state().values();
    int first = index;
    while (first > 0 && sameEvent(path.get(first - 1), taken)) {
      first--;
    }
    int end = index;
    while (end + 1 < path.size() && sameEvent(path.get(end + 1), taken)) {
      end++;
    }
    int last = end;
    TimelineRow.Kind kind =
        broken
            ? TimelineRow.Kind.BROKEN
            : taken.event().isEmpty()
                ? TimelineRow.Kind.HIDDEN
                : taken.call().isEmpty() ? TimelineRow.Kind.OBSERVATION : TimelineRow.Kind.STEP;
    Optional<Exchange> exchange = exchange(taken, before);
    Optional<String> acting = exchange.flatMap(Exchange::actor);
    Optional<String> lane =
        taken.event().flatMap(TraceEvent::node).or(() -> acting.map(this::node));
    int row = rows.size();
    rows.add(
        new TimelineRow(
            kind,
            number,
            index - first + 1,
            last - first + 1,
            lane,
            taken.call().map(diagram::name).orElse(""),
            taken.call(),
            taken.event(),
            Optional.of(EditJson.between(before.values(), after.values(), diagram.values)),
            ""));
    if (!loggedMessages && exchange.isPresent()) {
      diagram.step(row, exchange.get(), taken.event().filter(event -> index == last));
    }
    if (taken.event().isPresent() && index == last) {
      var named = taken.event().get().causality();
      diagram.model.event(row, lane.orElse(null), named.received(), named.sent());
    }
    return after;
  }

  private void addRemarks(long number) {
    for (Story.Remark remark : remarks.getOrDefault(number, List.of())) {
      boolean isComment = remark.refused().isEmpty();
      rows.add(
          new TimelineRow(
              isComment ? TimelineRow.Kind.COMMENT : TimelineRow.Kind.REFUSED,
              number,
              1,
              1,
              remark.refused().flatMap(roles::lane).map(this::node),
              remark.refused().map(diagram::name).orElse(remark.text()),
              remark.refused(),
              Optional.empty(),
              Optional.empty(),
              isComment ? "" : remark.text()));
    }
  }

  /**
   * Returns the end (exclusive) of the consecutive events, starting at {@code first}, in which the
   * network only loses messages. A remark also ends the range.
   */
  private int endOfLosses(
      List<Taken> path, List<Long> numbers, int first, int to, SortedMap<String, TlaValue> before) {
    SortedMap<String, TlaValue> state = before;
    int end = first;
    while (end < to
        && (end == first || !remarks.containsKey(numbers.get(end - 1)))
        && isLoss(path.get(end), state)) {
      state = path.get(end).state().values();
      end++;
    }
    return end;
  }

  private boolean isLoss(Taken taken, SortedMap<String, TlaValue> before) {
    return taken.event().filter(event -> !event.steps().composed()).isPresent()
        && exchange(taken, before).filter(Exchange::isLoss).isPresent();
  }

  /** Adds a single row for several events that only lose messages. */
  private SortedMap<String, TlaValue> addLosses(
      List<Taken> steps, long number, SortedMap<String, TlaValue> before) {
    SortedMap<String, TlaValue> after = steps.getLast().state().values();
    int row = rows.size();
    Map<String, TlaValue> state = before;
    for (Taken taken : steps) {
      diagram.step(row, exchange(taken, state).orElseThrow(), taken.event());
      state = taken.state().values();
    }
    rows.add(
        new TimelineRow(
            TimelineRow.Kind.LOSSES,
            number,
            1,
            steps.size(),
            Optional.empty(),
            inFlight(before) - inFlight(after) + " messages are lost",
            Optional.empty(),
            Optional.empty(),
            Optional.of(EditJson.between(before.values(), after.values(), diagram.values)),
            ""));
    return after;
  }

  private int inFlight(SortedMap<String, TlaValue> state) {
    return roles.messages(state).values().stream().mapToInt(Integer::intValue).sum();
  }

  private void addEnd(ValidatedRun run, Map<String, TlaValue> state) {
    if (run.stopped().isPresent() && !broken(run)) {
      Stop stop = run.stopped().get();
      Steps steps = stop.event().steps();
      ReportNotation notation = ReportNotation.forStop(stop, names);
      Optional<ActionCall> call = steps.calls().stream().findFirst().map(notation::read);
      Optional<String> lane = call.flatMap(roles::lane);
      boolean isComplete =
          call.filter(step -> !step.arguments().contains(ReportNotation.UNKNOWN)).isPresent();
      if (isComplete && !loggedMessages && roles.messages(state).isEmpty()) {
        // In a wire spec, the impossible event is a message that was sent nevertheless.
        Exchange sent = Exchange.of(roles, call.orElseThrow(), Optional.empty(), state, state);
        diagram.step(rows.size(), sent, Optional.empty());
      }
      rows.add(
          new TimelineRow(
              TimelineRow.Kind.BLOCKED,
              stop.number(),
              1,
              1,
              stop.event().node().or(() -> lane.map(this::node)),
              stop.number() == 0
                  ? "the initial state"
                  : notation.shortened(steps.toString(), steps),
              Optional.empty(),
              Optional.of(stop.event()),
              Optional.empty(),
              ""));
      if (stop.number() > 0) {
        addRemarks(stop.number());
      }
    }
  }

  private List<String> lanes() {
    Set<String> acting = new HashSet<>();
    rows.forEach(row -> row.lane().ifPresent(acting::add));
    diagram.model.lanes().forEach(lane -> acting.add(nodeByLane.getOrDefault(lane, lane)));
    return roles.ordered(nodeByLane.isEmpty() ? roles.withIdle(acting) : acting);
  }

  /** Returns the index of a lane, or -1 if it is unknown. */
  int lane(@Nullable String name) {
    String node = node(name);
    return node == null ? -1 : lanes.indexOf(node);
  }
}
