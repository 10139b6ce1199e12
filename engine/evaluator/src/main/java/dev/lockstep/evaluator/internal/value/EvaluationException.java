package dev.lockstep.evaluator.internal.value;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when the evaluator cannot compute a result, so that the caller has to fall back to TLC.
 * The message gives the reason for the fallback. The error messages that users see for a faulty
 * spec come from TLC.
 */
public final class EvaluationException extends RuntimeException {

  private static volatile @Nullable Runnable timeLimit;

  private enum Kind {
    ERROR,
    INTEGER_OVERFLOW,
    UNSUPPORTED
  }

  private final Kind kind;

  private EvaluationException(String message, Kind kind) {
    super(message, null, false, false);
    this.kind = kind;
  }

  /**
   * Returns an exception for an expression that has no value. TLC is lazier in some cases, and may
   * still compute a value.
   */
  public static EvaluationException error(String message) {
    return new EvaluationException(message, Kind.ERROR);
  }

  static EvaluationException integerOverflow() {
    return new EvaluationException("an integer overflows", Kind.INTEGER_OVERFLOW);
  }

  /** Returns an exception for a construct or a size that only TLC supports. */
  public static EvaluationException unsupported(String message) {
    return new EvaluationException(message, Kind.UNSUPPORTED);
  }

  /** Aborts the current evaluation if the thread was interrupted or has exceeded its time limit. */
  public static void throwIfInterrupted() {
    Runnable check = timeLimit;
    if (check != null) {
      check.run();
    }
    if (Thread.currentThread().isInterrupted()) {
      throw error("the evaluation was interrupted");
    }
  }

  /**
   * Installs a check that all long evaluations run periodically. The check must throw an exception
   * if the calling thread has exceeded its time limit.
   */
  public static void setTimeLimit(Runnable check) {
    timeLimit = check;
  }

  public boolean isUnsupported() {
    return kind == Kind.UNSUPPORTED;
  }

  public boolean isIntegerOverflow() {
    return kind == Kind.INTEGER_OVERFLOW;
  }
}
