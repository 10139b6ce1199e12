package dev.lockstep.driver.internal.code;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Thrown if the code under test threw an exception, reported an error, exited or timed out. */
public final class CodeFailure extends Exception {

  private static final long serialVersionUID = 1L;

  private final boolean timedOut;
  private final transient List<String> details;

  /**
   * Creates the failure.
   *
   * @param timedOut whether the code timed out
   * @param details further lines to show, such as a stack trace
   */
  public CodeFailure(boolean timedOut, String message, List<String> details) {
    this(timedOut, message, details, null);
  }

  public CodeFailure(
      boolean timedOut, String message, List<String> details, @Nullable Throwable cause) {
    super(message, cause);
    this.timedOut = timedOut;
    this.details = List.copyOf(details);
  }

  public boolean timedOut() {
    return timedOut;
  }

  public List<String> details() {
    return details;
  }
}
