package dev.lockstep.logcheck.internal;

import dev.lockstep.corpus.LogReport;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.trace.TraceException;
import java.util.List;
import java.util.Optional;

/**
 * The result of one log, or of several merged logs.
 *
 * @param runs the runs that could be validated
 * @param error the first of its {@link #errors}
 */
public record LogResult(String name, List<RunResult> runs, Optional<TraceException> error) {

  /** Copies the runs. */
  public LogResult {
    runs = List.copyOf(runs);
  }

  /** Returns the errors of single runs, and then the error that has ended the reading. */
  public List<TraceException> errors() {
    return toReport().errors();
  }

  /** Returns the worst verdict of the runs, or an empty result if the log has an error. */
  public Optional<Verdict> verdict() {
    return toReport().verdict();
  }

  LogReport toReport() {
    return new LogReport(name, runs.stream().map(RunResult::toReport).toList(), error);
  }
}
