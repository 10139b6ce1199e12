package dev.lockstep.calls.internal;

import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.value.TlaValue;
import java.io.Serializable;
import java.util.List;
import java.util.Map;

/**
 * The calls that several threads or clients have made on one object.
 *
 * @param entries the calls, in the order of their invocations
 * @param variables the variables that the driver showed after all calls, if any
 */
public record CallHistory(List<Entry> entries, Map<String, TlaValue> variables)
    implements Serializable {

  /**
   * One call. Its times are distinct from all others, and only their order matters.
   *
   * @param returned the time of the response, which is ignored if the call is blocked or unknown
   */
  public record Entry(int thread, ActionCall call, Outcome outcome, long invoked, long returned)
      implements Serializable {

    /** Returns whether the call has a response. */
    public boolean hasEnded() {
      return !(outcome instanceof Outcome.Blocked || outcome instanceof Outcome.Unknown);
    }
  }
}
