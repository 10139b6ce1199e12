package dev.lockstep.trace.internal;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The steps of the spec that one event stands for. Most events stand for a single step. {@code
 * toString} returns a description for use in messages to the user.
 *
 * @param calls the actions of the steps, in order. If the list is empty, the event either only
 *     observes the state or stands for one step of an unknown action
 * @param stuttering whether the event may stand for no step at all
 */
public record Steps(List<LoggedCall> calls, Stuttering stuttering) {

  /** Specifies whether an event is a step of the spec or leaves its state unchanged. */
  public enum Stuttering {
    /** The event is a step of the spec. */
    NEVER,
    /** The event is either a step of the spec or no step at all. */
    MAYBE,
    /** The event is not a step of the spec. Its observed values hold in the current state. */
    ALWAYS,
    /** Like {@link #ALWAYS}, but the spec must give a reason to refuse the event's calls. */
    DISABLED,
    /**
     * The event is a step in the states in which the spec allows its calls, and no step in the
     * others.
     */
    IF_IMPOSSIBLE
  }

  /** One step of an unknown action. */
  public static final Steps ANY = new Steps(List.of(), Stuttering.NEVER);

  /** No step, for an event that is only an observation. */
  public static final Steps NONE = new Steps(List.of(), Stuttering.ALWAYS);

  /** Copies the calls. */
  public Steps {
    calls = List.copyOf(calls);
  }

  /**
   * Returns the steps of an event in which {@code call} was attempted and refused, so that no step
   * was taken.
   */
  public static Steps refused(LoggedCall call) {
    return new Steps(List.of(call), Stuttering.ALWAYS);
  }

  /** Returns whether this is an attempt that was refused. */
  public boolean isRefused() {
    return isNoStep() && !calls.isEmpty();
  }

  /** Returns whether the event is never a step. */
  public boolean isNoStep() {
    return stuttering == Stuttering.ALWAYS || stuttering == Stuttering.DISABLED;
  }

  /** Returns whether the event may be a step, and may also be none. */
  public boolean isOptional() {
    return stuttering == Stuttering.MAYBE || stuttering == Stuttering.IF_IMPOSSIBLE;
  }

  /** Returns a single step of an action. */
  public static Steps of(LoggedCall call) {
    return new Steps(List.of(call), Stuttering.NEVER);
  }

  /** Returns whether the event consists of several steps. */
  public boolean composed() {
    return calls.size() > 1;
  }

  @Override
  public String toString() {
    if (isRefused()) {
      return calls.getFirst() + ", which was refused";
    }
    if (isNoStep()) {
      return "an observation without a step";
    }
    return calls.isEmpty()
        ? "a step without a name"
        : calls.stream().map(LoggedCall::toString).collect(Collectors.joining(", then "));
  }
}
