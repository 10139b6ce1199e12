package dev.lockstep.evidence.internal;

import dev.lockstep.observation.internal.ShownValues;
import dev.lockstep.trace.internal.Change;
import dev.lockstep.trace.internal.Claim;
import dev.lockstep.trace.internal.LoggedValue;
import dev.lockstep.trace.internal.Place;
import dev.lockstep.trace.internal.Steps;
import dev.lockstep.trace.internal.TraceEvent;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Transformations that remove information from an event. They are used to shrink a log. */
final class EventReductions {

  private EventReductions() {}

  /**
   * Returns whether {@code event} identifies its step even without its values. It does so if it
   * names its actions and all their arguments, or if it is a stuttering step.
   *
   * @param parameters the parameters of each action of the spec
   */
  static boolean isIdentifiedWithoutValues(TraceEvent event, Map<String, List<String>> parameters) {
    Steps steps = event.steps();
    return steps.calls().isEmpty()
        ? steps.isNoStep()
        : steps.calls().stream()
            .allMatch(
                call ->
                    call.arguments()
                        .map(all -> !all.contains(new LoggedValue.Nothing()))
                        .orElse(parameters.getOrDefault(call.action(), List.of()).isEmpty()));
  }

  /** Returns the event without any values, changes or claims. */
  static TraceEvent withoutAllVariables(TraceEvent event) {
    return event.withState(new TreeMap<>()).withDelta(new TreeMap<>()).withClaims(List.of());
  }

  /** Returns a reduction that removes everything that an event says about {@code variable}. */
  static UnaryOperator<TraceEvent> withoutVariable(String variable) {
    return event -> ShownValues.without(event, Set.of(variable));
  }

  /** Returns one reduction for each logged value, changed variable and claim of {@code event}. */
  static List<UnaryOperator<TraceEvent>> singleReductions(TraceEvent event) {
    Stream<UnaryOperator<TraceEvent>> places =
        event.state().keySet().stream().map(EventReductions::withoutPlace);
    Stream<UnaryOperator<TraceEvent>> changes =
        event.delta().keySet().stream().map(EventReductions::withoutChanges);
    Stream<UnaryOperator<TraceEvent>> claims =
        event.claims().stream().map(EventReductions::withoutClaim);
    return Stream.concat(Stream.concat(places, changes), claims).toList();
  }

  private static UnaryOperator<TraceEvent> withoutClaim(Claim claim) {
    return event ->
        event.withClaims(event.claims().stream().filter(other -> !other.equals(claim)).toList());
  }

  private static UnaryOperator<TraceEvent> withoutPlace(Place place) {
    return event -> {
      SortedMap<Place, LoggedValue> state = new TreeMap<>(event.state());
      state.remove(place);
      return event.withState(state);
    };
  }

  private static UnaryOperator<TraceEvent> withoutChanges(String variable) {
    return event -> {
      SortedMap<String, List<Change>> delta = new TreeMap<>(event.delta());
      delta.remove(variable);
      return event.withDelta(delta);
    };
  }
}
