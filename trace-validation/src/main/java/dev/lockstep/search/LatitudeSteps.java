package dev.lockstep.search;

import dev.lockstep.catalog.internal.LatitudeModule;
import dev.lockstep.observation.EventFilter;
import dev.lockstep.observation.Observations;
import dev.lockstep.observation.internal.ShownValues;
import dev.lockstep.observation.internal.SpecWithLatitude;
import dev.lockstep.tlc.ActionFilter;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecState;
import dev.lockstep.tlc.SpecStep;
import dev.lockstep.trace.LoggedCall;
import dev.lockstep.trace.TraceEvent;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The second attempt at an event that the strict spec cannot take from a state. It looks at no
 * later event and reads nothing again, so it is the same for files, pipes and growing logs. For one
 * search of one run.
 */
final class LatitudeSteps {

  private final SpecWithLatitude spec;
  private final LatitudeModule latitude;
  private final Observations observations;

  /** The number of the first event that showed a choice. After it, none is revised. */
  private long firstShown = Long.MAX_VALUE;

  LatitudeSteps(SpecWithLatitude spec, Observations observations) {
    this.spec = spec;
    this.latitude = spec.latitude();
    this.observations = observations;
  }

  /** The calls of {@code filter} that have one of some names. */
  record Among(Set<String> names, ActionFilter filter) implements ActionFilter {
    @Override
    public boolean wantsName(String name) {
      return names.contains(name) && filter.wantsName(name);
    }

    @Override
    public boolean wants(String name, List<TlaValue> arguments) {
      return names.contains(name) && filter.wants(name, arguments);
    }
  }

  /** Must be told of every event. */
  void note(TraceEvent event, long number) {
    if (latitude.revision().isPresent()
        && number < firstShown
        && ShownValues.showsAny(event, latitude.variables())) {
      firstShown = number;
    }
  }

  /**
   * Returns the steps of {@code filter} that only a weaker guard allows. They are finitely many, so
   * all are tried where the log does not say which call was made.
   *
   * @param strict the steps of {@code filter} in the strict spec
   */
  List<SpecStep> withWeakerGuard(SpecState from, ActionFilter filter, List<SpecStep> strict)
      throws SpecException {
    if (!latitude.variables().isEmpty()
        || latitude.actions().stream().noneMatch(filter::wantsName)) {
      return strict;
    }
    List<SpecStep> wider =
        spec.widerSteps(from, new Among(latitude.actions(), filter), TraceEvent.ANY);
    return Stream.concat(strict.stream(), wider.stream().filter(step -> !strict.contains(step)))
        .toList();
  }

  /** Says whether a weaker guard may let {@code event} be another call than the strict spec's. */
  boolean mayBeOtherCall(TraceEvent event) {
    return latitude.variables().isEmpty() && !ShownValues.hasAllArguments(event);
  }

  /** Says whether the attempt can succeed. That costs much less than the attempt. */
  boolean mayExplain(SpecState from, TraceEvent event, long number) throws SpecException {
    List<LoggedCall> calls = event.steps().calls();
    if (calls.stream().anyMatch(call -> latitude.added().containsKey(call.action()))) {
      return true;
    }
    if (!spec.concerns(event)) {
      return false;
    }
    if (latitude.variables().isEmpty() || mayRevise(event, number)) {
      return true;
    }
    return ShownValues.showsAny(event, latitude.variables())
        && (event.steps().composed() || differsOnlyInChoice(from, event));
  }

  private boolean differsOnlyInChoice(SpecState from, TraceEvent event) throws SpecException {
    Observations.Before rest =
        observations.compare(ShownValues.without(event, latitude.variables()), from).from(from);
    return !spec.successors(
            from, new Among(latitude.actions(), EventFilter.of(event.steps())), rest::agrees)
        .isEmpty();
  }

  private boolean mayRevise(TraceEvent event, long number) {
    return latitude.revision().isPresent() && number <= firstShown && event.arguments().isPresent();
  }

  /**
   * Returns the wider spec's steps of one call of {@code event}, or else those after a revision.
   */
  List<SpecStep> steps(SpecState from, ActionFilter call, TraceEvent event, long number)
      throws SpecException {
    // A revision is no step of the system, so an event without a name must not be taken for one.
    ActionFilter filter =
        event.steps().calls().isEmpty() ? new Among(latitude.actions(), call) : call;
    List<SpecStep> steps = new ArrayList<>(spec.widerSteps(from, filter, event));
    if (steps.isEmpty() && mayRevise(event, number)) {
      ActionFilter revision = new EventFilter(LoggedCall.of(latitude.revision().orElseThrow()));
      for (SpecStep revised : spec.widerSteps(from, revision, event)) {
        steps.addAll(spec.successors(revised.target(), filter));
      }
    }
    return steps;
  }
}
