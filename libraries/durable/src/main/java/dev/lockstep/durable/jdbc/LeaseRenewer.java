package dev.lockstep.durable.jdbc;

import dev.lockstep.core.NodeId;
import dev.lockstep.durable.jdbc.internal.CountingSignal;
import dev.lockstep.durable.jdbc.internal.connection.SqlDialect;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Consumer;

/**
 * Renews the leases of a worker's running executions. It runs in its own thread and never waits for
 * a database lock, so that a lock on one execution cannot make the other leases expire. The same
 * thread aborts unresponsive connections.
 */
final class LeaseRenewer {

  private final JdbcStore store;
  private final DurableBuilder settings;
  private final NodeId name;
  private final CountingSignal closing;
  private final ConcurrentMap<String, ProgramReplay> running;
  private final Consumer<ProgramReplay> onLost;

  /**
   * Creates a renewer.
   *
   * @param closing the signal that stops it
   * @param onLost called for each run whose execution the worker no longer holds. It must not wait
   *     for the database either
   */
  LeaseRenewer(
      JdbcStore store,
      DurableBuilder settings,
      NodeId name,
      CountingSignal closing,
      ConcurrentMap<String, ProgramReplay> running,
      Consumer<ProgramReplay> onLost) {
    this.store = store;
    this.settings = settings;
    this.name = name;
    this.closing = closing;
    this.running = running;
    this.onLost = onLost;
  }

  void renewUntilClosed() {
    long interval = settings.lease.dividedBy(3).toNanos();
    long next = System.nanoTime() + interval;
    Set<ProgramReplay> locked = Set.of();
    while (closing.count() == 0) {
      // Retry the locked executions soon.
      long left = next - System.nanoTime();
      closing.sleepUnlessSent(
          Duration.ofNanos(locked.isEmpty() ? left : Math.min(left, interval / 20)));
      Set<ProgramReplay> runs = new HashSet<>(running.values());
      boolean isDue = next - System.nanoTime() <= 0;
      if (isDue) {
        next = System.nanoTime() + interval;
      } else {
        runs.retainAll(locked);
      }
      locked = Set.of();
      try {
        store.abortStuck();
        if (!runs.isEmpty() && closing.count() == 0) {
          locked = renew(runs);
        }
        if (isDue && closing.count() == 0) {
          // Together with the interval until the next check, this adds up to one lease.
          store.freeLocks(
              Math.max(SqlDialect.IDLE_TIMEOUT_MILLIS, settings.lease.toMillis() * 2 / 3));
        }
      } catch (DurableException e) {
        settings.report(e);
      } catch (RuntimeException | Error e) {
        // This thread must survive, or the process would lose all its executions.
        settings.report(new DatabaseException("leases were not prolonged: " + e, e));
      }
    }
  }

  /** Renews the leases of some runs, and returns the runs whose executions were locked. */
  private Set<ProgramReplay> renew(Collection<ProgramReplay> runs) {
    List<String> ids = runs.stream().map(ProgramReplay::id).toList();
    long lease = settings.lease.toMillis();
    Set<String> renewed = Set.copyOf(store.renewLeases(name.name(), ids, lease));
    Set<ProgramReplay> locked = new HashSet<>();
    for (ProgramReplay run : runs) {
      if (renewed.contains(run.id())) {
        continue;
      }
      // This read comes after the run began, so if it shows that the run has lost the execution,
      // that is final.
      if (!run.row().isHeld(store.findState(run.id()))) {
        onLost.accept(run);
      } else {
        locked.add(run);
      }
    }
    return locked;
  }
}
