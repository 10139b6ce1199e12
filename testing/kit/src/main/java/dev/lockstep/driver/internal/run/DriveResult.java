package dev.lockstep.driver.internal.run;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.common.internal.result.Assessment;
import dev.lockstep.common.internal.result.Outcome;
import dev.lockstep.common.internal.result.Result;
import dev.lockstep.common.internal.text.TextOutput;
import dev.lockstep.common.internal.text.TextStyle;
import dev.lockstep.common.internal.text.WarningPrinter;
import dev.lockstep.driver.TrialReport;
import dev.lockstep.driver.TrialText;
import dev.lockstep.driver.internal.DriveCode;
import dev.lockstep.paths.BoundedModel;
import dev.lockstep.report.internal.RunsPage;
import dev.lockstep.report.internal.ShownRun;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import java.util.List;
import java.util.Optional;

/**
 * The result of {@link DriveRequest#run}. Its text and its HTML report need the model to be open.
 */
public record DriveResult(BoundedModel model, Assessment assessment, TrialReport report)
    implements Result {

  /** Returns whether the drive observed no variable or took no step. */
  public boolean isVacuous() {
    return isVacuous(assessment);
  }

  private static boolean isVacuous(Assessment assessment) {
    return assessment.warnings().stream().anyMatch(warning -> warning.is(DriveCode.VACUOUS));
  }

  @Override
  public void print(TextOutput output) {
    output.line(
        output.style().strong(report.model()) + "  " + verdictText(assessment, output.style()));
    WarningPrinter.print(output, "", assessment.warningTexts());
    facts(output.columns() - 2).forEach(line -> output.line(line.isEmpty() ? "" : "  " + line));
    output.line("  " + output.style().dim(TrialText.timing(report)));
  }

  @Override
  public ObjectNode toJson() {
    return DriveJson.document(assessment.addTo(JsonNodeFactory.instance.objectNode()), report);
  }

  /**
   * Returns the content of the HTML report, which {@link RunsPage} writes.
   *
   * @param ownSpec the files of the model, unless it comes from the catalog
   */
  public List<ShownRun> shownRuns(Optional<SpecSource> ownSpec) throws SpecException {
    return DriveReport.of(
        model, ownSpec, assessment, report.findings(), facts(TextOutput.DEFAULT_COLUMNS));
  }

  /** Returns the lines of the released text that follow its warnings. */
  private List<String> facts(int columns) {
    return TrialText.lines(report, columns, model.stepNames()).stream()
        .skip(assessment.warnings().size())
        .toList();
  }

  /** Returns the verdict, with a remark if warnings make it nearly meaningless. */
  static String verdictText(Assessment assessment, TextStyle style) {
    if (assessment.hasReason(DriveCode.BUDGET)) {
      // A later line names the budget.
      return assessment.outcome().toText(style);
    }
    boolean weakened = assessment.outcome() == Outcome.HOLDS && isVacuous(assessment);
    return assessment.toText(style) + (weakened ? ", but this says next to nothing" : "");
  }
}
