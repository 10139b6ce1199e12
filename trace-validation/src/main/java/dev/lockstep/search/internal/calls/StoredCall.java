package dev.lockstep.search.internal.calls;

import dev.lockstep.trace.Origin;
import dev.lockstep.trace.Steps;
import dev.lockstep.trace.TraceEvent;
import dev.lockstep.trace.internal.reader.CallSpan;
import dev.lockstep.trace.internal.reader.Moment;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * A call of a run. Its event may be in an {@link EventSpool}. Instances are compared by identity.
 */
public final class StoredCall {

  /** The order of the ends. Of equal ends, the one that was logged first comes first. */
  static final Comparator<StoredCall> BY_END =
      Comparator.<StoredCall, Moment>comparing(call -> call.end)
          .thenComparingLong(call -> call.number);

  /** The order of the starts, and then that of the ends. */
  static final Comparator<StoredCall> BY_START =
      Comparator.<StoredCall, Moment>comparing(call -> call.start).thenComparing(BY_END);

  /** The position among the calls, in the order in which they were read. */
  final long number;

  final Moment start;
  final Moment end;
  final Origin origin;

  /** Whether the call fits every state and changes none, so that its position does not matter. */
  final boolean isEmpty;

  /**
   * A number that is the same for calls without an end if they have the same event, and 0 for other
   * calls.
   */
  int kind;

  /** The calls of the node that made this call, or null if the log names no node. */
  @Nullable NodeCalls node;

  @Nullable TraceEvent event;

  /**
   * The position of the event in the spool, and its length in bytes, which is 0 until it is
   * written.
   */
  long offset;

  int length;

  StoredCall(long number, CallSpan span, TraceEvent event) {
    this.number = number;
    this.start = span.start();
    this.end = span.end();
    this.origin = event.origin();
    this.isEmpty =
        event.steps().stuttering() == Steps.Stuttering.ALWAYS
            && event.state().isEmpty()
            && event.delta().isEmpty()
            && event.claims().isEmpty()
            && event.tied().isNone();
  }

  public boolean hasEnd() {
    return end.isBefore(Moment.MAX);
  }

  /** Returns whether this call precedes {@code other} in the order of the ends. */
  public boolean endsBefore(StoredCall other) {
    return BY_END.compare(this, other) < 0;
  }
}
