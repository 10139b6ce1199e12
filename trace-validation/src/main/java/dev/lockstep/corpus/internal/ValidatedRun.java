package dev.lockstep.corpus.internal;

import dev.lockstep.causality.Order;
import dev.lockstep.common.internal.result.Assessment;
import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.tlc.internal.output.Verdicts;
import dev.lockstep.trace.TraceHeader;
import dev.lockstep.validation.Validation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The result of validating one run.
 *
 * @param number the position of the run in its log, counted from 1
 * @param assessment the verdict of {@code validation}. Its warnings are those about the header and
 *     the order, followed by those of {@code validation}
 * @param order the rule that orders the events, if they come from several logs
 */
public record ValidatedRun(
    int number,
    TraceHeader header,
    Validation validation,
    Assessment assessment,
    Optional<Order> order) {

  /** Returns the texts of the warnings that {@code validation} does not have. */
  public List<String> headerWarnings() {
    List<String> all = assessment.warningTexts();
    return all.subList(0, all.size() - validation.warnings().size());
  }

  /** Returns a copy with further warnings about the header or the order. */
  public ValidatedRun withWarnings(Diagnostic.Code code, List<String> texts) {
    List<Diagnostic> all = new ArrayList<>(assessment.warnings());
    all.addAll(headerWarnings().size(), texts.stream().map(code::with).toList());
    return with(validation, assessment.reason(), all);
  }

  /** Returns an inconclusive copy, or this run if it is already inconclusive. */
  public ValidatedRun inconclusive(Diagnostic reason) {
    return validation.verdict() == Verdict.INCONCLUSIVE
        ? this
        : with(validation.inconclusive(reason.text()), Optional.of(reason), assessment.warnings());
  }

  /** Returns a copy without the paths to the states, which would keep a long run in memory. */
  public ValidatedRun withoutPaths() {
    return with(validation.withoutPaths(), assessment.reason(), assessment.warnings());
  }

  ValidatedRun with(Validation changed, Optional<Diagnostic> reason, List<Diagnostic> warnings) {
    return new ValidatedRun(
        number,
        header,
        changed,
        new Assessment(Verdicts.outcomeOf(changed.verdict()), reason, warnings),
        order);
  }
}
