package dev.lockstep.corpus;

import dev.lockstep.tlc.Verdict;
import dev.lockstep.trace.TraceException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A log with its runs, as far as it could be read.
 *
 * @param name the log, as the user named it
 * @param runs its runs
 * @param error the first of its {@link #errors}
 */
public record LogReport(String name, List<RunReport> runs, Optional<TraceException> error) {

  /** Copies the runs. */
  public LogReport {
    runs = List.copyOf(runs);
  }

  /**
   * Returns why the log could not be read to its end, after the errors of single runs if the
   * validator {@linkplain LogValidator#reportingSpecErrors reports those}.
   */
  public List<TraceException> errors() {
    return error.stream()
        .flatMap(first -> Stream.concat(Stream.of(first), Stream.of(first.getSuppressed())))
        .filter(TraceException.class::isInstance)
        .map(TraceException.class::cast)
        .toList();
  }

  /** Returns the worst verdict of its runs; nothing if the log is bad input. */
  public Optional<Verdict> verdict() {
    return error.isPresent()
        ? Optional.empty()
        : Optional.of(
            Verdict.worstOf(runs.stream().map(run -> run.validation().verdict()).toList()));
  }
}
