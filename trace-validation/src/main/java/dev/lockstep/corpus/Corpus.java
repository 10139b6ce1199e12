package dev.lockstep.corpus;

import dev.lockstep.corpus.internal.ParallelLogs;
import dev.lockstep.tlc.SpecException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Validates many logs in parallel, and delivers their reports in the order of the logs.
 *
 * @hidden only kept for compatibility
 */
public final class Corpus {

  /**
   * Validates one log.
   *
   * @hidden only kept for compatibility
   */
  @FunctionalInterface
  public interface Task {
    /** Returns the report of {@code log}. */
    LogReport validate(Path log) throws SpecException, IOException;
  }

  /**
   * A consumer of the reports.
   *
   * @hidden only kept for compatibility
   */
  @FunctionalInterface
  public interface Sink {
    /** Accepts the next report. */
    void accept(LogReport report) throws IOException;
  }

  private Corpus() {}

  /**
   * Validates {@code logs}.
   *
   * @param threads the number of logs to validate concurrently
   * @param sink receives each report, on the caller's thread
   * @throws SpecException if TLC cannot evaluate the spec for a log; later logs are not reported
   */
  public static void validate(List<Path> logs, int threads, Task task, Sink sink)
      throws SpecException, IOException, InterruptedException {
    ParallelLogs.validate(logs, threads, task::validate, sink::accept);
  }
}
