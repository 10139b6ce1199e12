package dev.lockstep.driver.internal.judge;

import dev.lockstep.driver.internal.ActionRules;
import dev.lockstep.driver.internal.Wildcard;
import dev.lockstep.driver.internal.code.CodeUnderTest.Reply;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.trace.internal.LoggedValue;
import dev.lockstep.trace.internal.Place;
import java.util.List;
import java.util.SortedMap;

/**
 * A call of the code, and its answer.
 *
 * @param call the call, with the values that the code returned in place of its outputs
 * @param returned these values as the code showed them
 */
record Exchange(
    ActionCall call,
    ActionRules rules,
    Reply reply,
    List<LoggedValue> returned,
    SortedMap<Place, LoggedValue> observed,
    Wildcard wildcard) {

  Exchange withObserved(SortedMap<Place, LoggedValue> later) {
    return new Exchange(call, rules, reply, returned, later, wildcard);
  }

  boolean isAccepted() {
    return reply == Reply.TAKEN;
  }

  /** Returns whether a step has the inputs of the call and the results of the code. */
  boolean isOwn(ActionCall step) {
    if (!rules.haveSameInputs(call, step)) {
      return false;
    }
    for (int i = 0; i < returned.size(); i++) {
      if (!wildcard.matches(returned.get(i), step.arguments().get(rules.outputs().get(i)))) {
        return false;
      }
    }
    return true;
  }
}
