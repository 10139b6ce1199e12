package dev.lockstep.cli.internal.check;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.cli.internal.output.CommandOutput;
import dev.lockstep.common.internal.text.WarningPrinter;
import dev.lockstep.tlc.internal.settings.CheckRequest;
import dev.lockstep.tlc.internal.settings.CheckRequest.Flag;
import dev.lockstep.tlc.internal.settings.SymmetryReport;
import org.jspecify.annotations.Nullable;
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

  private volatile @Nullable SymmetryReport report;

  /** Makes a check use or suggest an undeclared symmetry. */
  void addTo(CheckRequest.Builder request, CommandOutput output) {
    if (isGiven) {
      request.flags(Flag.USE_SYMMETRY);
    }
    request.symmetryListener(
        found -> {
          report = found;
          if (isGiven) {
            output.progressNote(text(found));
          }
        });
  }

  /** Adds the symmetry to the JSON document of the check, if there is anything to report. */
  void addTo(ObjectNode document) {
    SymmetryReport found = report;
    if (found != null) {
      ObjectNode node = document.putObject("symmetry").put("used", found.isUsed());
      ArrayNode sets = node.putArray("sets");
      found.sets().forEach(set -> set.forEach(sets.addArray()::add));
      node.put("note", found.note());
    }
  }

  /** Prints the suggestion to use the option, if the check has made one. */
  void showSuggestion(CommandOutput output) {
    SymmetryReport found = report;
    if (found != null && !isGiven) {
      output.note(text(found));
    }
  }

  private static String text(SymmetryReport found) {
    return "note: " + WarningPrinter.escaped(found.note());
  }
}
