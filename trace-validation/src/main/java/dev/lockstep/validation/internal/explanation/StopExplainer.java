package dev.lockstep.validation.internal.explanation;

import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.observation.internal.Observations;
import dev.lockstep.observation.internal.SpecWithLatitude;
import dev.lockstep.search.internal.Broken;
import dev.lockstep.search.internal.Node;
import dev.lockstep.search.internal.Outcome;
import dev.lockstep.search.internal.Schedule;
import dev.lockstep.search.internal.Search;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.TimeLimit;
import dev.lockstep.tlc.internal.explanation.GuardReason;
import dev.lockstep.tlc.internal.sessions.InspectableSpec;
import dev.lockstep.tlc.internal.sessions.Requirements;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.ActionExplanation;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.trace.internal.Origin;
import dev.lockstep.trace.internal.Steps;
import dev.lockstep.trace.internal.TraceEvent;
import dev.lockstep.trace.internal.TraceException;
import dev.lockstep.trace.internal.TraceHeader;
import dev.lockstep.validation.internal.InstanceSampler;
import dev.lockstep.validation.internal.reason.Reason;
import dev.lockstep.validation.internal.reason.Stop;
import dev.lockstep.validation.internal.representation.RepresentationCheck;
import dev.lockstep.validation.internal.source.BoundedRejections;
import dev.lockstep.validation.internal.source.EventLineIndex;
import dev.lockstep.validation.internal.source.GapTracker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Determines where and why a run stopped, and builds the {@link Stop}. An instance serves one run.
 */
public final class StopExplainer {

  /**
   * The maximum number of states for which the furthest point of an inconclusive search is
   * explained.
   */
  private static final int MAX_FURTHEST_STATES = 64;

  /** The time that the explanation gets even if the search has used up the budget. */
  private static final Duration MIN_TIME = Duration.ofSeconds(2);

  /**
   * The time limit for listing the steps that are allowed instead, which are not worth a long wait.
   */
  private static final Duration ALLOWED_STEPS_TIMEOUT = Duration.ofSeconds(5);

  private final Spec spec;
  private final Search search;
  private final RepresentationCheck representations;
  private final EventDiagnoser diagnosis;
  private final long start = System.nanoTime();
  private Duration budget;
  private boolean hasBegun;

  /** Creates the explainer for a run that starts now and may take {@code budget} in total. */
  public StopExplainer(
      Spec spec,
      Observations observations,
      RepresentationCheck representations,
      Search search,
      Duration budget,
      EventLineIndex lines) {
    this.spec = spec;
    this.search = search;
    this.representations = representations;
    this.diagnosis = new EventDiagnoser(SpecWithLatitude.crossChecked(spec), observations, lines);
    this.budget = budget;
  }

  private Duration timeLeft() {
    Duration used = Duration.ofNanos(System.nanoTime() - start);
    if (!hasBegun) {
      hasBegun = true;
      budget = Collections.max(List.of(budget, used.plus(MIN_TIME)));
    }
    return budget.minus(used);
  }

  /** Returns the stop for a header whose values no initial state has. */
  public Stop initial(String file, TraceHeader header, List<SpecState> states)
      throws TraceException {
    representations.examine(
        TraceEvent.ANY
            .from(new Origin(file, header.line()))
            .with(Steps.NONE)
            .withState(header.state()),
        states);
    representations.conclude();
    return new Stop(
        TraceEvent.ANY.from(new Origin(file, header.line())),
        0,
        diagnosis.initial(header.state(), states),
        Optional.empty(),
        Optional.empty(),
        List.of(),
        false,
        new Stop.Prefix(new LinkedHashMap<>(), states.size(), 0));
  }

  /**
   * Returns the stop at the furthest point that a search reached before its budget ran out, if no
   * event is possible there.
   */
  public Optional<Stop> furthest(Outcome outcome, Schedule schedule, List<String> logs)
      throws TraceException, SpecException {
    boolean isBlocked =
        outcome.reached().size() <= MAX_FURTHEST_STATES
            && outcome.nodes().size() <= MAX_FURTHEST_STATES
            && TimeLimit.<Boolean, SpecException, TraceException>within(
                    timeLeft(), () -> isBlocked(outcome, schedule))
                .orElse(false);
    return isBlocked ? Optional.of(blocked(outcome, schedule, logs)) : Optional.empty();
  }

