package dev.lockstep.harness.internal;

import dev.lockstep.conformance.Divergence;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.TraceStep;
import dev.lockstep.trace.internal.LoggedValue;
import dev.lockstep.trace.internal.Place;
import dev.lockstep.trace.internal.Scenario;
import dev.lockstep.trace.internal.TraceEvent;
import dev.lockstep.trace.internal.TraceHeader;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Converts the run that leads to a divergence into a scenario, which can be replayed and validated.
 */
final class DivergenceScenario {

  private DivergenceScenario() {}

  /**
   * Returns the run to a divergence. Its last event is the step that differs: the code's version of
   * it, or the spec's if the code does not take the step.
   *
   * @param constants the constants of the spec itself, without those that the model's module adds
   */
  static Scenario of(
      String spec, String protocol, SortedMap<String, TlaValue> constants, Divergence divergence) {
    SortedMap<String, LoggedValue> logged = new TreeMap<>();
    constants.forEach((name, value) -> logged.put(name, LoggedValue.of(value)));
    TraceHeader header = TraceHeader.of(spec, logged).withProtocol(protocol);
    List<TraceEvent> events = new ArrayList<>();
    for (TraceStep step : divergence.run()) {
      if (step.action().isPresent()) {
        events.add(event(step.action().get(), Optional.of(step.state())));
      } else {
        header = header.withState(state(step.state()));
      }
    }
    divergence
        .action()
        .ifPresent(
            call -> events.add(event(call, divergence.observed().or(() -> divergence.expected()))));
    return new Scenario("", header, events);
  }

  private static TraceEvent event(ActionCall call, Optional<Map<String, TlaValue>> after) {
    return Scenario.step(call, after.map(DivergenceScenario::state).orElseGet(TreeMap::new));
  }

  private static SortedMap<Place, LoggedValue> state(Map<String, TlaValue> values) {
    SortedMap<Place, LoggedValue> state = new TreeMap<>();
    values.forEach((variable, value) -> state.put(Place.of(variable), LoggedValue.of(value)));
    return state;
  }
}
