package dev.lockstep.validation.internal.explanation;

import dev.lockstep.observation.internal.Difference;
import dev.lockstep.observation.internal.EventFilter;
import dev.lockstep.observation.internal.Observations;
import dev.lockstep.observation.internal.Refusals;
import dev.lockstep.search.internal.Node;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.ActionFilter;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.tlc.internal.spec.SpecStep;
import dev.lockstep.trace.internal.LoggedCall;
import dev.lockstep.trace.internal.LoggedValue;
import dev.lockstep.trace.internal.Place;
import dev.lockstep.trace.internal.Steps;
import dev.lockstep.trace.internal.TiedSteps;
import dev.lockstep.trace.internal.TraceEvent;
import dev.lockstep.validation.internal.InstanceSampler;
import dev.lockstep.validation.internal.reason.Reason;
import dev.lockstep.validation.internal.source.EventLineIndex;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * Explains why no behaviour that agrees with the preceding events can continue with a given event.
 */
final class EventDiagnoser {

  /**
   * The maximum number of states to examine. Explaining is slower than stepping, and this many
   * states suffice to find a common reason.
   */
  static final int MAX_STATES = 1000;

  static final int MAX_ALLOWED = 12;

  private final Spec spec;
  private final Observations observations;
  private final UnknownNameFinder names;
  private final FalseGuardFinder guards;
  private final EventLineIndex lines;

  EventDiagnoser(Spec spec, Observations observations, EventLineIndex lines) {
    this.lines = lines;
    this.spec = spec;
    this.observations = observations;
    this.names = new UnknownNameFinder(spec);
    this.guards = new FalseGuardFinder(spec, names);
  }

  /** Explains why no initial state agrees with the header. */
  Reason initial(SortedMap<Place, LoggedValue> observed, List<SpecState> states) {
    return new Reason.InitialStateImpossible(
        states.stream()
            .limit(MAX_STATES)
            .map(state -> observations.differences(observed, state))
            .min(Comparator.comparingInt(List::size))
            .orElse(List.of()));
  }

  /**
   * Explains why {@code event} is impossible from {@code nodes}.
   *
   * @param nodes at most {@link #MAX_STATES} of the nodes before the event, with those after hidden
   *     steps at the end
   * @param matched the number of leading nodes that the log reached without hidden steps
   * @param note an additional remark for the reason; may be empty
   */
  ReasonAtNode explain(TraceEvent event, List<Node> nodes, int matched, String note)
      throws SpecException {
    for (LoggedCall call :
        Stream.concat(event.steps().calls().stream(), event.tied().calls().stream()).toList()) {
      Optional<Reason> unknown = names.check(call);
      if (unknown.isPresent()) {
        return new ReasonAtNode(unknown.get(), Optional.empty());
      }
    }
    List<Node> admitted =
        nodes.stream()
            .filter(node -> observations.differencesBefore(event, node.state()).isEmpty())
            .toList();
    if (admitted.isEmpty()) {
      return nearestBefore(event, nodes);
    }
    int led = (int) nodes.subList(0, matched).stream().filter(admitted::contains).count();
    ReasonAtNode found = explainSteps(event, admitted, led, note);
    return new ReasonAtNode(lines.resolve(found.reason(), event), found.node());
  }

  /**
   * Returns the reason for the case that no state satisfies the event's claims about the state
   * before it.
   */
  private ReasonAtNode nearestBefore(TraceEvent event, List<Node> nodes) {
    Node nearest =
        Collections.min(
            nodes,
            Comparator.comparingInt(
                node -> observations.differencesBefore(event, node.state()).size()));
    return new ReasonAtNode(
        new Reason.ValuesDiffer(
            event.steps().toString(),
            Optional.empty(),
            observations.differencesBefore(event, nearest.state()),
            1),
        Optional.of(nearest));
  }

  /**
   * Returns the states of {@code nodes}, followed by the states that the tied hidden steps lead to.
   */
  private List<Source> withTied(List<Node> nodes, TiedSteps tied) throws SpecException {
    List<Source> all = new ArrayList<>();
    nodes.forEach(node -> all.add(new Source(node, node.state())));
    Set<Source> seen = new HashSet<>(all);
    int from = 0;
    for (int steps = 0; steps < tied.max() && from < all.size(); steps++) {
      List<Source> last = List.copyOf(all.subList(from, all.size()));
      from = all.size();
      for (LoggedCall call : tied.calls()) {
        for (Candidate step : take(last, call)) {
          Source next = new Source(step.node(), step.target());
          if (all.size() < nodes.size() + MAX_STATES && seen.add(next)) {
            all.add(next);
          }
        }
      }
    }
    return all;
  }