  private boolean isBlocked(Outcome outcome, Schedule schedule)
      throws TraceException, SpecException {
    for (Outcome.Reached reached : outcome.reached()) {
      for (Schedule.Next next : schedule.next(reached.cut())) {
        long number = outcome.matched() + 1;
        Optional<List<Node>> targets =
            search.allTargets(reached.nodes(), next.event(), number, EventDiagnoser.MAX_STATES);
        if (targets.isEmpty() || !targets.get().isEmpty()) {
          return false;
        }
      }
    }
    return true;
  }

  /** Returns the stop for a search in which no event can follow. */
  public Stop blocked(Outcome outcome, Schedule schedule, List<String> logs)
      throws TraceException, SpecException {
    Outcome.Reached shown = outcome.reached().getFirst();
    List<Schedule.Next> next = schedule.next(shown.cut());
    for (Outcome.Reached reached : outcome.reached()) {
      List<Schedule.Next> events = schedule.next(reached.cut());
      if (events.size() < next.size()) {
        shown = reached;
        next = events;
      }
    }
    long number = outcome.matched() + 1;
    Stop.Prefix prefix = prefix(shown, outcome.reached().size() - 1, logs);
    List<Stop> stops = new ArrayList<>();
    for (Schedule.Next move : next) {
      stops.add(stop(move.event(), number, shown.nodes(), outcome.exchangeable(), prefix));
    }
    Stop first = stops.getFirst();
    return stops.size() == 1
        ? first
        : new Stop(
            first.event(),
            number,
            new Reason.OrderImpossible(
                stops.stream()
                    .map(stop -> new Reason.Blocked(stop.event(), stop.reason()))
                    .toList()),
            first.nearest(),
            first.path(),
            first.allowed(),
            first.moreAllowed(),
            prefix);
  }

  /**
   * Returns the stop for a search in which no event can follow, without asking the spec for the
   * reason.
   */
  public Optional<Stop> withoutReason(Outcome outcome, Schedule schedule, List<String> logs)
      throws TraceException {
    Outcome.Reached shown = outcome.reached().getFirst();
    TraceEvent event = schedule.next(shown.cut()).getFirst().event();
    return Optional.of(
        new Stop(
            event,
            outcome.matched() + 1,
            unexplained(event).reason(),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            true,
            prefix(shown, outcome.reached().size() - 1, logs)));
  }

  private static Stop.Prefix prefix(Outcome.Reached reached, long others, List<String> logs) {
    SequencedMap<String, Long> byLog = new LinkedHashMap<>();
    for (int log = 0; log < logs.size() && logs.size() > 1; log++) {
      byLog.merge(logs.get(log), (long) reached.cut().taken(log), Long::sum);
    }
    return new Stop.Prefix(byLog, reached.nodes().size(), others);
  }

  private Stop stop(
      TraceEvent event,
      long number,
      List<Node> nodes,
      List<String> exchangeable,
      Stop.Prefix prefix)
      throws SpecException {
    ReasonAtNode explained = explainIfPossible(event, number, nodes, exchangeable);
    EventDiagnoser.Allowed allowed =
        EventLineIndex.wording(explained.reason()).isPresent()
            ? new EventDiagnoser.Allowed(List.of(), true)
            : TimeLimit.within(
                    Collections.min(List.of(timeLeft(), ALLOWED_STEPS_TIMEOUT)),
                    () -> allowed(event, explained.node(), nodes))
                .orElse(new EventDiagnoser.Allowed(List.of(), true));
    Node shown = explained.node().orElse(nodes.getFirst());
    return new Stop(
        event,
        number,
        explained.reason() instanceof Reason.ValuesDiffer(var action, var call, var all, var count)
            ? new Reason.ValuesDiffer(
                action, call, representations.withoutFalseNotes(all, event, shown.state()), count)
            : explained.reason(),
        Optional.of(shown.state()),
        Optional.of(shown),
        allowed.calls().stream().limit(EventDiagnoser.MAX_ALLOWED).toList(),
        allowed.isSample() || allowed.calls().size() > EventDiagnoser.MAX_ALLOWED,
        prefix);
  }

