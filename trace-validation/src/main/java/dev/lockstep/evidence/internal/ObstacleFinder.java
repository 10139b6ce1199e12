package dev.lockstep.evidence.internal;

import dev.lockstep.observation.internal.Difference;
import dev.lockstep.observation.internal.EventFilter;
import dev.lockstep.observation.internal.Observations;
import dev.lockstep.observation.internal.Patterns;
import dev.lockstep.observation.internal.values.DefinedPlaces;
import dev.lockstep.search.internal.Node;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.KnownArgument;
import dev.lockstep.tlc.internal.sessions.PreciseReads;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.ActionExplanation;
import dev.lockstep.tlc.internal.spec.Read;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.tlc.internal.spec.SpecStep;
import dev.lockstep.trace.internal.Change;
import dev.lockstep.trace.internal.Claim;
import dev.lockstep.trace.internal.LoggedCall;
import dev.lockstep.trace.internal.LoggedValue;
import dev.lockstep.trace.internal.Place;
import dev.lockstep.trace.internal.TraceEvent;
import dev.lockstep.trace.internal.ValuePattern;
import dev.lockstep.validation.internal.reason.Reason;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds the obstacles to an event, which are the parts of a state that make the event impossible in
 * that state.
 */
final class ObstacleFinder {

  /** The maximum number of paths that are explored through the first steps of a composed event. */
  private static final int MAX_PATHS = 1000;

  /**
   * A part of the state that the reason for a rejection depends on.
   *
   * @param missing the logged argument that this part lacks, if nothing else about the part matters
   */
  record Obstacle(Read read, Optional<ValuePattern> missing) {

    Fact factIn(SpecState state) {
      return missing.isPresent()
          ? ValueCells.lacking(read, missing.get().toString())
          : ValueCells.fact(read, state);
    }
  }

  /**
   * The obstacles to an event.
   *
   * @param steps the steps of a composed event that precede the impossible step
   * @param state the state after these steps
   * @param matchesReason whether the reported reason refers to exactly this state
   */
  record Found(
      List<Node.Taken> steps, SpecState state, List<Obstacle> obstacles, boolean matchesReason) {}

  private final Spec spec;
  private final Observations observations;

  ObstacleFinder(Spec spec) throws SpecException {
    this.spec = spec;
    this.observations = Observations.of(spec, spec.initialStates());
  }

  Observations observations() {
    return observations;
  }

  /**
   * Finds the obstacles in {@code state}. This is the state before the event or, for a violated
   * invariant, the state after it.
   */
  Found of(TraceEvent event, Reason reason, SpecState state) throws SpecException {
    return switch (reason) {
      case Reason.NotEnabled notEnabled -> notEnabled(event, notEnabled, state);
      case Reason.ValuesDiffer differ -> valuesDiffer(event, differ, state);
      case Reason.InvariantBroken broken ->
          new Found(
              List.of(),
              state,
              toObstacles(spec.reads().ofInvariant(broken.invariant(), state)),
              true);
      case Reason.OrderImpossible order -> {
        List<Obstacle> all = new ArrayList<>();
        for (Reason.Blocked blocked : order.blocked()) {
          all.addAll(withEarlierReads(of(blocked.event(), blocked.reason(), state), state));
        }
        yield new Found(List.of(), state, all.stream().distinct().toList(), true);
      }
      case Reason.UnknownAction ignored -> new Found(List.of(), state, List.of(), true);
      case Reason.UnknownArgument _, Reason.WrongRefusal _ ->
          new Found(List.of(), state, List.of(), true);
      case Reason.InitialStateImpossible ignored -> new Found(List.of(), state, List.of(), true);
    };
  }

  /**
   * Returns the obstacles together with everything that the preceding steps read, starting in
   * {@code state}.
   */
  private List<Obstacle> withEarlierReads(Found found, SpecState state) throws SpecException {
    List<Obstacle> all = new ArrayList<>(found.obstacles());
    all.addAll(toObstacles(readBy(found.steps(), state)));
    return all;
  }

  private List<Read> readBy(List<Node.Taken> steps, SpecState start) throws SpecException {
    List<Read> reads = new ArrayList<>();
    SpecState from = start;
    for (Node.Taken step : steps) {
      reads.addAll(
          PreciseReads.ofStep(spec.reads(), from, step.call().orElseThrow(), step.state()));
      from = step.state();
    }
    return reads;
  }

