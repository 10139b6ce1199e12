package dev.lockstep.durable.jdbc;

import dev.lockstep.durable.PromiseState;
import dev.lockstep.durable.execution.Message;
import dev.lockstep.durable.jdbc.ProgramReplayJournal.Result;
import dev.lockstep.durable.jdbc.ProgramReplayJournal.WorkerRequest;
import dev.lockstep.durable.jdbc.internal.connection.BorrowedConnection;
import dev.lockstep.durable.jdbc.internal.connection.SqlDialect;
import dev.lockstep.durable.jdbc.internal.connection.StepConnection;
import dev.lockstep.durable.jdbc.internal.connection.TransactionKind;
import dev.lockstep.durable.jdbc.internal.table.StepName;
import dev.lockstep.durable.jdbc.internal.table.StoredExecution;
import java.lang.reflect.Type;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs the actions of new steps for a {@link ProgramReplay}, and records their results. A step is
 * new if the journal does not contain it yet.
 */
final class ProgramReplayActions {

  /**
   * The total time for which a run may wait between the attempts of one step. For a longer wait,
   * the worker releases the execution, which costs a replay.
   */
  private static final Duration MAX_WAIT_IN_RUN = Duration.ofMillis(50);

  private final Worker worker;
  private final StoredExecution row;
  private final ValueCodec json;
  private final ProgramReplay replay;
  private final ProgramReplayThread thread;
  private final ProgramReplayJournal journal;

  ProgramReplayActions(Worker worker, ProgramReplay replay, ProgramReplayJournal journal) {
    this.worker = worker;
    this.row = replay.row();
    this.json = worker.settings().values;
    this.replay = replay;
    this.thread = replay.thread();
    this.journal = journal;
  }

  void run(int i, StepName step, Retry retry, Type type, Callable<?> action) {
    long start = startOfFirstAttempt(i, step);
    Result result = runAttempts(i, step, retry, type, action, start);
    reportStepEnded(step.name(), result.state(), start);
    var _ = journal.recordStep(i, step, result, /* isLast= */ false);
  }

  /** Returns the latest attempt of step {@code i} that failed in an earlier run, or null. */
  private @Nullable FailedAttempt failedEarlier(int i, StepName step) {
    FailedAttempt failed = FailedAttempt.read(row.execution().state(), row.care().problem());
    // The step is not in the journal yet, so a new deployment may have put another in its place.
    return failed != null && failed.step() == i && failed.name().equals(step.name())
        ? failed
        : null;
  }

  /** Returns the {@link System#nanoTime} at which the first attempt of step {@code i} began. */
  private long startOfFirstAttempt(int i, StepName step) {
    FailedAttempt failed = failedEarlier(i, step);
    long millisAgo = failed == null ? 0 : row.changedAt() - failed.firstAt();
    return System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(millisAgo);
  }

  private void reportStepEnded(String step, PromiseState state, long start) {
    Duration took = Duration.ofNanos(System.nanoTime() - start);
    worker.settings().measure(metrics -> metrics.stepEnded(row.program(), step, state, took));
  }

  /** Runs the attempts of a step until one succeeds or none is left. */
  private Result runAttempts(
      int i, StepName name, Retry retry, Type type, Callable<?> action, long start) {
    String where = where(i, name);
    int attempt = resumeAttempts(i, name);
    Throwable failure = null;
    Duration waitLeft = MAX_WAIT_IN_RUN;
    while (true) {
      if (failure != null) {
        Duration delay = retry.delayAfter(attempt);
        boolean releases = delay.compareTo(waitLeft) > 0;
        journal.recordAttempt(
            new StoreClient.AttemptReport(i, name.name(), attempt, start, delay, failure),
            releases);
        waitLeft = waitLeft.minus(delay);
        pause(delay);
      }
      attempt++;
      failure = null;
      Object value = null;
      TimedAttempt timed = null;
      thread.enterStep();
      try {
        if (retry.hasTimeout()) {
          timed =
              journal.callOrAbort(new TimedAttempt(worker, thread, where, retry.timeout())::begin);
        }
        value = action.call();
      } catch (ExecutionLostError lost) {
        throw lost;
      } catch (Throwable problem) {
        // An Error also counts as the outcome of the step, because it would recur in the next
        // process.
        failure = problem;
      } finally {
        if (timed != null) {
          timed.end();
        }
        thread.leaveStep();
      }
      if (timed != null && timed.hasTimedOut()) {
        failure = timed.failure(failure);
      }
      if (failure == null && !thread.isLost()) {
        // A completed action is recorded even while this process is closing.
        return resultOf(where, value, type);
      }
      // An exception in a closing process is not the outcome of the step.
      replay.checkMayContinue();
      if (attempt >= retry.attempts() || failure instanceof ValueException) {
        return Result.failed(Objects.requireNonNull(failure));
      }
    }
  }

