package dev.lockstep.validation.internal;

import java.util.Optional;

/** Words the step that breaks an invariant or a property, as the released reason holds it. */
public final class BreakingStep {

  /** The text if no step was taken. */
  public static final String INITIAL_STATE = "the initial state";

  /** The beginning of the text if the step breaks a property. */
  public static final String STEP = "the step ";

  private BreakingStep() {}

  /** Returns the text for a step, or for the initial state if there is no step. */
  public static String text(Optional<String> step, boolean isProperty) {
    return step.map(call -> isProperty ? STEP + call : call).orElse(INITIAL_STATE);
  }
}