  /**
   * Returns the steps that are allowed instead. An error in a step that the log does not take must
   * not replace the verdict.
   */
  private EventDiagnoser.Allowed allowed(TraceEvent event, Optional<Node> first, List<Node> nodes) {
    try {
      return diagnosis.allowed(event, first, nodes);
    } catch (SpecException e) {
      return new EventDiagnoser.Allowed(List.of(), true);
    }
  }

  private ReasonAtNode explainIfPossible(
      TraceEvent event, long number, List<Node> nodes, List<String> exchangeable) {
    try {
      return TimeLimit.within(timeLeft(), () -> explain(event, number, nodes, exchangeable))
          .orElseGet(() -> unexplained(event));
    } catch (SpecException e) {
      return new ReasonAtNode(
          new Reason.NotEnabled(
              event.steps().toString(),
              List.of(),
              "it is impossible as logged, but the search for the reason failed: "
                  + e.getMessage()),
          Optional.empty());
    }
  }

  private ReasonAtNode explain(
      TraceEvent event, long number, List<Node> nodes, List<String> exchangeable)
      throws SpecException {
    List<Node> sources = search.beforeEvent(nodes, event, number, EventDiagnoser.MAX_STATES);
    int matched = Math.min(nodes.size(), sources.size());
    ReasonAtNode found = diagnosis.explain(event, sources, matched, note(sources, exchangeable));
    // The hidden steps did not really happen, so show only a state that the log led to.
    return new ReasonAtNode(
        found.reason(), found.node().filter(sources.subList(0, matched)::contains));
  }

  private static ReasonAtNode unexplained(TraceEvent event) {
    return new ReasonAtNode(
        new Reason.NotEnabled(
            event.steps().toString(),
            List.of(),
            "it is impossible as logged, but the time was up before the reason was found; raise"
                + " --budget-seconds"),
        Optional.empty());
  }

  /**
   * Returns a message if the event is forbidden only by the bounds in a model's operator {@code
   * MC<X>}.
   */
  public static Optional<String> beyondBounds(Spec spec, Stop stop) {
    if (!(stop.reason() instanceof Reason.NotEnabled step) || stop.nearest().isEmpty()) {
      return Optional.empty();
    }
    return beyondBounds(
        spec,
        stop.nearest().get(),
        step.conjuncts().stream().map(Reason.FalseConjunct::instance).toList(),
        "event %d (line %d)".formatted(stop.number(), stop.event().line()));
  }

  /** Returns a message if only such bounds have rejected an event in one of the possible orders. */
  public static Optional<String> beyondBounds(Spec spec, BoundedRejections.Rejection rejected) {
    Origin origin = rejected.event().origin();
    try {
      return beyondBounds(
          spec,
          rejected.state(),
          new InstanceSampler(spec)
              .fitting(rejected.state(), rejected.call()).stream()
                  .map(ActionExplanation::call)
                  .toList(),
          "the event in line %d of %s".formatted(origin.line(), origin.file()));
    } catch (SpecException e) {
      // A guard after the false one has an error, so no bound explains the event.
      return Optional.empty();
    }
  }

  private static Optional<String> beyondBounds(
      Spec spec, SpecState state, List<ActionCall> instances, String event) {
    for (ActionCall instance : instances) {
      String action = instance.name().replaceFirst("^MC", "");
      ActionCall call = new ActionCall(action, instance.arguments());
      try {
        if (spec.boundedActions().contains(action) && spec.isBeyondBounds(state, call)) {
          return Optional.of(
              "a bound of the model decides %s: the spec allows %s, but MC%s does not; raise the bound, or validate against the spec without the model"
                  .formatted(event, call, action));
        }
      } catch (SpecException e) {
        // The action has an error beyond the bound, so it does not explain the event.
      }
    }
    return Optional.empty();
  }

