package dev.lockstep.cli.internal.check;

import dev.lockstep.check.internal.CheckResult;
import dev.lockstep.cli.internal.output.CommandOutput;
import dev.lockstep.common.internal.text.WarningPrinter;
import dev.lockstep.tlc.internal.settings.CheckRequest;
import dev.lockstep.tlc.internal.settings.CheckRequest.Flag;
import dev.lockstep.tlc.internal.settings.SymmetryReport;
import picocli.CommandLine.Option;

/**
 * The option {@code --symmetry} of {@code check}, and the notes about a symmetry that the
 * configuration does not declare. These notes are not warnings, so {@code --strict} ignores them.
 */
final class SymmetryOption {

  @Option(
      names = "--symmetry",
      description =
          "With --spec, find the model values that the spec treats alike, and visit only one of the"
              + " states that differ by a permutation of them. A model with temporal properties is"
              + " checked without this reduction.")
  boolean isGiven;

  /** Makes a check use an undeclared symmetry, if the option is given. */
  void addTo(CheckRequest.Builder request, CommandOutput output) {
    if (isGiven) {
      request.flags(Flag.USE_SYMMETRY).symmetryListener(found -> output.progressNote(text(found)));
    }
  }

  /** Prints the suggestion to use the option, if the check has made one. */
  void showSuggestion(CheckResult result, CommandOutput output) {
    if (result.symmetry().isPresent() && !isGiven) {
      output.note(text(result.symmetry().get()));
    }
  }

  private static String text(SymmetryReport found) {
    return "note: " + WarningPrinter.escaped(found.note());
  }
}
