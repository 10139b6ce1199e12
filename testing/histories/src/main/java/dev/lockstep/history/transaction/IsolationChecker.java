package dev.lockstep.history.transaction;

import dev.lockstep.history.History;
import dev.lockstep.history.HistoryException;
import dev.lockstep.history.internal.log.HistoryLog;
import dev.lockstep.history.linearizability.Budget;
import dev.lockstep.history.transaction.internal.IsolationEngine;
import java.util.List;

/**
 * Checks whether a history of transactions satisfies an isolation level.
 *
 * <p>Following Adya (1999), the level holds if there is a version order for each item, and an
 * outcome for each pending transaction, under which the history has no anomaly that the level
 * forbids. Otherwise the level is violated. Anomalies are detected and named as in Elle (Kingsbury
 * and Alvaro 2020). If the reads do not determine the version order, the checker searches for one.
 *
 * <p>Instances are immutable and thread-safe.
 */
public final class IsolationChecker {

  /** The data type of the items that transactions access. */
  public enum Items {
    /** Append-only lists (the model {@code list-append}). */
    LISTS,
    /** Read-write registers (the model {@code rw-register}). */
    REGISTERS
  }

  private final IsolationEngine engine;

  /** Creates a checker for the given level, with the default budget. */
  public IsolationChecker(Items items, Consistency consistency) {
    this(items, consistency, Budget.DEFAULT);
  }

  /**
   * Creates a checker for the {@link IsolationLevel} of the same name. It reports {@link
   * AnomalyKind#NO_SNAPSHOTS} as G-nonadjacent, and {@link AnomalyKind#NO_SERIAL_ORDER} as G2.
   */
  public IsolationChecker(Items items, Consistency consistency, Budget budget) {
    this(new IsolationEngine(items, consistency, budget));
  }

  /** Creates a checker for the given level, with the default budget. */
  public IsolationChecker(Items items, IsolationLevel level) {
    this(items, level, Budget.DEFAULT);
  }

  /**
   * Creates a checker for the given level.
   *
   * @param budget the budget for each history. Here a configuration is a pair of writes whose order
   *     is derived or tried
   */
  public IsolationChecker(Items items, IsolationLevel level, Budget budget) {
    this(new IsolationEngine(items, level, budget));
  }

  private IsolationChecker(IsolationEngine engine) {
    this.engine = engine;
  }

  /**
   * Checks all levels, with the default budget. {@link Levels#strongest} returns the strongest that
   * hold.
   *
   * @throws HistoryException in the same cases as {@link #check}
   */
  public static Levels levels(Items items, History history) throws HistoryException {
    return levels(items, history, Budget.DEFAULT);
  }

  /**
   * Checks all levels. A level is inconclusive if it is still undecided when the budget runs out or
   * the thread is interrupted.
   *
   * @param budget the time limit for all levels together, and the configuration limit for each
   * @throws HistoryException in the same cases as {@link #check}
   */
  public static Levels levels(Items items, History history, Budget budget) throws HistoryException {
    return IsolationEngine.levels(items, HistoryLog.fromReleased(history), budget).found();
  }

  /**
   * Returns a checker that does not count this kind of anomaly as a violation.
   *
   * <p>If the kind is {@linkplain AnomalyKind#isCycle a cycle}, all milder cycles are allowed too.
   * From most to least severe, the cycles are G0, G1c, G-single, G-nonadjacent and G2.
   *
   * <p>For any other kind, the reads that exhibit it are removed, and the rest of the history must
   * satisfy the level. The removed reads must still satisfy the weaker levels that permit the
   * anomaly.
   */
  public IsolationChecker allowing(AnomalyKind kind) {
    return allowing(kind, Anomaly.Order.NONE);
  }

  /**
   * Returns a checker that allows a kind of cycle, and all milder kinds, only if the cycle needs
   * the given order or real-time order. For example, a stale read is a G-single that needs
   * real-time order.
   *
   * @throws IllegalArgumentException if {@code order} is not {@code NONE} and the kind is not a
   *     cycle
   */
  public IsolationChecker allowing(AnomalyKind kind, Anomaly.Order order) {
    return new IsolationChecker(engine.allowing(kind, order));
  }

  /**
   * Returns whether an anomaly is a violation: the level forbids it, and it has not been allowed.
   */
  public boolean forbids(Anomaly anomaly) {
    return engine.forbids(anomaly);
  }

  /**
   * Checks a history. The verdict is inconclusive if the budget runs out or the thread is
   * interrupted first. The thread's interrupt status is preserved.
   *
   * @throws HistoryException if an operation is not a valid transaction, or if a value is written
   *     twice to the same item
   */
  public Isolation check(History history) throws HistoryException {
    return engine.check(HistoryLog.fromReleased(history)).found();
  }

  /**
   * Returns warnings about guarantees of the level that this history cannot test. Read uncommitted
   * forbids interleaved writes, but registers reveal the order of two writes only if the second
   * transaction read the first one's value.
   *
   * @throws HistoryException in the same cases as {@link #check}
   */
  public List<String> warnings(History history) throws HistoryException {
    return engine.warnings(history);
  }
}
