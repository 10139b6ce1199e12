package dev.lockstep.driver.internal.code;

import org.jspecify.annotations.Nullable;

/** Thrown if the code fails while its driver is closed, after the last path. */
public final class CloseFailedException extends IllegalStateException {

  private static final long serialVersionUID = 1L;

  CloseFailedException(String message, @Nullable Throwable cause) {
    super("the code failed after the last path: " + message, cause);
  }
}
