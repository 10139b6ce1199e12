package dev.lockstep.durable.jdbc;

import dev.lockstep.durable.TaskState;
import dev.lockstep.durable.jdbc.internal.table.StoredExecution;
import java.util.Comparator;
import java.util.Queue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * The changes that this process has made in transactions of its callers. JDBC does not report the
 * end of such a transaction. So the poller looks for each change at growing intervals, and
 * announces it once it is visible. This class is thread-safe.
 */
final class JoinedChanges {

  private static final long MIN_DELAY_MILLIS = 10;

  /**
   * The age at which a change is left to the regular polls, because it was probably rolled back.
   */
  private static final long MAX_AGE_MILLIS = 60_000;

  private record Expected(
      String id, long startedAt, long revision, long time, boolean isNew, boolean hasEnded) {}

  private record Check(Expected change, long sinceMillis, long dueMillis) {}

  private final JdbcStore store;
  private final Queue<Check> checks =
      new PriorityBlockingQueue<>(16, Comparator.comparingLong(Check::dueMillis));

  JoinedChanges(JdbcStore store) {
    this.store = store;
  }

  void add(StoredExecution row, boolean isNew, boolean hasEnded) {
    Expected change =
        new Expected(
            row.id(), row.origin().startedAt(), row.revision(), row.changedAt(), isNew, hasEnded);
    checks.add(new Check(change, millis(), millis() + MIN_DELAY_MILLIS));
    store.workAlarm().ringWithin(MIN_DELAY_MILLIS);
  }

  /** Announces the changes that have been committed. Only the poller calls this method. */
  void announceCommitted() {
    long now = millis();
    for (Check first = checks.peek(); first != null; first = checks.peek()) {
      if (first.dueMillis() > now) {
        store.workAlarm().ringWithin(first.dueMillis() - now);
        return;
      }
      Check check = checks.remove();
      long age = now - check.sinceMillis();
      if (!tryAnnounce(check.change()) && age < MAX_AGE_MILLIS) {
        checks.add(
            new Check(
                check.change(), check.sinceMillis(), now + Math.max(MIN_DELAY_MILLIS, age / 2)));
      }
    }
  }

  private boolean tryAnnounce(Expected change) {
    StoredExecution row = store.findState(change.id());
    if (row == null
        || row.origin().startedAt() != change.startedAt()
        || row.revision() < change.revision()) {
      return false;
    }
    // After a rollback, another change may have taken the revision. So only the stored row is
    // announced.
    boolean hasEnded =
        change.hasEnded()
            && row.execution().state() == TaskState.FULFILLED
            && row.care().since() == change.time();
    store.announce(row, row.changedAt(), change.isNew(), hasEnded);
    return true;
  }

  private static long millis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }
}
