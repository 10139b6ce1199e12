package dev.lockstep.recorder;

import java.util.Optional;
import org.jspecify.annotations.NullUnmarked;
import org.jspecify.annotations.Nullable;

/**
 * A call that takes effect as one step of the spec, at some moment between its start and its end.
 * Calls that overlap may take effect in either order, and all others keep their order. Threads
 * therefore need no common lock.
 *
 * <pre>{@code
 * log.begin("Put", key, value).run(() -> map.put(key, value));
 * String found = log.begin("Get", key).returned(map.get(key)); // Get(key, found)
 * boolean held = log.begin("Hold", user).endIf(seat.tryHold(user));
 * }</pre>
 *
 * <p>A call that is never ended, for example because of an exception, counts as {@link #unknown},
 * but a test that records it passes only if it accepts the code {@code unended-call}. Values and
 * errors are those of an {@link Event}, except that a null argument means {@linkplain
 * LogBuilder#none none}. Ending a call twice is an error.
 *
 * <p>This class is not thread-safe, but a call may be handed to another thread that ends it.
 */
public final class Call {

  private final Event event;
  private final long id;

  Call(Event event, long id, @Nullable Object @Nullable [] arguments) {
    this.event = event;
    this.id = id;
    event.addAll(arguments);
    event.recordCall(LineEncoder.CallLine.BEGIN, id);
  }

  /** Adds the next argument of the action, such as a result. */
  public Call arg(@Nullable Object value) {
    event.arg(Optional.ofNullable(value));
    return this;
  }

  /**
   * States that {@code place} had {@code value} right after the call took effect. Pass only a value
   * that the call itself computed or saw: a later read may see the step of another thread.
   */
  public Call observe(String place, @Nullable Object value) {
    event.observe(place, value);
    return this;
  }

  /**
   * Works like {@link #observe(String, Object)} for the value of {@code variable} at {@code key}.
   */
  public Call observe(String variable, Object key, @Nullable Object value) {
    event.observe(variable, key, value);
    return this;
  }

  /** Ends a call that has taken effect. */
  public void end() {
    event.recordCall(LineEncoder.CallLine.END, id);
  }

  /**
   * Ends the call with {@code result} as the last argument of its action, and returns it. It may be
   * null.
   */
  @NullUnmarked // By default, NullAway ignores a nullable bound, and would reject a null result.
  public <T> T returned(T result) {
    arg(result).end();
    return result;
  }

  /** Ends the call as a step of {@code action}, whose arguments replace those given so far. */
  public void endAs(String action, @Nullable Object... arguments) {
    event.replaceAction(action);
    event.addAll(arguments);
    end();
  }

  /** Calls {@link #end} if {@code tookEffect}, or else {@link #refused}, and returns the flag. */
  public boolean endIf(boolean tookEffect) {
    event.recordCall(tookEffect ? LineEncoder.CallLine.END : LineEncoder.CallLine.REFUSED, id);
    return tookEffect;
  }

  /**
   * Runs {@code body} and ends the call. If the body throws, the outcome is {@link #unknown}, and
   * the log {@linkplain TraceLog#callFailures keeps} the exception.
   */
  public void run(Runnable body) {
    try {
      body.run();
    } catch (Throwable e) {
      event.recordCallFailure(e);
      try {
        unknown();
      } catch (RuntimeException unrecorded) {
        e.addSuppressed(unrecorded);
      }
      throw e;
    }
    end();
  }

  /**
   * Ends a call that had no effect because its action was disabled. The spec must have a moment
   * during the call at which that is so, or at which the action is an update that changes nothing.
   */
  public void refused() {
    event.recordCall(LineEncoder.CallLine.REFUSED, id);
  }

  /**
   * Ends a call that had no effect for a reason that the spec leaves out, such as a timeout. Only
   * its observed values are checked.
   */
  public void gaveUp() {
    event.recordCall(LineEncoder.CallLine.GAVE_UP, id);
  }

  /** Ends a call that may have taken effect by now, as it was begun, but cannot do so later. */
  public void failed() {
    event.recordCall(LineEncoder.CallLine.FAILED, id);
  }

  /**
   * Ends a call that may take effect, as it was begun, at any time or never, as after a timeout.
   */
  public void unknown() {
    event.recordCall(LineEncoder.CallLine.UNKNOWN, id);
  }
}