  private Found notEnabled(TraceEvent event, Reason.NotEnabled reason, SpecState start)
      throws SpecException {
    List<LoggedCall> calls = event.steps().calls();
    if (calls.isEmpty()) {
      List<Obstacle> ofAll = new ArrayList<>();
      for (String action : spec.actionLabels()) {
        ofAll.addAll(falseGuards(LoggedCall.of(action), start));
      }
      return new Found(List.of(), start, ofAll.stream().distinct().toList(), true);
    }
    List<List<Node.Taken>> paths = tiedPaths(event, start);
    int index = 0;
    for (; index < calls.size() - 1; index++) {
      List<List<Node.Taken>> longer =
          extendPaths(paths, start, event, Optional.of(calls.get(index)));
      if (longer.isEmpty()) {
        break;
      }
      paths = longer;
    }
    LoggedCall call = calls.get(index);
    for (List<Node.Taken> path : paths) {
      SpecState state = end(path, start);
      if (isReported(reason, call, state)) {
        return new Found(path, state, falseGuards(call, state), true);
      }
    }
    SpecState state = end(paths.getFirst(), start);
    return new Found(paths.getFirst(), state, falseGuards(call, state), false);
  }

  private boolean isReported(Reason.NotEnabled reason, LoggedCall call, SpecState state)
      throws SpecException {
    return reason.conjuncts().isEmpty()
        || spec.explain(state, new EventFilter(call)).stream()
            .map(ActionExplanation::conjuncts)
            .anyMatch(guards -> guards.contains(reason.conjuncts().getFirst().conjunct()));
  }

  private List<Obstacle> falseGuards(LoggedCall call, SpecState state) throws SpecException {
    List<ValuePattern> logged = new ArrayList<>();
    for (LoggedValue value : call.arguments().orElse(List.of())) {
      logged.add(
          value instanceof LoggedValue.Nothing
              ? call.like().getOrDefault(logged.size(), ValuePattern.any())
              : new ValuePattern.Is(value));
    }
    List<ActionCall> instances =
        logged.isEmpty()
            ? List.of()
            : spec.explain(state, new EventFilter(call)).stream()
                .map(ActionExplanation::call)
                .filter(action -> action.name().equals(call.action()))
                .filter(action -> action.arguments().size() == logged.size())
                .toList();
    List<Optional<Predicate<TlaValue>>> arguments = new ArrayList<>();
    for (ValuePattern value : logged) {
      int position = arguments.size();
      List<TlaValue> possible =
          instances.stream().map(action -> action.arguments().get(position)).distinct().toList();
      Predicate<TlaValue> test = one -> Patterns.fits(value, one);
      arguments.add(
          value.isAny()
              ? Optional.empty()
              : Optional.of(
                  possible.size() == 1 ? new KnownArgument(possible.getFirst(), test) : test));
    }
    return spec.reads().ofFalseGuards(state, call.action(), arguments).stream()
        .map(read -> obstacle(read, logged, state))
        .toList();
  }

  /**
   * Converts a read into an obstacle. An argument can be impossible because a set lacks it, or
   * because it is in a set that is subtracted.
   */
  private static Obstacle obstacle(Read read, List<ValuePattern> logged, SpecState state) {
    if (read.argument().isEmpty()) {
      return new Obstacle(read, Optional.empty());
    }
    ValuePattern argument = logged.get(read.argument().getAsInt());
    return ValueCells.keysAt(read, state).stream()
        .filter(key -> Patterns.fits(argument, key))
        .findFirst()
        .map(key -> Read.of(read.variable(), ValueCells.append(read.path(), key)))
        .map(there -> new Obstacle(there, Optional.empty()))
        .orElse(new Obstacle(read, Optional.of(argument)));
  }

