package dev.lockstep.check.internal;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.catalog.internal.Model;
import dev.lockstep.common.internal.result.Assessment;
import dev.lockstep.common.internal.result.Result;
import dev.lockstep.common.internal.text.TextFormats;
import dev.lockstep.common.internal.text.TextOutput;
import dev.lockstep.diagram.internal.StepNames;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.tlc.internal.explanation.Explanation;
import dev.lockstep.tlc.internal.result.Conclusion;
import dev.lockstep.tlc.internal.settings.CheckRequest;
import dev.lockstep.tlc.internal.settings.SymmetryReport;
import dev.lockstep.tlc.internal.spec.Search;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The result of checking one model. Instances are immutable and thread-safe.
 *
 * @param assessment the final verdict. For a model with a pinned result, it says whether the search
 *     has found that result, so a twin that is refuted holds
 * @param found the verdict of the search itself, with its counterexample, counts and engine
 * @param comparison the comparison with the pinned result, if there is one
 * @param symmetry a symmetry that the configuration does not declare, if the check has looked for
 *     one
 * @param directoryNames gives the name under which the user knows a directory of checkpoints
 * @param reasons explains the counterexample. The first call loads the spec again
 */
public record CheckResult(
    CheckSubject subject,
    Assessment assessment,
    Conclusion found,
    Optional<PinnedComparison> comparison,
    Optional<SymmetryReport> symmetry,
    Function<Path, String> directoryNames,
    Supplier<Explanation> reasons)
    implements Result {

  /** Returns the result of a search, which may be a provisional one. */
  public static CheckResult of(
      CheckSubject subject,
      CheckRequest request,
      Conclusion search,
      Optional<SymmetryReport> symmetry) {
    var reasons = new LazyExplanation(subject.source(), search, new AtomicReference<>());
    Assessment own = search.assessment();
    Optional<Model> pinned = subject.pinnedFor(request.search());
    if (pinned.isEmpty()) {
      return new CheckResult(
          subject, own, search, Optional.empty(), symmetry, request::nameOf, reasons);
    }
    // The counts at a counterexample depend on the order of the search.
    boolean isReproducible =
        request.hasOneWorker()
            && request.resumesFrom().isEmpty()
            && request.search() instanceof Search.Exhaustive;
    PinnedComparison check = PinnedComparison.of(pinned.get(), search, isReproducible);
    Assessment compared =
        new Assessment(check.verdict(), own.reason(), own.warnings()).withEffects(request.strict());
    Conclusion found = search.weakenedTo(compared);
    return new CheckResult(
        subject,
        compared,
        found,
        Optional.of(new PinnedComparison(check.model(), found, check.differences())),
        symmetry,
        request::nameOf,
        reasons);
  }

  /** Returns the final verdict. */
  public Verdict verdict() {
    return assessment.verdict();
  }

  /** Returns, in one line, why a result does not hold. */
  public String explanation() {
    return comparison.isPresent() && verdict() == Verdict.VIOLATED
        ? String.join("; ", comparison.get().differences())
        : CheckText.reason(found);
  }

  /** Returns the counts, the duration and the engine, in one line. */
  public String figures() {
    return CheckText.figures(found);
  }

  @Override
  public void print(TextOutput output) {
    CheckText text = new CheckText(output, StepNames.of(subject.source()));
    if (comparison.isEmpty()) {
      printSummary(subject.title(), output);
      text.show(found, assessment.taggedWarnings(), subject, reasons.get());
      text.showDeadlockHint(found);
    } else {
      PinnedComparison check = comparison.get();
      output.line(
          "%s  %s".formatted(output.style().strong(subject.title()), check.model().about()));
      output.line("  " + text.verdict(found) + assessment.reasonTag());
      output.line("  " + text.comparisonLine(check));
      check.differences().forEach(difference -> output.line("  " + output.style().bad(difference)));
      text.show(found, assessment.taggedWarnings(), subject, reasons.get());
    }
    new SearchReport(found, directoryNames).show(output);
  }

  /** Prints only the line with the verdict of the search. */
  public void printSummary(String name, TextOutput output) {
    output.line(
        "%s  %s".formatted(output.style().strong(name), new CheckText(output).verdict(found))
            + assessment.reasonTag());
  }

  @Override
  public ObjectNode toJson() {
    ObjectNode json =
        JsonNodeFactory.instance.objectNode().put("verdict", TextFormats.word(verdict()));
    subject
        .entry()
        .ifPresent(
            entry ->
                json.put("protocol", entry.files().protocol().name())
                    .put("model", entry.model().name()));
    if (comparison.isPresent()) {
      CheckJson.add(json, comparison.get());
      assessment.addCodesTo((ObjectNode) json.get("actual"));
    } else {
      CheckJson.addResult(json, found);
      assessment.addCodesTo(json);
    }
    CheckJson.addTrace(json, found, reasons.get());
    CheckJson.addEngine(json, found);
    new SearchReport(found, directoryNames).addTo(json);
    symmetry.ifPresent(report -> CheckJson.addSymmetry(json, report));
    return json;
  }

  /** Adds the violated property, the counts and the engine, but not the counterexample. */
  public void addSummaryTo(ObjectNode json) {
    CheckJson.addResult(json, found);
    assessment.addCodesTo(json);
    CheckJson.addEngine(json, found);
  }
}
