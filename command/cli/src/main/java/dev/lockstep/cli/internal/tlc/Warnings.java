package dev.lockstep.cli.internal.tlc;

import dev.lockstep.tlc.internal.settings.CheckSettings;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Prints the warnings of a check, each with the code of the corresponding warning of TLC. */
final class Warnings {

  /** TLC's codes, by a phrase that identifies the warning. */
  private static final Map<String, Integer> CODE_OF_PHRASE =
      Map.of(
          "never leave the constraints",
          Code.LIVENESS_WITH_CONSTRAINTS,
          CheckSettings.SYMMETRY_WITH_LIVENESS_WARNING,
          Code.LIVENESS_WITH_SYMMETRY,
          "does not seem to contain the state variable",
          Code.INCOMPLETE_SUBSCRIPT,
          "specified as UNCHANGED",
          Code.UNCHANGED_VARIABLE_CHANGED,
          "EXCEPT was applied to non-existing fields",
          Code.EXCEPT_OF_UNKNOWN_FIELD,
          "less than two elements",
          Code.SMALL_SYMMETRY_SET);

  /** The codes of the warnings that can be turned into errors. */
  static final Set<Integer> CODES = Set.copyOf(CODE_OF_PHRASE.values());

  private Warnings() {}

  /** Prints warnings, and returns whether the user has declared one of them an error. */
  static boolean print(List<String> warnings, TlcOptions options, Messages messages) {
    boolean hasError = false;
    for (String warning : warnings) {
      int code =
          CODE_OF_PHRASE.entrySet().stream()
              .filter(known -> warning.contains(known.getKey()))
              .mapToInt(Map.Entry::getValue)
              .min()
              .orElse(Code.OTHER_WARNING);
      if (options.errorCodes.contains(code)) {
        messages.error(code, warning);
        hasError = true;
      } else {
        messages.warning(code, warning);
      }
    }
    return hasError;
  }
}
