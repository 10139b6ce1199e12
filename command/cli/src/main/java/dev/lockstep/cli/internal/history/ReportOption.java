package dev.lockstep.cli.internal.history;

import dev.lockstep.cli.internal.error.InputException;
import dev.lockstep.cli.internal.output.CommandOutput;
import dev.lockstep.history.internal.check.HistoryResult;
import dev.lockstep.timeline.internal.HistoryPage;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/**
 * The option {@code --report} of {@code history}. It collects the histories that were checked, and
 * writes their HTML page.
 */
final class ReportOption {

  @Option(
      names = "--report",
      paramLabel = "FILE",
      description =
          "Write one HTML page with a timeline of each history, its faults and what is wrong.")
  Optional<Path> file = Optional.empty();

  private final HistoryPage page = new HistoryPage();

  void add(HistoryResult result) {
    if (file.isPresent()) {
      page.add(result);
    }
  }

  /** Writes the page if the user asked for one, and returns whether it was written. */
  boolean write(String model, List<InputException> errors, CommandOutput output) {

    if (file.isEmpty()) {
      return false;
    }
    errors.forEach(error -> page.addUnreadable(error.file(), error.text()));
    return output.save(file.get(), () -> page.write(file.get(), model));
  }
}
