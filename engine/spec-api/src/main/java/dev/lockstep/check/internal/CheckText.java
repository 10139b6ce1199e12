package dev.lockstep.check.internal;

import dev.lockstep.catalog.internal.Model;
import dev.lockstep.common.internal.text.TextFormats;
import dev.lockstep.common.internal.text.TextOutput;
import dev.lockstep.common.internal.text.WarningPrinter;
import dev.lockstep.diagram.internal.ChangeTable;
import dev.lockstep.diagram.internal.Roles;
import dev.lockstep.diagram.internal.SequenceDiagram;
import dev.lockstep.diagram.internal.StepNames;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.tlc.internal.explanation.Explanation;
import dev.lockstep.tlc.internal.explanation.FalseConjuncts;
import dev.lockstep.tlc.internal.result.Conclusion;
import dev.lockstep.tlc.internal.result.Tally.Simulated;
import dev.lockstep.tlc.internal.spec.CheckException;
import dev.lockstep.tlc.internal.spec.Printed;
import dev.lockstep.tlc.internal.spec.TraceStep;
import dev.lockstep.tlc.internal.spec.Violation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** Formats the results of {@code check} as text. */
final class CheckText {

  private static final int MAX_SOURCE_LINES = 40;
  private static final int MAX_EXCERPTS = 2;

  private final TextOutput output;
  private final StepNames names;

  CheckText(TextOutput output) {
    this(output, StepNames.WITHOUT_SPEC);
  }

  CheckText(TextOutput output, StepNames names) {
    this.output = output;
    this.names = names;
  }

  /** Returns the verdict with its reason, the counts and the engine. */
  String verdict(Conclusion found) {
    return verdictWithoutEngine(found) + "; " + engine(found);
  }

  String verdictWithoutEngine(Conclusion result) {
    String detail = result.verdict() == Verdict.HOLDS ? "" : ": " + reason(result);
    return output.style().verdict(result.verdict()) + detail + "; " + counts(result);
  }

  /** Returns the counts, the duration and the engine of a check. */
  static String figures(Conclusion found) {
    return counts(found) + "; " + engine(found);
  }

  private static String counts(Conclusion result) {
    String scope =
        result.details().tally().orElse(null) instanceof Simulated(long seed, long behaviours)
            ? "seed %d, %s,".formatted(seed, TextFormats.count(behaviours, "behaviour"))
            : TextFormats.number(result.distinct()) + " distinct of";
    return "%s %s states, depth %d, in %s"
        .formatted(
            scope,
            TextFormats.number(result.generated()),
            result.depth(),
            TextFormats.duration(result.elapsed()));
  }

  /** Returns the violated property, or the reason why the result is inconclusive. */
  static String reason(Conclusion result) {
    return result.violation().map(CheckText::violation).orElse(result.reasonText());
  }

  /** Prints how to accept states without a successor, if the result is a deadlock. */
  void showDeadlockHint(Conclusion result) {
    if (result.isDeadlock()) {
      output.line("");
      output.line(
          "if the spec may stop, pass --no-deadlock or add CHECK_DEADLOCK FALSE to the"
              + " configuration");
    }
  }

  /** Returns the name of the engine, with the reason if the check fell back to TLC. */
  static String engine(Conclusion found) {
    return "engine "
        + found.details().engine()
        + found
            .details()
            .fallback()
            .map(reason -> " (" + WarningPrinter.escaped(reason) + ")")
            .orElse("");
  }

  private static String violation(Violation violation) {
    String description =
        switch (violation.kind()) {
          case INVARIANT -> "invariant " + violation.property();
          case INITIAL_PROPERTY -> "property of the first state " + violation.property();
          case ACTION_PROPERTY -> "action property " + violation.property();
          case TEMPORAL_PROPERTY -> "temporal property " + violation.property();
          case REFINEMENT -> "refinement " + violation.property();
          case DEADLOCK -> "deadlock: the last state has no next step";
          case ASSUMPTION -> "assumption " + violation.property();
          case ASSERTION -> "assertion";
          case POSTCONDITION -> "postcondition " + violation.property();
        };
    return violation.detail().isEmpty()
        ? description
        : description + " (" + violation.shortDetail() + ")";
  }

