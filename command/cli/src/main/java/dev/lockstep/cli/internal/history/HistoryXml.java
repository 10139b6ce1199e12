package dev.lockstep.cli.internal.history;

import dev.lockstep.cli.internal.error.InputException;
import dev.lockstep.cli.internal.option.OutputFile;
import dev.lockstep.cli.internal.output.JUnitXml;
import dev.lockstep.cli.internal.output.JUnitXml.Case;
import dev.lockstep.cli.internal.output.JUnitXml.Problem;
import dev.lockstep.cli.internal.output.JUnitXml.Suite;
import dev.lockstep.common.internal.text.TextFormats;
import dev.lockstep.tlc.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Writes the results of {@code history} as JUnit XML: one suite, with a test case for each history.
 */
final class HistoryXml {

  private HistoryXml() {}

  /** Writes {@code file} atomically. */
  static void write(Path file, List<HistoryReport> reports, List<InputException> unreadable)
      throws IOException, InputException {
    OutputFile.check(file);
    List<Case> cases = new ArrayList<>();
    for (HistoryReport report : reports) {
      cases.add(
          new Case(
              "history",
              report.name(),
              Optional.of(report.elapsed()),
              problem(report),
              report.warnings()));
    }
    unreadable.forEach(error -> cases.add(Case.unreadable("history", error.file(), error.text())));
    JUnitXml.write(file, List.of(new Suite("histories", Optional.empty(), cases)));
  }

  private static Optional<Problem> problem(HistoryReport report) {
    Verdict verdict = report.verdict();
    if (verdict == Verdict.HOLDS) {
      return Optional.empty();
    }
    String first = report.lines().isEmpty() ? "" : report.lines().getFirst().strip();
    return Optional.of(
        new Problem(verdict, TextFormats.word(verdict), first, String.join("\n", report.lines())));
  }
}
