package dev.lockstep.driver.internal.judge;

import dev.lockstep.tlc.ActionCall;
import dev.lockstep.tlc.SpecState;
import org.jspecify.annotations.Nullable;

/** A step from a {@link ModelState}, with the answers that {@link StateSpace} has cached for it. */
final class Transition {

  final ActionCall call;

  /** The target, as a state of the spec without bounds. */
  final SpecState reached;

  /** Whether the step leaves a state inside the bounds, and the model's own Next has it. */
  final boolean isOfModel;

  @Nullable ModelState target;
  @Nullable Boolean staysInside;

  /** Whether the step is known to satisfy the configuration's conditions. */
  boolean isSound;

  Transition(ActionCall call, SpecState reached, boolean isOfModel) {
    this.call = call;
    this.reached = reached;
    this.isOfModel = isOfModel;
  }
}