  /** Returns the spec's own message if the spec cannot judge an event that could come next. */
  public static Optional<String> unsupported(Reason reason) {
    return reason instanceof Reason.OrderImpossible order
        ? order.blocked().stream().flatMap(next -> unsupported(next.reason()).stream()).findFirst()
        : EventLineIndex.wording(reason)
            .filter(GuardReason::unsupported)
            .map(GuardReason::sentence);
  }

  /**
   * Returns a note that says which other states the examined nodes represent, or an empty string.
   */
  public static String note(List<Node> asked, List<String> exchangeable) {
    List<String> notes = new ArrayList<>();
    if (asked.size() >= EventDiagnoser.MAX_STATES) {
      notes.add(
          "only the first "
              + EventDiagnoser.MAX_STATES
              + " states that the log allows were examined");
    }
    if (!exchangeable.isEmpty()) {
      notes.add(
          "each state represents all states that differ from it only by a permutation of "
              + String.join(", ", exchangeable));
    }
    return String.join("; ", notes);
  }

  /**
   * Returns the stop for a run in which every path violates an invariant. It shows the path with
   * the latest violation.
   */
  public Stop broken(Outcome outcome, Requirements requirements, List<String> logs) {
    Node last =
        outcome.nodes().stream()
            .max(Comparator.comparingLong(node -> node.broken().orElseThrow().number()))
            .orElseThrow();
    Broken broken = last.broken().orElseThrow();
    TraceEvent event = broken.event().orElse(TraceEvent.ANY);
    boolean isProperty = requirements.isProperty(broken.invariant());
    return new Stop(
        event,
        broken.number(),
        new Reason.InvariantBroken(
            broken.number() == 0 ? Optional.empty() : Optional.of(event.steps().toString()),
            isProperty,
            broken.invariant(),
            spec instanceof InspectableSpec known
                ? known.explainer().falsePart(broken.invariant(), List.of(broken.state()))
                : Optional.empty()),
        Optional.of(broken.state()),
        Optional.of(last),
        List.of(),
        false,
        new Stop.Prefix(
            prefix(outcome.reached().getFirst(), 0, logs).byLog(), outcome.nodes().size(), 0));
  }

  /**
   * Throws if an event that the search could not take differs from a step only in representation.
   * Returns a reason for an inconclusive verdict if that remains open.
   */
  public Optional<Diagnostic> checkRepresentation(Outcome outcome, GapTracker schedule)
      throws TraceException, SpecException {
    Map<TraceEvent, List<Node>> pending = new LinkedHashMap<>();
    if (outcome.ending() == Outcome.Ending.BLOCKED) {
      for (Outcome.Reached reached : outcome.reached()) {
        for (Schedule.Next next : schedule.next(reached.cut())) {
          pending.computeIfAbsent(next.event(), event -> new ArrayList<>()).addAll(reached.nodes());
        }
      }
    }
    RepresentationCheck check = schedule.rejections.check;
    Optional<Boolean> finished =
        TimeLimit.<Boolean, SpecException, TraceException>within(
            Collections.max(List.of(budget.minusNanos(System.nanoTime() - start), MIN_TIME)),
            () -> {
              for (Map.Entry<TraceEvent, List<Node>> next : pending.entrySet()) {
                List<Node> nodes =
                    search.beforeEvent(
                        next.getValue(), next.getKey(), outcome.matched() + 1, Integer.MAX_VALUE);
                check.examine(next.getKey(), nodes.stream().map(Node::state).distinct().toList());
              }
              schedule.rejections.flush();
              check.examine(schedule.ranges);
              return true;
            });
    if (!outcome.exchangeable().isEmpty()) {
      // The symmetry reduction does not recognise a name in another representation.
      pending.keySet().forEach(check::noteUntriedReadings);
    }
    Optional<Diagnostic> doubt = check.conclude().map(ResultCode.AMBIGUOUS_LOG::with);
    return finished.isPresent()
        ? doubt
        : Optional.of(
            ResultCode.BUDGET_EXHAUSTED.with(
                "the spec rejects the run, but the time was up before other readings of its values"
                    + " were tried; raise --budget-seconds"));
  }
}
