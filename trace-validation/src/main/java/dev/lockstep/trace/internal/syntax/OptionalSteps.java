package dev.lockstep.trace.internal.syntax;

/** The words of the field {@code optional}, which logs and mappings share. */
public final class OptionalSteps {

  /** The value for an event that is no step only where its step is impossible. */
  public static final String IF_IMPOSSIBLE = "if-impossible";

  /** The message for any other string. */
  public static final String EXPECTED =
      "\"optional\" must be true, false or \"" + IF_IMPOSSIBLE + "\"";

  private OptionalSteps() {}
}
