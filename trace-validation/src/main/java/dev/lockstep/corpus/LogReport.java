package dev.lockstep.corpus;

import dev.lockstep.common.internal.result.ResultFormatter;
import dev.lockstep.corpus.internal.RunErrors;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.trace.TraceException;
import java.util.List;
import java.util.Optional;

/**
 * The result of validating one log: the reports of the runs that could be read, and any errors.
 *
 * @param name the name of the log, as the user gave it
 * @param runs the reports of its runs
 * @param error the first of its {@link #errors}
 */
public record LogReport(String name, List<RunReport> runs, Optional<TraceException> error) {

  /** Copies the runs. */
  public LogReport {
    runs = List.copyOf(runs);
  }

  /**
   * Returns the errors of the log. The errors of individual runs come first, if the validator
   * {@linkplain LogValidator#reportingSpecErrors reports them}. They are followed by the error, if
   * any, that prevented reading the log to its end.
   */
  public List<TraceException> errors() {
    return RunErrors.all(error);
  }

  /** Returns the worst verdict of the runs, or an empty result if the log has an error. */
  public Optional<Verdict> verdict() {
    return error.isPresent()
        ? Optional.empty()
        : Optional.of(
            Verdict.worstOf(runs.stream().map(run -> run.validation().verdict()).toList()));
  }

  /** Returns this result as {@code lockstep validate} prints it. */
  @Override
  public String toString() {
    return ResultFormatter.text(this, verdict().orElse(Verdict.INCONCLUSIVE));
  }
}
