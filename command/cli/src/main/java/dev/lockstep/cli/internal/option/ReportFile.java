package dev.lockstep.cli.internal.option;

import dev.lockstep.cli.internal.error.InputException;
import dev.lockstep.cli.internal.output.CommandOutput;
import dev.lockstep.common.internal.OutputKind;
import dev.lockstep.report.internal.RunsPage;
import dev.lockstep.report.internal.ShownRun;
import dev.lockstep.tlc.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The options {@code --report} and {@code --open} of {@code check} and {@code drive}. The page is
 * replaced before the verb starts its work, so it never shows the result of an earlier run. After
 * that, a failure to write the page does not change the exit code.
 */
public final class ReportFile {

  /** Computes the results that the page shows. It is called only if there is a page. */
  @FunctionalInterface
  public interface Content {
    List<ShownRun> results() throws Exception;
  }

  @Option(
      names = "--report",
      paramLabel = "FILE",
      description =
          "Write the verdict as a single HTML page. The page shows the run that leads to a"
              + " violation as a diagram, with the state after each step.")
  Optional<Path> file = Optional.empty();

  @Mixin OpenOption opening = new OpenOption();

  private String verb = "";
  private String subject = "";
  private boolean hasResult;

  /** Returns whether the user gave one of the options. */
  public boolean isGiven() {
    return file.isPresent() || opening.open;
  }

  /**
   * Verifies the options, and writes a page that says that there is no result yet.
   *
   * @param subject the name of the protocol or spec
   * @param others the other files that the verb reads or writes, by the name of their option
   */
  public void begin(String verb, String subject, Map<String, Optional<Path>> others)
      throws InputException {
    this.verb = verb;
    this.subject = subject;
    opening.check(file, "--report");
    if (file.isEmpty()) {
      return;
    }
    Path page = file.get();
    OutputFile.check(file, OutputKind.REPORT);
    for (Map.Entry<String, Optional<Path>> other : others.entrySet()) {
      if (other.getValue().map(ReportFile::normalize).equals(Optional.of(normalize(page)))) {
        throw InputException.in(page, "--report and " + other.getKey() + " name the same file");
      }
    }
    // A device or pipe has no earlier content, and must get only one page.
    if (!Files.exists(page) || Files.isRegularFile(page)) {
      String reason = "The command is still running, or it ended before it could write its result.";
      try {
        RunsPage.write(page, verb, subject, Map.of(), List.of(withoutVerdict(reason)));
      } catch (IOException e) {
        throw InputException.ofFile(page, e);
      }
    }
  }

  private static Path normalize(Path path) {
    return path.toAbsolutePath().normalize();
  }

  private ShownRun withoutVerdict(String reason) {
    return new ShownRun(subject, "no verdict", Verdict.INCONCLUSIVE).text(reason);
  }

  /** Writes the page, unless it already has the result, and opens it if the user asked for that. */
  public void write(String title, Content content, CommandOutput output) {
    if (file.isEmpty() || hasResult) {
      return;
    }
    hasResult = true;
    // The verdict is known, so the time limit of the verb does not apply to the page.
    output.phases().end();
    try {
      RunsPage.write(file.get(), verb, title, Map.of(), content.results());
      output.note("the report is in " + file.get());
      opening.show(file.get(), output);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      output.note("the report is not written: " + InputException.ofFile(file.get(), e).text());
    } catch (Exception | OutOfMemoryError | StackOverflowError e) {
      output.note("the report is not written: %s: %s".formatted(file.get(), e));
    }
  }

  /** Writes a page that says why the verb has no verdict, unless the page already has a result. */
  public void writeWithoutVerdict(String reason, CommandOutput output) {
    write(subject, () -> List.of(withoutVerdict(reason)), output);
  }
}
