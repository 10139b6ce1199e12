package dev.lockstep.driver.internal.run;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.common.internal.result.Assessment;
import dev.lockstep.common.internal.result.Result;
import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.common.internal.text.TextFormats;
import dev.lockstep.common.internal.text.TextOutput;
import dev.lockstep.common.internal.text.TextStyle;
import dev.lockstep.common.internal.text.WarningPrinter;
import dev.lockstep.driver.internal.StepScript;
import dev.lockstep.driver.internal.WalkPlan;
import dev.lockstep.driver.internal.contract.Finding;
import dev.lockstep.driver.internal.contract.FindingText;
import dev.lockstep.driver.internal.summary.DriveSummary;
import dev.lockstep.driver.internal.summary.SummaryText;
import dev.lockstep.kit.internal.Texts;
import dev.lockstep.paths.internal.BoundedModel;
import dev.lockstep.report.internal.RunsPage;
import dev.lockstep.report.internal.ShownRun;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.internal.spec.SpecState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The result of {@link DriveRequest#run}. Its text and its HTML report need the model to be open.
 */
public record DriveResult(
    BoundedModel model, Assessment assessment, DriveSummary summary, Optional<WalkPlan> plan)
    implements Result {

  /** The number of lines that are shown at each end of a long failing walk. */
  private static final int KEPT_LINES = 40;

  /** Returns the exception of the code, or the stack of the step that hung, behind a finding. */
  public Optional<Throwable> cause(Finding finding) {
    return switch (finding.kind()) {
      case CODE_FAILED, TIMED_OUT, NOT_A_FUNCTION ->
          Optional.ofNullable(summary.causes.get(finding.action()));
      default -> Optional.empty();
    };
  }

  /** Returns the steps that lead to a finding. */
  public StepScript script(Finding finding) throws SpecException {
    int start = 0;
    for (SpecState state : model.spec().initialStates()) {
      if (state.values().equals(finding.run().getFirst().state())) {
        break;
      }
      start += model.spec().withinConstraints(state) ? 1 : 0;
    }
    return new StepScript(start, finding.calls());
  }

  @Override
  public void print(TextOutput output) {
    output.line(
        output.style().strong(summary.model) + "  " + verdictText(assessment, output.style()));
    WarningPrinter.print(output, "", assessment.taggedWarnings());
    facts(output.columns() - 2).forEach(line -> output.line(line.isEmpty() ? "" : "  " + line));
    output.line("  " + output.style().dim(SummaryText.timing(summary)));
  }

  @Override
  public ObjectNode toJson() {
    return DriveJson.document(assessment.addTo(JsonNodeFactory.instance.objectNode()), summary);
  }

  /**
   * Returns the content of the HTML summary, which {@link RunsPage} writes.
   *
   * @param ownSpec the files of the model, unless it comes from the catalog
   */
  public List<ShownRun> shownRuns(Optional<SpecSource> ownSpec) throws SpecException {
    return DriveReport.of(
        model, ownSpec, assessment, summary.findings, facts(TextOutput.DEFAULT_COLUMNS));
  }

  /** Returns the lines that follow the warnings. */
  private List<String> facts(int columns) {
    if (plan.isPresent()) {
      return walkFacts(columns);
    }
    return SummaryText.lines(summary, columns, model.stepNames());
  }

  private List<String> walkFacts(int columns) {
    List<String> lines = new ArrayList<>();
    String steps = TextFormats.count(summary.steps, "step");
    lines.add(
        plan.orElseThrow() instanceof WalkPlan.Script
            ? steps + " replayed"
            : steps
                + " on "
                + TextFormats.count(summary.paths, "random walk")
                + " (seed "
                + summary.otherWays.seed()
                + ")");
    if (summary.finding().isPresent()) {
      lines.add("");
      lines.addAll(FindingText.lines(summary.finding().get(), columns, model.stepNames()));
      if (lines.size() > 3 * KEPT_LINES) {
        List<String> middle = lines.subList(KEPT_LINES, lines.size() - KEPT_LINES);
        String gap = "  … " + TextFormats.count(middle.size(), "more line");
        middle.clear();
        middle.add(gap);
      }
      return lines;
    }
    summary.exhausted.ifPresent(budget -> lines.add("not finished: " + budget));
    lines.add("code and spec agree on these steps; other runs were not tested");
    summary.actions.forEach(
        (action, count) ->
            lines.add("  " + action + ": " + TextFormats.count(count.taken(), "step")));
    lines.add(
        Texts.format(
            "%s that the spec forbids tried, %,d of them not applicable: none taken",
            TextFormats.count(summary.forbiddenTried, "step"), summary.notApplicable));
    if (summary.beyondTried > 0) {
      lines.add(
          TextFormats.count(summary.beyondTried, "step") + " taken beyond the bounds of the model");
    }

    lines.addAll(SummaryText.declarations(summary));
    return lines;
  }

  /** Returns the verdict with its reason. */
  static String verdictText(Assessment assessment, TextStyle style) {
    if (assessment.hasReason(ResultCode.BUDGET_EXHAUSTED)) {
      // A later line names the budget.
      return style.verdict(assessment.verdict()) + assessment.reasonTag();
    }
    return assessment.toText(style) + assessment.reasonTag();
  }
}
