package dev.lockstep.cli.internal.tlc;

/** TLC's exit codes. */
final class ExitStatus {

  static final int SUCCESS = 0;
  static final int BAD_COMMAND_LINE = 1;
  static final int ASSUMPTION = 10;
  static final int DEADLOCK = 11;
  static final int SAFETY = 12;
  static final int LIVENESS = 13;
  static final int ASSERTION = 14;
  static final int EVALUATION = 75;
  static final int SAFETY_EVALUATION = 76;
  static final int SPEC = 150;
  static final int CONFIGURATION = 151;
  static final int ERROR = 255;

  private ExitStatus() {}

  /** Returns the exit code of a run that ends with the error message {@code code}. */
  static int of(int code) {
    return switch (code) {
      case Code.ASSUMPTION_FALSE,
          Code.ASSUMPTION_FAILED,
          Code.POSTCONDITION_FALSE,
          Code.POSTCONDITION_FAILED ->
          ASSUMPTION;
      case Code.DEADLOCK -> DEADLOCK;
      case Code.INVARIANT_VIOLATED, Code.INVARIANT_VIOLATED_INITIALLY -> SAFETY;
      case Code.PROPERTY_VIOLATED_INITIALLY,
          Code.ACTION_PROPERTY_VIOLATED,
          Code.TEMPORAL_PROPERTY_VIOLATED ->
          LIVENESS;
      case Code.ASSERTION_FALSE -> ASSERTION;
      case Code.NESTED_EXPRESSION, Code.INCOMPLETE_SUCCESSOR, Code.NO_NEXT_ACTION -> EVALUATION;
      case Code.INVARIANT_FAILED, Code.INVARIANT_LEVEL -> SAFETY_EVALUATION;
      case Code.PARSING_FAILED -> SPEC;
      default -> isAboutConfiguration(code) ? CONFIGURATION : ERROR;
    };
  }

  /** Returns whether a code is in one of the ranges that TLC uses for errors in a configuration. */
  private static boolean isAboutConfiguration(int code) {
    return (code >= 2222 && code <= 2245)
        || (code >= 2272 && code <= 2274)
        || code == 2280
        || code == 2281;
  }
}
