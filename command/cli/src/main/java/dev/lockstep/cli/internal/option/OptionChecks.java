package dev.lockstep.cli.internal.option;

import dev.lockstep.cli.internal.error.InputException;
import dev.lockstep.common.internal.text.TextFormats;

/**
 * Checks of the command-line options that several verbs share. A failed check is reported as a
 * usage error.
 */
public final class OptionChecks {

  private static final int MAX_JOBS = 1024;

  private OptionChecks() {}

  /** Rejects the command line with {@code message} if {@code isInvalid} is true. */
  public static void rejectIf(boolean isInvalid, String message) throws InputException {
    if (isInvalid) {
      throw InputException.of(message);
    }
  }

  /** Rejects a value of {@code option} that is below {@code min}. */
  public static void requireAtLeast(String option, long value, long min) throws InputException {
    rejectIf(value < min, option + " must be at least " + min + ", not " + value);
  }

  /**
   * Rejects a number of threads or processes that is below 1, or larger than any machine can use.
   */
  public static void requireJobCount(String option, int jobs) throws InputException {
    if (jobs < 1 || jobs > MAX_JOBS) {
      throw InputException.of(
          option + " must be between 1 and " + TextFormats.number(MAX_JOBS) + ", not " + jobs);
    }
  }
}
