package dev.lockstep.cli.internal.tlc;

/** Thrown if an option or a system property is wrong or is not supported. */
final class UsageException extends Exception {

  private static final long serialVersionUID = 1L;

  UsageException(String message) {
    super(message);
  }

  /** Returns the exception for a feature of TLC that Lockstep does not have. */
  static UsageException unsupported(String feature) {
    return new UsageException(
        "Lockstep does not implement " + feature + ". Remove it, or use TLC itself for this run.");
  }
}
