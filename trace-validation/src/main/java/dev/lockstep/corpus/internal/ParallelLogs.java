package dev.lockstep.corpus.internal;

import dev.lockstep.tlc.SpecException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Validates many logs in parallel, and delivers their reports in the order of the logs. */
public final class ParallelLogs {

  /**
   * The maximum number of logs per thread that are submitted before their reports are delivered.
   */
  private static final int MAX_PENDING_PER_THREAD = 64;

  /** Validates one log. */
  @FunctionalInterface
  public interface Task<L, R> {
    /** Returns the report of {@code log}. */
    R validate(L log) throws SpecException, IOException;
  }

  /** A consumer of the reports. */
  @FunctionalInterface
  public interface Sink<R> {
    /** Accepts the next report. */
    void accept(R report) throws IOException;
  }

  private ParallelLogs() {}

  /**
   * Validates {@code logs}.
   *
   * @param threads the number of logs to validate concurrently
   * @param sink receives each report, on the caller's thread
   * @throws SpecException if TLC cannot evaluate the spec for a log; later logs are not reported
   */
  public static <L, R> void validate(List<L> logs, int threads, Task<L, R> task, Sink<R> sink)
      throws SpecException, IOException, InterruptedException {
    if (threads == 1 || logs.size() == 1) {
      for (L log : logs) {
        sink.accept(task.validate(log));
      }
      return;
    }
    ExecutorService executor = Executors.newFixedThreadPool(Math.min(threads, logs.size()));
    try {
      Deque<Future<R>> running = new ArrayDeque<>();
      for (L log : logs) {
        running.add(executor.submit(() -> task.validate(log)));
        if (running.size() > threads * MAX_PENDING_PER_THREAD) {
          sink.accept(take(running));
        }
      }
      while (!running.isEmpty()) {
        sink.accept(take(running));
      }
    } finally {
      executor.shutdownNow();
    }
  }

  private static <R> R take(Deque<Future<R>> running)
      throws SpecException, IOException, InterruptedException {
    try {
      return running.removeFirst().get();
    } catch (ExecutionException e) {
      switch (e.getCause()) {
        case SpecException spec -> throw spec;
        case IOException io -> throw io;
        case RuntimeException unexpected -> throw unexpected;
        case Error error -> throw error;
        case null, default -> throw new IllegalStateException(e);
      }
    }
  }
}