  /**
   * Returns the obstacles if values differ: the old values of the differing places, and everything
   * that the closest step reads.
   */
  private Found valuesDiffer(TraceEvent event, Reason.ValuesDiffer reason, SpecState start)
      throws SpecException {
    if (event.claims().stream()
        .filter(claim -> claim.kind() == Claim.Kind.BEFORE)
        .anyMatch(claim -> reason.differences().stream().anyMatch(each -> each.isAbout(claim)))) {
      List<Read> old = new ArrayList<>();
      reason.differences().forEach(difference -> old.addAll(places(event, difference, start)));
      boolean here = observations.differencesBefore(event, start).equals(reason.differences());
      return new Found(List.of(), start, toObstacles(old), here);
    }
    List<List<Node.Taken>> paths = tiedPaths(event, start);
    if (reason.nearest().isPresent()) {
      for (LoggedCall call : event.steps().calls()) {
        paths = extendPaths(paths, start, event, Optional.of(call));
      }
      paths =
          event.steps().calls().isEmpty()
              ? extendPaths(paths, start, event, Optional.empty())
              : paths;
      paths =
          paths.stream().filter(path -> path.getLast().call().equals(reason.nearest())).toList();
    }
    Optional<List<Node.Taken>> reported =
        paths.stream()
            .filter(
                way ->
                    observations
                        .differences(event, observations.before(start), end(way, start))
                        .equals(reason.differences()))
            .findFirst();
    List<Read> reads = new ArrayList<>();
    reason.differences().forEach(difference -> reads.addAll(places(event, difference, start)));
    reads.addAll(readBy(reported.orElse(paths.isEmpty() ? List.of() : paths.getFirst()), start));
    return new Found(List.of(), start, toObstacles(reads), reported.isPresent());
  }

  private List<Read> places(TraceEvent event, Difference difference, SpecState state) {
    for (Place place : event.state().keySet()) {
      if (place.toString().equals(difference.place())) {
        return at(place, state);
      }
    }
    for (Claim claim : event.claims()) {
      if (difference.isAbout(claim)) {
        // The elements that a step adds or removes do not depend on the other elements.
        return claim.kind().counts() ? List.of() : at(claim.place(), state);
      }
    }
    String variable = difference.place();
    List<Change> changes = event.delta().getOrDefault(variable, List.of());
    if (changes.isEmpty() || state.get(variable) instanceof TlaValue.SetOf) {
      // The log and the step change a set in different ways. Its other elements are irrelevant.
      return List.of();
    }
    return changes.stream()
        .map(change -> ValueCells.resolve(variable, change.path(), state))
        .toList();
  }

  private List<Read> at(Place place, SpecState state) {
    DefinedPlaces places = new DefinedPlaces(spec);
    if (places.isDefinition(place.variable())) {
      return places.variablesOf(place.variable()).stream()
          .map(variable -> Read.of(variable, List.of()))
          .toList();
    }
    List<String> keys =
        place.path().stream()
            .takeWhile(Place.Key.class::isInstance)
            .map(key -> ((Place.Key) key).text())
            .toList();
    return List.of(ValueCells.resolve(place.variable(), keys, state));
  }

  /**
   * Returns one path to each state that the hidden steps tied to the event can reach. The empty
   * path comes first.
   */
  private List<List<Node.Taken>> tiedPaths(TraceEvent event, SpecState start) throws SpecException {
    Map<SpecState, List<Node.Taken>> paths = new LinkedHashMap<>(Map.of(start, List.of()));
    List<List<Node.Taken>> last = List.of(List.of());
    for (int steps = 0;
        steps < event.tied().max() && !last.isEmpty() && paths.size() < MAX_PATHS;
        steps++) {
      List<List<Node.Taken>> longer = new ArrayList<>();
      for (LoggedCall call : event.tied().calls()) {
        for (List<Node.Taken> path : extendPaths(last, start, event, Optional.of(call))) {
          if (paths.putIfAbsent(end(path, start), path) == null) {
            longer.add(path);
          }
        }
      }
      last = longer;
    }
    return List.copyOf(paths.values());
  }

  /**
   * Extends each path by a step that matches {@code call}, or by any step if {@code call} is empty.
   */
  private List<List<Node.Taken>> extendPaths(
      List<List<Node.Taken>> paths, SpecState start, TraceEvent event, Optional<LoggedCall> call)
      throws SpecException {
    List<List<Node.Taken>> all = new ArrayList<>();
    for (List<Node.Taken> path : paths.subList(0, Math.min(paths.size(), MAX_PATHS))) {
      SpecState from = end(path, start);
      for (SpecStep step :
          call.isEmpty()
              ? spec.successors(from)
              : spec.successors(from, new EventFilter(call.get()))) {
        List<Node.Taken> longer = new ArrayList<>(path);
        longer.add(new Node.Taken(Optional.of(step.action()), Optional.of(event), step.target()));
        all.add(longer);
      }
    }
    return all;
  }

  private static SpecState end(List<Node.Taken> path, SpecState start) {
    return path.isEmpty() ? start : path.getLast().state();
  }

  static List<Obstacle> toObstacles(List<Read> reads) {
    return reads.stream().distinct().map(read -> new Obstacle(read, Optional.empty())).toList();
  }
}
