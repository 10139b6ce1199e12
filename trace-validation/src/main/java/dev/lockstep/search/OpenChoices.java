package dev.lockstep.search;

import dev.lockstep.catalog.internal.LatitudeModule;
import dev.lockstep.observation.Observations;
import dev.lockstep.observation.internal.ShownValues;
import dev.lockstep.observation.internal.SpecWithLatitude;
import dev.lockstep.tlc.ActionCall;
import dev.lockstep.tlc.ActionFilter;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecState;
import dev.lockstep.trace.TraceEvent;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The steps at which the search took the spec's own choice because the log showed none. The other
 * choices can be infinitely many and were not tried, so a stop that may depend on one is no
 * violation. For one search of one run.
 */
final class OpenChoices {

  /** With more candidates than this, one is taken to be open, so that memory is bounded. */
  private static final int KEPT = 256;

  private record Choice(
      SpecState from, ActionCall call, SpecState to, TraceEvent event, long number) {}

  private final SpecWithLatitude spec;
  private final LatitudeModule latitude;
  private final LatitudeModule.Influence influence;
  private final Observations observations;
  private final OtherCalls otherCalls;
  private final List<Choice> candidates = new ArrayList<>();

  /** A step has depended on a choice without showing it, so any variable may depend on it. */
  private boolean hasSpread;

  /** The revision has tried all other choices. */
  private boolean isRevisable;

  OpenChoices(SpecWithLatitude spec, Observations observations) {
    this.spec = spec;
    this.latitude = spec.latitude();
    this.influence = latitude.influence();
    this.observations = observations;
    this.otherCalls = new OtherCalls(spec, observations);
    this.isRevisable = latitude.revision().isPresent();
  }

  /** Must be told of every step; a hidden one has no event. */
  void note(
      SpecState from,
      @Nullable ActionCall call,
      SpecState to,
      @Nullable TraceEvent logged,
      long number)
      throws SpecException {
    TraceEvent event = logged == null ? TraceEvent.ANY : logged;
    isRevisable = isRevisable && !showsChoice(event);
    if (call == null) {
      return;
    }
    if (!candidates.isEmpty()) {
      isRevisable &= !influence.forgetting().contains(call.name());
      hasSpread |=
          influence.dependent().contains(call.name())
              && !ShownValues.hasAllArguments(event)
              && !showsChoice(event);
    }
    if (!influence.choosing().contains(call.name())) {
      return;
    }
    if (!ShownValues.hasAllArguments(event) && showsChoice(event)) {
      otherCalls.note(from, event, number);
    }
    if (candidates.size() < KEPT) {
      Choice choice = new Choice(from, call, to, event, number);
      if (mayBeOpen(choice)) {
        candidates.add(choice);
      }
    }
  }

  private boolean showsChoice(TraceEvent event) {
    return ShownValues.showsAny(event, latitude.variables());
  }

  /** Does without the wider spec, which a log that holds should not have to load. */
  private boolean mayBeOpen(Choice choice) {
    if (isAdded(choice) && ShownValues.hasAllArguments(choice.event())) {
      return false;
    }
    if (latitude.variables().stream()
        .allMatch(name -> choice.from().get(name).equals(choice.to().get(name)))) {
      return false;
    }
    if (!showsChoice(choice.event())) {
      return true;
    }
    ChangedValues changes = changes(choice);
    return agrees(choice, changes.hasNumbers() ? spec.state(changes.altered()) : choice.from());
  }

  private boolean isAdded(Choice choice) {
    return latitude.added().containsKey(choice.call().name());
  }

  private ChangedValues changes(Choice choice) {
    return new ChangedValues(choice.from(), choice.to(), latitude.variables());
  }

  private boolean agrees(Choice choice, SpecState target) {
    return observations.compare(choice.event(), choice.from()).from(choice.from()).agrees(target);
  }

  OtherCalls otherCalls() {
    return otherCalls;
  }

  boolean isEmpty() {
    return candidates.isEmpty();
  }

  /** Says whether another choice might enable the steps of {@code event}. */
  boolean mayEnable(TraceEvent event) {
    boolean isDependent =
        event.steps().calls().isEmpty()
            ? !influence.dependent().isEmpty()
            : event.steps().calls().stream()
                .anyMatch(call -> influence.dependent().contains(call.action()));
    return hasSpread || (isDependent && !(isRevisable && ShownValues.hasAllArguments(event)));
  }

  /** Returns {@code event} without the values that another choice might change. */
  TraceEvent withoutChoices(TraceEvent event) {
    Set<String> variables = new HashSet<>(latitude.variables());
    variables.addAll(influence.messages());
    TraceEvent rest = ShownValues.without(event, variables);
    return influence.messages().isEmpty() ? rest : ShownValues.withoutPayloads(rest);
  }

  /** Names a step that could have chosen otherwise, in a sentence, if there is one. */
  Optional<String> describe() throws SpecException {
    for (Choice choice : candidates.reversed()) {
      if (hasAlternative(choice)) {
        return Optional.of(sentence(choice));
      }
    }
    return candidates.size() < KEPT
        ? Optional.empty()
        : Optional.of(sentence(candidates.getLast()));
  }

  private boolean hasAlternative(Choice choice) throws SpecException {
    return isAdded(choice)
        || spec
            .widerSteps(
                choice.from(), ActionFilter.only(choice.call()), changes(choice).nearbyNumbers())
            .stream()
            .anyMatch(
                step ->
                    !step.target().equals(choice.to())
                        && (choice.event().steps().composed() || agrees(choice, step.target())));
  }

  private String sentence(Choice choice) {
    return ("the log does not show what %s chose at event %d, and the spec's own choice does not"
            + " fit the rest: log %s at each such step, or use --spec to allow no other choice")
        .formatted(
            choice.call().name(),
            choice.number(),
            String.join(" or ", latitude.variables().stream().sorted().toList()));
  }
}
