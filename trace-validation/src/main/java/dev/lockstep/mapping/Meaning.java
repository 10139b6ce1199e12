package dev.lockstep.mapping;

import dev.lockstep.trace.Claim;
import dev.lockstep.trace.LoggedValue;
import dev.lockstep.trace.Place;
import dev.lockstep.trace.Steps;
import dev.lockstep.trace.TiedSteps;
import dev.lockstep.trace.TraceEvent;
import dev.lockstep.trace.ValuePattern;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What an event is in the spec.
 *
 * @param shows which state its values are of
 * @param claims what it says besides its values
 */
record Meaning(Steps steps, ActionRule.Shows shows, List<Claim> claims, TiedSteps tied) {

  static Meaning of(Steps steps) {
    return new Meaning(steps, ActionRule.Shows.AFTER, List.of(), TiedSteps.NONE);
  }

  /** Returns this for an event that may also be no step. */
  Meaning asOptional() {
    return new Meaning(new Steps(steps.calls(), Steps.Stuttering.MAYBE), shows, claims, tied);
  }

  /** Says whether the event's values have a part in the verdict. */
  boolean withState() {
    return shows != ActionRule.Shows.NEITHER;
  }

  /** Says whether it is about more than steps and the values after them. */
  boolean saysMore() {
    return shows == ActionRule.Shows.BEFORE || !claims.isEmpty() || !tied.isNone();
  }

  /** Returns {@code event}, whose values are at places of the spec, with all that is said here. */
  TraceEvent addTo(TraceEvent event) {
    if (!saysMore()) {
      return event;
    }
    SortedMap<Place, LoggedValue> after = new TreeMap<>(event.state());
    List<Claim> all = new ArrayList<>(event.claims());
    if (shows == ActionRule.Shows.BEFORE) {
      after.forEach(
          (place, value) ->
              all.add(new Claim(Claim.Kind.BEFORE, place, new ValuePattern.Is(value))));
      after.clear();
    }
    for (Claim claim : claims) {
      if (claim.kind() == Claim.Kind.AFTER
          && claim.pattern() instanceof ValuePattern.Is known
          && !after.containsKey(claim.place())) {
        // As a value like any other it can also be emitted, corrupted and drawn.
        after.put(claim.place(), known.value());
      } else if (claim.kind().counts() || !claim.pattern().isAny()) {
        all.add(claim);
      }
    }
    return event.withState(after).withClaims(all).withTied(tied.isNone() ? event.tied() : tied);
  }
}