  /**
   * Returns the number of attempts of step {@code i} that failed in earlier runs, after waiting for
   * the rest of a short delay that such a run did not complete.
   */
  private int resumeAttempts(int i, StepName step) {
    FailedAttempt failed = failedEarlier(i, step);
    if (failed == null) {
      return 0;
    }
    if (failed.nextAt() > row.changedAt()) {
      pause(Duration.ofMillis(failed.nextAt() - row.changedAt()));
    }
    return failed.attempt();
  }

  private void pause(Duration delay) {
    thread.pause(delay);
    replay.checkMayContinue();
  }

  /**
   * Returns the result to record for an action that has returned. If the value cannot be written,
   * the step fails, because a retry would not help.
   */
  private Result resultOf(String where, @Nullable Object value, Type type) {
    try {
      return new Result(PromiseState.RESOLVED, json.write(where, value, type));
    } catch (ValueException refused) {
      return Result.failed(refused);
    } catch (RuntimeException | Error e) {
      throw journal.abortedRunError(e);
    }
  }

  /** Wraps the exception that an action threw in the transaction that was to record its step. */
  static final class ThrewInTransaction extends RuntimeException {

    private static final long serialVersionUID = 1L;

    ThrewInTransaction(Throwable cause) {
      super(cause);
    }
  }

  void transact(int i, StepName step, Type type, InTransaction<?> action) {
    int before = journal.eventCount();
    long start = System.nanoTime();
    try {
      journal.send(new TransactRequest(i, step, type, action, before), before, null, null);
    } catch (ThrewInTransaction | ValueException failure) {
      Throwable cause = failure instanceof ValueException ? failure : failure.getCause();
      journal.send(journal.execute(i, step, Result.failed(Objects.requireNonNull(cause))), null);
    }
    reportStepEnded(step.name(), journal.promise(i).state(), start);
  }

  /** A request that runs an action in the transaction that records its step. */
  private final class TransactRequest implements StoreClient.Request {

    private final int i;
    private final StepName name;
    private final Type type;
    private final InTransaction<?> action;
    private final int before;

    /** Whether the latest attempt of the transaction ran the action. */
    private boolean hasRunAction;

    TransactRequest(int i, StepName name, Type type, InTransaction<?> action, int before) {
      this.i = i;
      this.name = name;
      this.type = type;
      this.action = action;
      this.before = before;
    }

    @Override
    public TransactionKind kind() {
      return TransactionKind.STEP;
    }

    /** Runs the action, unless an earlier attempt was committed without an acknowledgement. */
    @Override
    public Message messageIn(ExecutionTransaction transaction) throws SQLException {
      journal.discardEventsFrom(before);
      String value = "null";
      hasRunAction = transaction.isHeldBy(row) && transaction.get().execution().steps().size() < i;
      if (hasRunAction) {
        StepConnection given = new StepConnection(transaction.connection());
        Object result = runAndClassify(transaction.connection(), given);
        value = json.write(where(i, name), result, type);
        if (given.hasCommitted()) {
          transaction.reload();
          if (!transaction.isHeldBy(row)) {
            throw new SQLException("the execution was lost after H2 had committed", "40001");
          }
        }
      }
      WorkerRequest asked = journal.execute(i, name, new Result(PromiseState.RESOLVED, value));
      journal.addEvent(null, asked.action());
      return asked.message();
    }

    private @Nullable Object runAndClassify(BorrowedConnection connection, StepConnection given)
        throws SQLException {
      try {
        Object value = runAction(given);
        checkHeld();
        return value;
      } catch (Throwable e) {
        checkHeld();
        // Many libraries wrap the SQLException.
        SQLException sqlException = SqlDialect.causeOf(e);
        if (sqlException != null
            && (SqlDialect.isPassing(SqlDialect.passingCauseOr(sqlException))
                || SqlDialect.isConnectionLost(sqlException, connection.connection()))) {
          throw sqlException;
        }
        throw new ThrewInTransaction(
            e instanceof SQLException own ? SqlDialect.withAdvice(own) : e);
      }
    }

    private @Nullable Object runAction(StepConnection given) throws Exception {
      thread.setInTransaction(true);
      try {
        return given.run(action::run);
      } finally {
        thread.setInTransaction(false);
        var _ = Thread.interrupted();
        if (given.hasCommitted() && worker.isFirstEarlyCommit()) {
          DurableBuilder.log()
              .warn(
                  where(i, name)
                      + ": H2 has committed during the action, as it does for CREATE TABLE and"
                      + " similar statements. Changes up to that point are not rolled back, and may"
                      + " be repeated. Make them idempotent, or move the statement to a step with"
                      + " run");
        }
      }
    }

    private void checkHeld() {
      if (thread.isLost()) {
        throw new ExecutionLostError(row.id());
      }
    }

    /** Fails the step if its action caused the failure. Otherwise the transaction is retried. */
    @Override
    public void onFailure(SQLException failure) {
      if (hasRunAction && SqlDialect.isCausedByAction(failure)) {
        throw new ThrewInTransaction(SqlDialect.withAdvice(failure));
      }
    }
  }

  private String where(int i, StepName name) {
    return "execution \"%s\", step %d (%s)".formatted(row.id(), i, name);
  }
}
