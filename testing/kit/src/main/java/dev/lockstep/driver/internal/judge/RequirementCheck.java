package dev.lockstep.driver.internal.judge;

import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.paths.internal.BoundedModel;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.sessions.Obligations;
import dev.lockstep.tlc.internal.sessions.Obligations.Obligation;
import dev.lockstep.tlc.internal.sessions.Requirements;
import dev.lockstep.tlc.internal.sessions.Requirements.Condition;
import dev.lockstep.tlc.internal.sessions.Requirements.Scope;
import dev.lockstep.tlc.internal.spec.SpecState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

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
    this.requirements = model.isOfCatalog() ? Requirements.NONE : Requirements.of(model.spec());
  }

  boolean isEmpty() {
    return requirements.conditions().isEmpty() && requirements.obligations().isEmpty();
  }

  /** Returns the obligations of a run before its first state. */
  Obligations obligations() {
    return requirements.obligations();
  }

  /**
   * Returns the obligations that remain after a step, or in the first state if there is no source.
   */
  Obligations progress(Obligations before, @Nullable ModelState from, ModelState to) {
    if (before.isEmpty()) {
      return before;
    }
    List<Obligation> rest = new ArrayList<>();
    // An error in one property must not turn off the others.
    for (Obligation each : before.all()) {
      try {
        rest.addAll(
            new Obligations(List.of(each))
                .after(from == null ? null : from.bounded(), to.bounded())
                .all());
      } catch (SpecException e) {
        recordError("the property " + each.property(), e);
      }
    }
    return new Obligations(rest);
  }

  /** Returns the description of the property that a run with these obligations has violated. */
  static Optional<String> violated(Obligations obligations) {
    return obligations.violated().map(name -> "the property " + name);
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
    for (int i = 0; i < requirements.conditions().size(); i++) {
      Condition condition = requirements.conditions().get(i);
      try {
        if (condition.scope() == scope && !condition.test().holds(from, to)) {
          return Optional.of(condition.description());
        }
      } catch (SpecException e) {
        recordError(condition.description(), e);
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

  private void recordError(String condition, SpecException error) {
    recordUndecided(
        condition,
        "it cannot be evaluated: " + String.valueOf(error.getMessage()).replaceAll("\\s+", " "));
  }

  void recordUndecided(String condition, String reason) {
    undecided.putIfAbsent(condition, condition + " was not checked everywhere: " + reason);
  }

  /** Returns a warning for each formula that was not checked, or not everywhere. */
  List<Diagnostic> warnings() {
    List<Diagnostic> warnings = new ArrayList<>();
    undecided.values().forEach(text -> warnings.add(ResultCode.UNCHECKED_PROPERTY.with(text)));
    requirements
        .unchecked()
        .forEach(
            formula ->
                warnings.add(formula.code().with(formula.description() + " was not checked")));
    return warnings;
  }
}
