package dev.lockstep.common.internal.result;

import java.util.List;

/**
 * A warning, or the reason for a verdict. Decisions depend only on the code. The text is for
 * people, and may quote the user's input.
 */
public record Diagnostic(Code code, String text) {

  /** A kind of warning or reason. Each module lists its kinds in an enum. */
  public interface Code {

    /** Returns the name of the enum constant. */
    String name();

    /** Returns a diagnostic of this kind. */
    default Diagnostic with(String text) {
      return new Diagnostic(this, text);
    }
  }

  /** Returns the texts of the diagnostics, in their order. */
  public static List<String> texts(List<Diagnostic> diagnostics) {
    return diagnostics.stream().map(Diagnostic::text).toList();
  }

  /** Returns whether this diagnostic is of the given kind. */
  public boolean is(Code kind) {
    return code.equals(kind);
  }
}
