package dev.lockstep.driver.internal.judge;

import dev.lockstep.paths.BoundedModel;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecState;
import dev.lockstep.tlc.internal.sessions.Requirements;
import dev.lockstep.tlc.internal.sessions.Requirements.Condition;
import dev.lockstep.tlc.internal.sessions.Requirements.Scope;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks the invariants and safety properties of the user's configuration in the states and steps
 * that the code reaches.
 */
final class RequirementCheck {

  private final Requirements requirements;

  /** The first warning about each condition, keyed by the condition's description. */
  private final Map<String, String> undecided = new LinkedHashMap<>();

  RequirementCheck(BoundedModel model) {
    // Skip the models of the catalog: they have been checked, and some are meant to fail.
    this.requirements =
        model.isOfCatalog()
            ? new Requirements(List.of(), List.of())
            : Requirements.of(model.spec());
  }

  boolean isEmpty() {
    return requirements.conditions().isEmpty();
  }

  /** Returns the description of a condition that an initial state violates. */
  Optional<String> violatedAtStart(SpecState start) {
    return violatedIn(start).or(() -> violated(Scope.INITIAL_STATE, start, start));
  }

  Optional<String> violatedIn(SpecState state) {
    return violated(Scope.EVERY_STATE, state, state);
  }

  Optional<String> violatedBetween(SpecState from, SpecState target) {
    return violated(Scope.EVERY_STEP, from, target);
  }

  private Optional<String> violated(Scope scope, SpecState from, SpecState to) {
    for (Condition condition : requirements.conditions()) {
      try {
        if (condition.scope() == scope && !condition.test().holds(from, to)) {
          return Optional.of(condition.description());
        }
      } catch (SpecException e) {
        recordUndecided(
            condition.description(),
            "it cannot be evaluated: " + String.valueOf(e.getMessage()).replaceAll("\\s+", " "));
      }
    }
    return Optional.empty();
  }

  /** Records that the code may have violated a condition, but may also have taken another step. */
  void recordUncertain(String condition) {
    recordUndecided(
        condition,
        "the spec can violate it, and the adapter shows too little to tell whether the code does");
  }

  private void recordUndecided(String condition, String reason) {
    undecided.putIfAbsent(condition, condition + " was not checked everywhere: " + reason);
  }

  /** Returns a warning for each formula that was not checked, or not everywhere. */
  List<String> warnings() {
    List<String> warnings = new ArrayList<>(undecided.values());
    requirements.unchecked().forEach(formula -> warnings.add(formula + " was not checked"));
    return warnings;
  }
}
