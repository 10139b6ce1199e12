package dev.lockstep.logcheck.internal;

import dev.lockstep.common.internal.result.ResultFormatter;
import dev.lockstep.common.internal.text.TextOutput;
import dev.lockstep.corpus.LogReport;
import dev.lockstep.corpus.RunReport;
import dev.lockstep.diagram.StepNames;
import dev.lockstep.tlc.SpecState;
import dev.lockstep.validation.Validation;
import dev.lockstep.validation.internal.run.ReleasedResults;
import dev.lockstep.validation.internal.run.ValidatedRun;
import java.util.List;
import java.util.Optional;

/** Prints the released results of a validation. */
public final class ValidationFormatter implements ResultFormatter {
  @Override
  public void print(Object result, TextOutput output) {
    ValidationText text =
        new ValidationText(output, output::line, StepNames.WITHOUT_SPEC).withoutCodes();
    if (result instanceof LogReport log) {
      List<ValidatedRun> runs = log.runs().stream().map(ValidationFormatter::resultOf).toList();
      text.print(new LogResult(log.name(), runs, log.error()));
    } else if (result instanceof RunReport run) {
      text.print("run " + run.number(), resultOf(run), Optional.empty());
    } else if (result instanceof Validation found) {
      text.print("the run", readable(ReleasedResults.run(found, List.of())), Optional.empty());
    }
  }

  private static ValidatedRun resultOf(RunReport run) {
    return readable(ReleasedResults.run(run.validation(), run.warnings()))
        .at(run.number(), run.header(), run.order());
  }

  private static ValidatedRun readable(ValidatedRun run) {
    return run.with(run.assessment(), run.stop().map(ValidationFormatter::readable), run.search());
  }

  /** Leaves out the state if its spec has been closed, because {@code toString} must not throw. */
  private static Validation.Stop readable(Validation.Stop stop) {
    try {
      stop.nearest().ifPresent(SpecState::values);
      return stop;
    } catch (IllegalStateException closed) {
      return new Validation.Stop(
          stop.event(),
          stop.number(),
          stop.reason(),
          Optional.empty(),
          Optional.empty(),
          stop.allowed(),
          stop.moreAllowed(),
          stop.prefix());
    }
  }
}