  private ReasonAtNode explainSteps(TraceEvent event, List<Node> nodes, int matched, String note)
      throws SpecException {
    List<Source> sources = withTied(nodes, event.tied());
    if (event.steps().isNoStep()) {
      List<Candidate> justified =
          sources.stream()
              .filter(source -> !Refusals.isUnjustified(spec, source.state(), event.steps()))
              .map(EventDiagnoser::stuttering)
              .toList();
      return nearest(event, justified)
          .orElseGet(
              () ->
                  new ReasonAtNode(
                      new Reason.WrongRefusal(event.steps().calls().getFirst().toString()),
                      Optional.of(nodes.getFirst())));
    }
    List<LoggedCall> calls = event.steps().calls();
    if (calls.isEmpty()) {
      Optional<ReasonAtNode> differing = nearest(event, steps(sources, event.steps()));
      return differing.isPresent()
          ? differing.get()
          : new ReasonAtNode(
              new Reason.NotEnabled(
                  event.steps().toString(),
                  List.of(),
                  "the spec allows no step at all here: it is a deadlock"),
              Optional.empty());
    }
    for (int index = 0; index < calls.size(); index++) {
      LoggedCall call = calls.get(index);
      List<Candidate> taken = take(sources, call);
      if (taken.isEmpty()) {
        return index == 0
            ? guards.explain(
                call,
                nodes.subList(0, matched),
                sources.stream()
                    .skip(matched)
                    .map(source -> Node.between(source.node(), source.state()))
                    .toList(),
                note)
            : notEnabled(call, index, sources, note);
      }
      if (index == calls.size() - 1) {
        return nearest(event, taken)
            .orElseThrow(() -> new IllegalStateException("the nearest of no steps"));
      }
      sources = taken.stream().map(step -> new Source(step.node(), step.target())).toList();
    }
    throw new IllegalStateException("an event without calls");
  }

  private ReasonAtNode notEnabled(LoggedCall call, int index, List<Source> sources, String note)
      throws SpecException {
    Map<SpecState, Node> origins = new LinkedHashMap<>();
    sources.forEach(source -> origins.putIfAbsent(source.state(), source.node()));
    List<Node> between = new ArrayList<>();
    for (Map.Entry<SpecState, Node> origin : origins.entrySet()) {
      between.add(Node.between(origin.getValue(), origin.getKey()));
    }
    String step = "it is step " + (index + 1) + " of the event";
    return guards.explain(call, between, note.isEmpty() ? step : step + "; " + note);
  }

  /**
   * Steps that the spec allows.
   *
   * @param isSample whether the examined states may allow further steps
   */
  record Allowed(List<ActionCall> calls, boolean isSample) {}

  /**
   * Returns the steps that the spec allows instead of {@code event}, beginning with those from
   * {@code first}. If there are too many to show, they are sorted by similarity to the event.
   */
  Allowed allowed(TraceEvent event, Optional<Node> first, List<Node> nodes) throws SpecException {
    List<LoggedCall> calls = event.steps().calls();
    InstanceSampler samples = new InstanceSampler(spec);
    Set<ActionCall> allowed = new LinkedHashSet<>();
    boolean isSample = false;
    for (Node node : Stream.concat(first.stream(), nodes.stream()).distinct().toList()) {
      if (allowed.size() > MAX_ALLOWED || isSample) {
        break;
      }
      isSample = samples.hasTooManyInstances(node.state(), ActionFilter.ALL);
      (isSample ? samples.steps(node.state(), calls) : spec.successors(node.state()))
          .forEach(step -> allowed.add(step.action()));
    }
    return new Allowed(
        allowed.size() <= MAX_ALLOWED || calls.isEmpty()
            ? List.copyOf(allowed)
            : new StepSimilarity(calls.getLast()).sorted(List.copyOf(allowed)),
        isSample);
  }

  /** An intermediate state of an event, and the node before the event. */
  private record Source(Node node, SpecState state) {}

  /** A step that matches the event, except possibly for its values. */
  private record Candidate(Node node, Optional<ActionCall> call, SpecState target) {}

  private static Candidate stuttering(Source source) {
    return new Candidate(source.node(), Optional.empty(), source.state());
  }

  private List<Candidate> steps(List<Source> sources, Steps steps) throws SpecException {
    List<Candidate> candidates = new ArrayList<>();
    for (Source source : sources) {
      if (steps.stuttering() == Steps.Stuttering.MAYBE) {
        candidates.add(stuttering(source));
      }
      for (SpecStep step : spec.successors(source.state())) {
        candidates.add(new Candidate(source.node(), Optional.of(step.action()), step.target()));
      }
    }
    return candidates;
  }

  private List<Candidate> take(List<Source> sources, LoggedCall call) throws SpecException {
    List<Candidate> candidates = new ArrayList<>();
    for (Source source : sources) {
      for (SpecStep step : spec.successors(source.state(), new EventFilter(call))) {
        if (candidates.size() < MAX_STATES * MAX_ALLOWED) {
          candidates.add(new Candidate(source.node(), Optional.of(step.action()), step.target()));
        }
      }
    }
    return candidates;
  }

  /** Finds the candidate with the fewest differences from the event's values. */
  private Optional<ReasonAtNode> nearest(TraceEvent event, List<Candidate> candidates) {
    Optional<Candidate> nearest = Optional.empty();
    List<Difference> fewest = List.of();
    for (Candidate candidate : candidates) {
      List<Difference> differences =
          observations.differences(
              event, observations.before(candidate.node().state()), candidate.target());
      if (nearest.isEmpty() || differences.size() < fewest.size()) {
        nearest = Optional.of(candidate);
        fewest = differences;
      }
    }
    List<Difference> differences = fewest;
    return nearest.map(
        candidate ->
            new ReasonAtNode(
                new Reason.ValuesDiffer(
                    event.steps().toString(), candidate.call(), differences, candidates.size()),
                Optional.of(candidate.node())));
  }
}
