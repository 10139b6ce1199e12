package dev.lockstep.driver.internal.judge;

import dev.lockstep.driver.internal.ActionRules;
import dev.lockstep.driver.internal.Declarations;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.trace.internal.LoggedCall;
import dev.lockstep.trace.internal.LoggedValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * Decides which steps of other actions a call may end as.
 *
 * <p>A parameter of the other action must have the value of the call's parameter with the same
 * name. If there is none, the parameter in the same position counts, unless its name has matched
 * another. A parameter without a counterpart may have any value.
 */
public final class Endings {

  private final Map<String, List<String>> parameters;
  private final Declarations declared;

  public Endings(Spec spec, Declarations declared) {
    this.parameters = spec.actions();
    this.declared = declared;
  }

  boolean hasAny(ActionCall call) {
    return !declared.endingsOf(call.name()).isEmpty();
  }

  /** Returns whether a call that did not say that it succeeded may end as {@code other}. */
  boolean allows(ActionCall call, ActionRules rules, ActionCall other) {
    return declared.endingsOf(call.name()).contains(other.name())
        && corresponds(call, rules, other);
  }

  /** Returns whether two calls agree in all inputs that have a counterpart. */
  boolean corresponds(ActionCall call, ActionRules rules, ActionCall other) {
    for (int i = 0; i < call.arguments().size(); i++) {
      int position = counterpart(call, i, other);
      if (position >= 0
          && !rules.outputs().contains(i)
          && !call.arguments().get(i).equals(other.arguments().get(position))) {
        return false;
      }
    }
    return true;
  }

  /** Returns the calls as which a call may end, with unknown values where it has no counterpart. */
  public List<LoggedCall> of(ActionCall call) {
    List<LoggedCall> endings = new ArrayList<>();
    for (String name : declared.endingsOf(call.name())) {
      int count = parameters.getOrDefault(name, List.of()).size();
      List<LoggedValue> arguments =
          new ArrayList<>(Collections.nCopies(count, new LoggedValue.Nothing()));
      for (int i = 0; i < call.arguments().size(); i++) {
        int position = counterpart(call, i, new ActionCall(name, List.of()));
        if (position >= 0) {
          arguments.set(position, LoggedValue.of(call.arguments().get(i)));
        }
      }
      endings.add(LoggedCall.of(name, arguments));
    }
    return endings;
  }

  /** Returns whether a call has returned something, and {@code other} has all these values. */
  boolean hasResults(
      ActionCall call, List<Integer> outputs, List<LoggedValue> returned, ActionCall other) {
    for (int i = 0; i < outputs.size(); i++) {
      int position = counterpart(call, outputs.get(i), other);
      if (position < 0
          || !declared.wildcard().matches(returned.get(i), other.arguments().get(position))) {
        return false;
      }
    }
    return !outputs.isEmpty();
  }

  /** Returns the position in {@code other} that stands for an argument of a call, or -1. */
  private int counterpart(ActionCall call, int index, ActionCall other) {
    List<String> own = parameters.getOrDefault(call.name(), List.of());
    List<String> others = parameters.getOrDefault(other.name(), List.of());
    if (index >= own.size()) {
      return -1;
    }
    if (others.contains(own.get(index))) {
      return others.indexOf(own.get(index));
    }
    return index < others.size() && !own.contains(others.get(index)) ? index : -1;
  }
}
