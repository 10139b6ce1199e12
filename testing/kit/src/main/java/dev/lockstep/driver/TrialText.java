package dev.lockstep.driver;

import dev.lockstep.diagram.StepNames;
import dev.lockstep.driver.internal.summary.SummaryText;
import java.util.ArrayList;
import java.util.List;

/** Formats a {@link TrialReport} as text. */
public final class TrialText {

  private TrialText() {}

  /**
   * Returns the lines that follow the verdict, without line terminators. They are the same in every
   * run, because they do not include {@link #timing}.
   *
   * @param width the line width in columns
   */
  public static List<String> lines(TrialReport report, int width) {
    return lines(report, width, StepNames.WITHOUT_SPEC);
  }

  /**
   * Returns the lines that follow the verdict, without line terminators. They are the same in every
   * run, because they do not include {@link #timing}.
   *
   * @param width the line width in columns
   * @param names shortens the names of steps that do not fit
   */
  public static List<String> lines(TrialReport report, int width, StepNames names) {
    List<String> lines = new ArrayList<>();
    report.warnings().forEach(warning -> lines.add("warning: " + warning));
    lines.addAll(SummaryText.lines(TrialReports.summary(report), width, names));
    return lines;
  }

  /** Returns a line with the running time and the speed of a trial. */
  public static String timing(TrialReport report) {
    return SummaryText.timing(TrialReports.summary(report));
  }
}