  /**
   * Prints the details of a verdict: the warnings, the values that the spec printed, and the
   * counterexample.
   */
  void show(Conclusion result, List<String> warnings, CheckSubject subject, Explanation run) {
    WarningPrinter.print(output, "", warnings);
    showPrintedValues(result.details().printed());
    showRun(run, subject);
    List<String> lines = new ArrayList<>(run.findings().isEmpty() ? List.of() : List.of(""));
    for (Explanation.Finding finding : run.findings()) {
      lines.add(finding.text());
      finding.conjuncts().forEach(one -> lines.addAll(FalseConjuncts.lines(one, "  ")));
    }
    var seen = new HashSet<Explanation.ActionSource>();
    for (int step : run.suspects()) {
      var action = run.sources().get(step);
      if (action != null && seen.size() < MAX_EXCERPTS && seen.add(action)) {
        lines.addAll(List.of("", "The action of step " + (step + 1) + " is at " + action + "."));
        lines.addAll(action.listing(subject.source()).stream().limit(MAX_SOURCE_LINES).toList());
      }
    }
    lines.forEach(line -> output.line(WarningPrinter.escaped(line)));
  }

  /** Prints the run to the state in which the model cannot be evaluated. */
  void show(String module, CheckException failure, CheckSubject subject) {
    output.line(
        "%s  %s: TLC cannot go on%s"
            .formatted(
                output.style().strong(module),
                output.style().unsure("no verdict"),
                failure.run().isEmpty() ? "" : " after step " + failure.run().size()));
    WarningPrinter.print(output, "", failure.warnings());
    showPrintedValues(failure.printed());
    showRun(Explanation.none(failure.run(), OptionalInt.empty()), subject);
    if (!failure.evaluating().isEmpty()) {
      output.line("");
      output.line("it was evaluating, from the outermost expression to the innermost:");
      failure.evaluating().forEach(place -> output.line("  " + place));
    }
  }

  private void showPrintedValues(Printed printed) {
    if (printed.texts().isEmpty()) {
      return;
    }
    output.line("");
    output.line("printed by the spec:");
    printed.texts().stream()
        .flatMap(String::lines)
        .forEach(line -> output.line("  " + WarningPrinter.escaped(line)));
    if (printed.leftOut() > 0) {
      output.line("  … and %s more".formatted(TextFormats.number(printed.leftOut())));
    }
  }

  private void showRun(Explanation run, CheckSubject subject) {
    List<TraceStep> steps = run.steps();
    OptionalInt loopsBackTo = run.loopsBackTo();
    if (steps.isEmpty()) {
      return;
    }
    int width = output.columns();
    output.line("");
    Map<Integer, String> failed =
        loopsBackTo.isEmpty() ? Map.of(run.states(), "(fails an assertion)") : Map.of();
    ChangeTable.lines(aliased(steps), loopsBackTo, width, names, failed, run.sources())
        .forEach(output::line);
    if (steps.size() == 1 || steps.stream().anyMatch(step -> !step.alias().isEmpty())) {
      return;
    }
    Roles roles = Roles.of(subject.diagram(), subject.source(), steps.getFirst().state());
    List<String> drawing = SequenceDiagram.lines(steps, loopsBackTo, roles, width);
    if (!drawing.isEmpty()) {
      output.line("");
      drawing.forEach(output::line);
    }
  }

  /**
   * Returns the steps with the values of the configuration's {@code ALIAS}. A step whose alias
   * could not be evaluated keeps its variables.
   */
  private static List<TraceStep> aliased(List<TraceStep> steps) {
    return steps.stream()
        .map(step -> step.alias().isEmpty() ? step : new TraceStep(step.action(), step.alias()))
        .toList();
  }

  String comparisonLine(PinnedComparison check) {
    Model checked = check.model();
    String expected =
        property(checked.verdict(), checked.property())
            + formatCount(", %s distinct", checked.distinct())
            + formatCount(" of %s states", checked.total());
    return switch (check.verdict()) {
      case HOLDS ->
          checked.verdict() == Verdict.VIOLATED
              ? output.style().good("refuted as expected") + ": " + expected
              : output.style().good("as expected") + ": " + expected;
      case VIOLATED -> output.style().bad("not as expected") + ": " + expected;
      case INCONCLUSIVE ->
          output.style().unsure("not compared") + " with what is expected: " + expected;
    };
  }

  private static String formatCount(String format, OptionalLong number) {
    return number.isPresent() ? format.formatted(TextFormats.number(number.getAsLong())) : "";
  }

  static String property(Verdict verdict, Optional<String> property) {
    return property.orElseGet(() -> TextFormats.word(verdict));
  }
}
