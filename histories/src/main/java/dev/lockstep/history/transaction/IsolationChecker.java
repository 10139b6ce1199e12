package dev.lockstep.history.transaction;

import dev.lockstep.history.History;
import dev.lockstep.history.HistoryException;
import dev.lockstep.history.HistoryVerdict;
import dev.lockstep.history.Operation;
import dev.lockstep.history.linearizability.Budget;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether transactions had a level of isolation, by what they read. The level holds if
 * there is an order of the versions of each item, and an outcome of each unanswered transaction,
 * without an anomaly that the level excludes (Adya 1999); it is violated if there is none.
 * Anomalies are found and named as in Elle (Kingsbury and Alvaro 2020); where reads leave the order
 * of versions open, it is searched. Immutable and thread-safe.
 */
public final class IsolationChecker {

  /** What the items of a database are. */
  public enum Items {
    /** Lists that are appended to. */
    LISTS,
    /** Registers that are written. */
    REGISTERS
  }

  /** The most steps for each kind of work that adds to the explanation, not to the verdict. */
  private static final long EXTRA_STEPS = 300_000_000;

  /** One of each set of rules under which the order of versions matters, but for the strongest. */
  private static final List<Consistency> SEARCHED =
      List.of(
          Consistency.SNAPSHOT_ISOLATION,
          Consistency.SERIALIZABLE,
          Consistency.STRONG_SESSION_SERIALIZABLE);

  private final Items items;
  private final Consistency consistency;
  private final Budget budget;

  /** Creates a checker for what a database promises, with the default budget. */
  public IsolationChecker(Items items, Consistency consistency) {
    this(items, consistency, Budget.DEFAULT);
  }

  /**
   * Creates a checker for what a database promises.
   *
   * @param budget for each history; a configuration is a pair of writes whose order is derived or
   *     tried
   */
  public IsolationChecker(Items items, Consistency consistency, Budget budget) {
    this.items = items;
    this.consistency = consistency;
    this.budget = budget;
  }

  /**
   * Checks a history. If the budget runs out or the thread is interrupted before the verdict is
   * known, it is inconclusive; the thread stays interrupted.
   *
   * @throws HistoryException if its operations are no transactions, or a value is written twice
   */
  public Isolation check(History history) throws HistoryException {
    Allowance allowance = new Allowance(budget);
    Findings findings = new Findings();
    boolean holds = false;
    Optional<String> exhausted = Optional.empty();
    try {
      TransactionReader reader = TransactionReader.read(history, items == Items.LISTS, allowance);
      Evidence evidence = Evidence.of(reader, Rules.of(consistency), findings, allowance);
      Optional<Anomaly> violation = Optional.empty();
      if (!findings.exclude(consistency)) {
        violation = decide(evidence, consistency, allowance);
        holds = violation.isEmpty();
      }
      exhausted = findMore(evidence, holds, findings, allowance);
      violation.filter(anomaly -> !findings.exclude(weakest(anomaly))).ifPresent(findings::add);
    } catch (Allowance.Exhausted e) {
      exhausted = Optional.ofNullable(e.getMessage());
    }
    List<Anomaly> anomalies =
        findings.anomalies().stream()
            .distinct()
            .sorted(
                Comparator.comparing(Anomaly::order)
                    .thenComparing(Anomaly::kind)
                    .thenComparingInt(anomaly -> anomaly.transactions().size()))
            .toList();
    return new Isolation(
        findings.exclude(consistency)
            ? HistoryVerdict.VIOLATED
            : holds ? HistoryVerdict.HOLDS : HistoryVerdict.INCONCLUSIVE,
        history.operations().size(),
        (int) history.operations().stream().filter(Operation::isOk).count(),
        anomalies,
        findings.counts(),
        Consistency.excludedBy(anomalies),
        holds ? Optional.empty() : exhausted);
  }

  private static Optional<Anomaly> decide(
      Evidence evidence, Consistency level, Allowance allowance) {
    Decision decision = new Decision(evidence, Rules.of(level), allowance);
    return decision.verdict() == HistoryVerdict.HOLDS
        ? Optional.empty()
        : Optional.of(decision.anomaly());
  }

  private static Consistency weakest(Anomaly anomaly) {
    return Consistency.excludedBy(List.of(anomaly)).getFirst();
  }

  /** Finds the cycles of every kind, and the weakest level that is violated. Returns why not. */
  private Optional<String> findMore(
      Evidence evidence, boolean holds, Findings findings, Allowance allowance) {
    Optional<String> exhausted = Optional.empty();
    for (Anomaly.Order order : Anomaly.Order.values()) {
      try {
        if (order.compareTo(Rules.of(consistency).order()) <= 0) {
          CycleSearch.run(evidence.graph(), findings, order, allowance.atMost(EXTRA_STEPS));
        }
      } catch (Allowance.Exhausted e) {
        exhausted = Optional.ofNullable(e.getMessage());
      }
    }
    for (Consistency level : SEARCHED) {
      try {
        if (!holds && isWeaker(level) && !findings.exclude(level)) {
          decide(evidence, level, allowance.atMost(EXTRA_STEPS)).ifPresent(findings::add);
        }
      } catch (Allowance.Exhausted e) {
        exhausted = Optional.ofNullable(e.getMessage());
      }
    }
    return exhausted;
  }

  private boolean isWeaker(Consistency level) {
    return level.compareTo(consistency) < 0 && !Rules.of(level).equals(Rules.of(consistency));
  }
}
