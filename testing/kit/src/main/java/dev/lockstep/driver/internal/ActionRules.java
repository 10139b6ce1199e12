package dev.lockstep.driver.internal;

import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.List;

/**
 * The meaning of a driver's answers to the steps of one action.
 *
 * @param outputs the positions of the arguments that the code returns instead of receiving them
 * @param acceptsExactly whether accepting a forbidden step is wrong even if nothing changes
 * @param refusesExactly whether refusing an allowed step is wrong even if it changes nothing
 * @param onlyIfAllowed whether the driver must not be asked for forbidden steps
 */
public record ActionRules(
    List<Integer> outputs, boolean acceptsExactly, boolean refusesExactly, boolean onlyIfAllowed) {

  /** The rules for an adapter that declares none. */
  public static final ActionRules DEFAULT = new ActionRules(List.of(), false, false, false);

  /** Returns a step without the arguments that the code returns. */
  public ActionCall inputs(ActionCall step) {
    if (outputs.isEmpty()) {
      return step;
    }
    List<TlaValue> inputs = new ArrayList<>();
    for (int i = 0; i < step.arguments().size(); i++) {
      if (!outputs.contains(i)) {
        inputs.add(step.arguments().get(i));
      }
    }
    return new ActionCall(step.name(), inputs);
  }

  /** Returns whether two steps ask the same of the code, and differ at most in its results. */
  public boolean haveSameInputs(ActionCall one, ActionCall other) {
    if (!one.name().equals(other.name()) || one.arguments().size() != other.arguments().size()) {
      return false;
    }
    for (int i = 0; i < one.arguments().size(); i++) {
      if (!outputs.contains(i) && !one.arguments().get(i).equals(other.arguments().get(i))) {
        return false;
      }
    }
    return true;
  }
}
