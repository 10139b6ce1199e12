package dev.lockstep.driver.internal.run;

import dev.lockstep.catalog.internal.Catalog;
import dev.lockstep.catalog.internal.Protocol;
import dev.lockstep.catalog.internal.SpecFiles;
import dev.lockstep.common.internal.result.Assessment;
import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.diagram.internal.ShortName;
import dev.lockstep.driver.internal.contract.Finding;
import dev.lockstep.kit.internal.Texts;
import dev.lockstep.observation.internal.Difference;
import dev.lockstep.observation.internal.Observations;
import dev.lockstep.paths.internal.BoundedModel;
import dev.lockstep.report.internal.Mark;
import dev.lockstep.report.internal.RunDiagram;
import dev.lockstep.report.internal.RunsPage;
import dev.lockstep.report.internal.ShownRun;
import dev.lockstep.report.internal.SpecLayout;
import dev.lockstep.report.internal.ValueDifference;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.tlc.internal.spec.TraceStep;
import dev.lockstep.value.TlaValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Prepares the results of {@code drive} for the page of {@code --report}. */
final class DriveReport {

  private static final int MAX_ALLOWED_STEPS = 24;

  private DriveReport() {}

  /**
   * Returns the content of the page.
   *
   * @param facts the lines that say how much was tested
   */
  static List<ShownRun> of(
      BoundedModel model,
      Optional<SpecSource> ownSpec,
      Assessment assessment,
      List<Finding> findings,
      List<String> facts)
      throws SpecException {
    return findings.isEmpty()
        ? List.of(withoutFinding(model.name(), assessment, facts))
        : ofFindings(model.name(), model.spec(), layout(model, ownSpec, findings), findings);
  }

  private static ShownRun withoutFinding(String model, Assessment assessment, List<String> facts) {
    ShownRun shown =
        new ShownRun(model, assessment.verdict())
            .text("No difference between code and spec was found, so there is no run to show.")
            .text(assessment.reason().map(Diagnostic::tagged).orElse(""))
            .text(String.join("\n", facts));
    return shown.warnings(assessment.taggedWarnings());
  }

  /** Returns the facts that are needed to draw the runs of a model. */
  private static SpecLayout layout(
      BoundedModel model, Optional<SpecSource> ownSpec, List<Finding> findings)
      throws SpecException {
    var start = findings.getFirst().run().getFirst().state();
    if (ownSpec.isPresent()) {
      return SpecLayout.of(model.spec(), ownSpec.get(), Optional.empty(), start);
    }
    Catalog catalog = Catalog.load();
    Protocol protocol = catalog.protocol(model.header().protocol().orElseThrow());
    // The name of a loaded model is that of its protocol, followed by its own.
    String name = model.name().substring(protocol.name().length() + 1);
    try (SpecFiles files = catalog.extract(protocol)) {
      return SpecLayout.of(
          model.spec(), files.model(protocol.model(name)), protocol.diagram(), start);
    }
  }

  /** Returns one result for each difference. */
  private static List<ShownRun> ofFindings(
      String model, Spec spec, SpecLayout layout, List<Finding> findings) {
    return findings.stream()
        .map(
            finding ->
                ofFinding(
                    findings.size() == 1
                        ? model
                        : model + ": " + finding.action().map(ShortName::of).orElse("the start"),
                    spec,
                    layout,
                    finding))
        .toList();
  }

  private static ShownRun ofFinding(String title, Spec spec, SpecLayout layout, Finding finding) {
    ShownRun shown =
        new ShownRun(title, Verdict.VIOLATED)
            .summary(sentence(finding))
            .text("Code and spec differ. The states on this page are those of the spec.")
            .warnings(layout.warnings());
    List<TraceStep> steps = finding.run();
    int first = Math.max(0, steps.size() - 1 - RunsPage.MAX_STEPS);
    if (first > 0) {
      shown.note("Only the last %d steps of the run are shown.".formatted(RunsPage.MAX_STEPS));
    }
    String start = first == 0 ? "initial state" : "the state after step " + (first + 1);
    RunDiagram run = new RunDiagram(layout, start, first + 1, steps.get(first).state());
    for (int index = first + 1; index < steps.size(); index++) {
      TraceStep step = steps.get(index);
      if (finding.refusals().contains(index)) {
        run.attempt(step.action().orElseThrow(), step.state(), "the code refuses this step");
      } else {
        run.step(step.action(), step.state());
      }
    }
    if (finding.action().isPresent()) {
      Optional<Map<String, TlaValue>> expected =
          finding.expected().filter(state -> finding.kind() != Finding.Kind.CHANGED_BY_REFUSAL);
      if (expected.isPresent()) {
        run.step(finding.action(), expected.get());
      } else {
        run.blocked(finding.action().get());
      }
    }
    run.mark(mark(spec, layout, finding));
    return shown.diagram(run);
  }

  private static Mark mark(Spec spec, SpecLayout layout, Finding finding) {
    Mark mark =
        new Mark(Mark.Kind.VIOLATION, finding.kind().sentence(), sentence(finding))
            .text(finding.message());
    String details = String.join("\n", finding.details());
    if (finding.differences().isEmpty()) {
      mark.listing(details);
    }
    finding.falseConjunct().ifPresent(mark::guard);
    if (finding.differences().isEmpty()) {
      SpecState before = spec.state(finding.run().getLast().state());
      List<Difference> changes =
          Observations.of(spec, List.of(before)).differences(finding.observed(), before);
      addDifferences(mark, "before the step", "code after the step", changes);
    } else {
      addDifferences(mark, "spec", "code", finding.differences());
      mark.listing(details);
    }
    if (finding.outcomes().size() > 1) {
      mark.text(
          "The spec allows %d outcomes. The page shows the one that is nearest to the code's."
              .formatted(finding.outcomes().size()));
    }
    if (finding.expected().isEmpty()) {
      boolean isCut = finding.allowed().size() > MAX_ALLOWED_STEPS;
      mark.steps(
          isCut ? "The spec allows here, among others:" : "The spec allows here:",
          finding.allowed().stream()
              .limit(MAX_ALLOWED_STEPS)
              .map(step -> layout.names().call(step, ShortName::of))
              .toList());
    }
    return mark;
  }

  private static void addDifferences(
      Mark mark, String spec, String code, List<Difference> differences) {
    mark.differences(
        spec,
        code,
        differences.stream()
            .map(each -> new ValueDifference(each.place(), each.spec(), each.logged()))
            .toList());
    differences.forEach(
        each -> each.notes().forEach(note -> mark.text(each.place() + ": " + note)));
  }

  private static String sentence(Finding finding) {
    return Texts.capitalize(finding.kind().sentence()) + ".";
  }
}
