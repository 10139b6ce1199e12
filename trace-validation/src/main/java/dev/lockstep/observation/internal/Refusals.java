package dev.lockstep.observation.internal;

import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.names.ActionNames;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.tlc.internal.spec.SpecStep;
import dev.lockstep.trace.internal.LoggedCall;
import dev.lockstep.trace.internal.Steps;
import java.util.ArrayList;
import java.util.List;

/** Decides whether code may refuse a call in a state of the spec. */
public final class Refusals {

  private Refusals() {}

  /**
   * Returns whether an event is a refusal that needs a reason, and the state gives none. As in a
   * drive, code may also refuse an update that need not change anything, but not a read.
   */
  public static boolean isUnjustified(Spec spec, SpecState state, Steps steps) {
    if (steps.stuttering() != Steps.Stuttering.DISABLED) {
      return false;
    }
    try {
      List<SpecState> reached = List.of(state);
      for (LoggedCall call : steps.calls()) {
        reached = targets(spec, reached, call);
      }
      return !reached.isEmpty()
          && (!reached.contains(state)
              || steps.calls().stream().allMatch(call -> isRead(spec, call)));
    } catch (SpecException e) {
      // The code may refuse arguments for which the spec has no meaning.
      return false;
    }
  }

  private static List<SpecState> targets(Spec spec, List<SpecState> states, LoggedCall call)
      throws SpecException {
    // A refused call has no results.
    int arity = spec.actions().getOrDefault(call.action(), List.of()).size();
    EventFilter filter = new EventFilter(call.paddedTo(arity));
    List<SpecState> targets = new ArrayList<>();
    for (SpecState state : states) {
      spec.successors(state, filter).stream().map(SpecStep::target).forEach(targets::add);
    }
    return targets;
  }

  private static boolean isRead(Spec spec, LoggedCall call) {
    ActionNames.Operator action =
        spec instanceof ActionNames.Source source
            ? source.actionNames().operators().get(call.action())
            : null;
    return action != null && action.onlyStutters();
  }
}
