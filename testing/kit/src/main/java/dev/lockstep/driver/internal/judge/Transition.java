package dev.lockstep.driver.internal.judge;

import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.SpecState;
import org.jspecify.annotations.Nullable;

/** A step from a {@link ModelState}, with the answers that {@link StateSpace} has cached for it. */
final class Transition {

  final ActionCall call;

  /** The target, as a state of the spec without bounds. */
  SpecState reached;

  /** The target, as a state of the spec with bounds, until the bounds have been checked. */
  @Nullable SpecState unchecked;

  /**
   * Whether the step leaves a state inside the bounds, and the model's own Next has it. For a step
   * out of the constraints, this is exact only if there are conditions to check.
   */
  boolean isOfModel;

  @Nullable ModelState target;
  boolean staysInside;

  /** Whether the step is known to satisfy the configuration's conditions. */
  boolean isSound;

  /** Creates a step, whose target {@code inModel} is null unless it is a step of the model. */
  Transition(ActionCall call, SpecState reached, @Nullable SpecState inModel) {
    this.call = call;
    this.reached = reached;
    this.unchecked = inModel;
    this.isOfModel = inModel != null;
  }

  /** Returns a step that is known to stay inside the bounds. */
  static Transition inside(ActionCall call, ModelState target) {
    target.markInside();
    Transition step = new Transition(call, target.unbounded, null);
    step.target = target;
    step.isOfModel = true;
    step.staysInside = true;
    return step;
  }
}
