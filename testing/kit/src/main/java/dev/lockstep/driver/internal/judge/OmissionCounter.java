package dev.lockstep.driver.internal.judge;

import static dev.lockstep.common.internal.text.TextFormats.count;

import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.trace.internal.LoggedValue;
import dev.lockstep.trace.internal.Place;
import dev.lockstep.trace.internal.values.ValueParts;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Counts how often a variable, or a part of one, is missing from the state that an adapter reports
 * for the code under test. An adapter may omit a value, but the value is then not compared with the
 * spec. An omission is often the symptom of a bug in the code, such as a function that returns
 * nothing.
 */
final class OmissionCounter {

  /** The omissions of one variable, either as a whole or in part. */
  private static final class Count {
    long steps;
    long starts;
    String first = "";

    void add(Optional<ActionCall> call, Place missing) {
      // Prefer a step as the example, because at the start a result is often not set yet.
      if (steps == 0 && (call.isPresent() || starts == 0)) {
        first =
            call.map(action -> ", first after " + action).orElse("")
                + (missing.path().isEmpty() ? "" : "; " + missing + " was missing");
      }
      steps += call.isPresent() ? 1 : 0;
      starts += call.isPresent() ? 0 : 1;
    }

    String describe() {
      List<String> counts = new ArrayList<>();
      if (starts > 0) {
        counts.add("at the start of " + count(starts, "path"));
      }
      if (steps > 0) {
        counts.add("after " + count(steps, "step"));
      }
      return String.join(" and ", counts) + first;
    }
  }

  private final List<String> variables;
  private final Map<String, Count> whole = new HashMap<>();
  private final Map<String, Count> partial = new HashMap<>();

  /** For each variable, the first time that the code showed a place in it and then dropped it. */
  private final Map<String, String> lost = new TreeMap<>();

  OmissionCounter(List<String> variables) {
    this.variables = variables;
  }

  /**
   * Counts the omissions in one response.
   *
   * @param call the step, or empty at the start of a path
   * @param state a state of the spec that matches the response
   * @return whether the response shows every variable as a whole
   */
  boolean recordAnswer(
      Optional<ActionCall> call, SortedMap<Place, LoggedValue> seen, Map<String, TlaValue> state) {
    if (showsAllOf(state, seen)) {
      return true;
    }
    for (Map.Entry<String, TlaValue> variable : state.entrySet()) {
      Place place = new Place(variable.getKey(), List.of());
      Optional<Place> missing = firstMissing(place, variable.getValue(), seen);
      if (missing.isPresent()) {
        (hasParts(place, seen) ? partial : whole)
            .computeIfAbsent(place.variable(), first -> new Count())
            .add(call, missing.get());
      }
    }
    return false;
  }

  /**
   * Records the variables that one response shows and the next omits. An omitted part of a variable
   * counts only if the step has changed it, because an adapter may show just the parts that a step
   * concerns.
   *
   * @param state a state of the spec that matches the later response
   */
  void recordLosses(
      ActionCall call,
      SortedMap<Place, LoggedValue> before,
      SortedMap<Place, LoggedValue> after,
      Map<String, TlaValue> state) {
    for (Place place : before.keySet()) {
      boolean isWholeVariable = place.path().isEmpty();
      if (!isShown(place, after) && (isWholeVariable || hasChanged(place, before, state))) {
        lost.putIfAbsent(
            place.variable(),
            "the code showed %s before %s, but not after it, so the value may have been lost"
                .formatted(place, call));
      }
    }
  }

  private static boolean isShown(Place place, SortedMap<Place, LoggedValue> seen) {
    for (int depth = place.path().size(); depth >= 0; depth--) {
      if (seen.containsKey(new Place(place.variable(), place.path().subList(0, depth)))) {
        return true;
      }
    }
    return hasParts(place, seen);
  }

  private static boolean hasChanged(
      Place place, Map<Place, LoggedValue> before, Map<String, TlaValue> state) {
    Optional<TlaValue> value = ConversionCheck.at(place, state);
    return value.isPresent() && !Objects.requireNonNull(before.get(place)).matches(value.get());
  }

  private static boolean showsAllOf(Map<String, TlaValue> state, Map<Place, LoggedValue> seen) {
    int shown = 0;
    for (Place place : seen.keySet()) {
      shown += place.path().isEmpty() && state.containsKey(place.variable()) ? 1 : 0;
    }
    return shown == state.size();
  }

  /** Returns the first place in a value that the response does not determine. */
  private static Optional<Place> firstMissing(
      Place place, TlaValue value, SortedMap<Place, LoggedValue> seen) {
    if (seen.containsKey(place)) {
      return Optional.empty();
    }
    if (!hasParts(place, seen) || value instanceof TlaValue.SetOf) {
      return Optional.of(place);
    }
    for (Map.Entry<String, TlaValue> part : ValueParts.byKeyText(value).entrySet()) {
      Optional<Place> missing =
          firstMissing(place.then(new Place.Key(part.getKey())), part.getValue(), seen);
      if (missing.isPresent()) {
        return missing;
      }
    }
    return Optional.empty();
  }

  /** Returns whether a part of {@code place} is observed. Its parts sort directly after it. */
  private static boolean hasParts(Place place, SortedMap<Place, LoggedValue> seen) {
    SortedMap<Place, LoggedValue> rest = seen.tailMap(place);
    if (rest.isEmpty()) {
      return false;
    }
    Place next = rest.firstKey();
    int depth = place.path().size();
    return next.variable().equals(place.variable())
        && next.path().size() > depth
        && next.path().subList(0, depth).equals(place.path());
  }

  /** Returns the warnings, given the variables that were observed at least once. */
  List<Diagnostic> warnings(Set<String> observed) {
    List<Diagnostic> warnings = new ArrayList<>();
    lost.values().forEach(text -> warnings.add(ResultCode.LOST_VALUE.with(text)));
    for (String variable : variables) {
      if (lost.containsKey(variable)) {
        continue;
      }
      Count left = whole.get(variable);
      if (left != null && observed.contains(variable)) {
        warnings.add(ResultCode.OMITTED_VALUE.with(variable + " was left out " + left.describe()));
      }
      Count inPart = partial.get(variable);
      if (inPart != null) {
        warnings.add(
            ResultCode.OMITTED_VALUE.with(
                "a part of " + variable + " was left out " + inPart.describe()));
      }
    }
    return warnings;
  }
}
