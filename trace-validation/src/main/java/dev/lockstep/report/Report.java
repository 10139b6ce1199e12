package dev.lockstep.report;

import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.corpus.LogReport;
import dev.lockstep.corpus.RunReport;
import dev.lockstep.report.internal.HtmlReportTemplate;
import dev.lockstep.report.internal.RunsPage;
import dev.lockstep.report.internal.log.ValidationPage;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.validation.RunSpecs;
import dev.lockstep.validation.internal.run.ReleasedResults;
import dev.lockstep.validation.internal.run.ValidatedRun;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Writes a report on validated logs as a single HTML file. The file lists the verdicts of all runs.
 * For a limited number of runs, it also shows a sequence diagram with the state of the spec at
 * every event. Violated runs are chosen first for these diagrams. The runs must have been validated
 * with {@link dev.lockstep.search.SearchOptions#withPaths}.
 *
 * <p>Call {@link #draw} for each run as soon as its verdict is known, from any thread. Call {@link
 * #add} for each log, in the order of the logs and from one thread. Finally, call {@link
 * #write(Path)}.
 */
public final class Report {

  /** The maximum number of runs that are shown in detail. */
  public static final int MAX_RUNS = RunsPage.MAX_RUNS;

  /** The maximum number of steps that are shown of one run. Earlier steps are omitted. */
  public static final int MAX_STEPS = RunsPage.MAX_STEPS;

  private final ValidationPage page;

  /** Creates an empty report for runs of {@code specs}. */
  public Report(RunSpecs specs) {
    page = new ValidationPage(specs, Diagnostic::text);
  }

  /**
   * Returns the report's colours as a style sheet, for use in surrounding pages. It defines custom
   * properties such as {@code --accent}, for both the light and the dark theme.
   */
  public static String colours() {
    return HtmlReportTemplate.colours();
  }

  /**
   * Sets the narration of a report that has a single run. It is shown above the run and between its
   * events. Call this method before the run is drawn. With a narration, consecutive message losses
   * are merged into one row.
   */
  public void tell(Story about) {
    page.tell(about);
  }

  /**
   * Draws a run, unless the report already has enough runs of the same or a higher priority.
   *
   * @param log the name of the run's log
   */
  public void draw(String log, RunReport run) throws SpecException {
    page.draw(log, resultOf(run));
  }

  /** Adds a log whose runs have been drawn. */
  public void add(LogReport log) {
    page.add(log.name(), log.runs().stream().map(Report::resultOf).toList(), log.errors());
  }

  /** Writes the report to {@code file} atomically. */
  public void write(Path file) throws IOException {
    page.write(file);
  }

  private static ValidatedRun resultOf(RunReport run) {
    return ReleasedResults.run(run.validation(), run.warnings())
        .at(run.number(), run.header(), run.order());
  }
}
