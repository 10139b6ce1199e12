package dev.lockstep.trace.internal.syntax;

import org.jspecify.annotations.Nullable;

/** The cause of an error about a line that should be JSON, but may be other text of the program. */
public final class NotJsonException extends Exception {

  private static final long serialVersionUID = 1L;

  /** Creates the exception, with the parser's own one if there is any. */
  public NotJsonException(@Nullable Throwable cause) {
    super("not JSON", cause, false, false);
  }
}
