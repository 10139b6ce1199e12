package dev.lockstep.history.workload;

import dev.lockstep.history.History;
import dev.lockstep.history.HistoryException;
import dev.lockstep.history.Operation;
import dev.lockstep.history.Value;
import dev.lockstep.history.internal.verdict.GuessCheck;
import dev.lockstep.history.internal.verdict.PairedValues;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Checks a history against the rule of one of Jepsen's workloads, separately for each key. The
 * operations and rules are described in docs/reference/history-workloads.md. Instances are
 * immutable and thread-safe.
 */
public final class WorkloadChecker {

  private final Function<History, WorkloadRule> ruleFor;
  private final List<String> functions;

  private WorkloadChecker(WorkloadRule rule, String... functions) {
    this(history -> rule, functions);
  }

  private WorkloadChecker(Function<History, WorkloadRule> ruleFor, String... functions) {
    this.ruleFor = ruleFor;
    this.functions = List.of(functions);
  }

  /**
   * Returns a checker for transfers between bank accounts, where every read must show the same
   * total.
   *
   * @param total the expected sum of all balances; if empty, the sum in the first read is used
   * @param accounts the names of the accounts; if empty, any account may appear
   * @param negativeBalances whether a balance may be negative
   */
  public static WorkloadChecker bank(
      Optional<BigDecimal> total, Set<String> accounts, boolean negativeBalances) {
    return new WorkloadChecker(
        new BankRule(total, Set.copyOf(accounts), negativeBalances), "transfer", "read");
  }

  /** Returns a checker for a set whose final read must contain all acknowledged adds. */
  public static WorkloadChecker eventualSet() {
    return new WorkloadChecker(new EventualSetRule(), "add", "read");
  }

  /**
   * Returns a checker for a set that is read repeatedly and must not lose an element.
   *
   * @param staleReads whether an element may be missing temporarily
   */
  public static WorkloadChecker setFull(boolean staleReads) {
    return new WorkloadChecker(new SetFullRule(staleReads), "add", "read");
  }

  /**
   * Returns a checker for a counter that starts at 0, and whose reads must include all adds that
   * were acknowledged before them. An add may be negative.
   */
  public static WorkloadChecker counter() {
    return new WorkloadChecker(new CounterRule(), "add", "read");
  }

  /**
   * Returns a checker for an eventually consistent counter that starts at 0, and whose final reads
   * must include all acknowledged adds. An add may be negative.
   */
  public static WorkloadChecker pnCounter() {
    return new WorkloadChecker(EventualCounterRule::new, "add", "read");
  }

  /** Returns a checker for a queue that must deliver every value at least once, in any order. */
  public static WorkloadChecker totalQueue() {
    return totalQueue(true);
  }

  /**
   * Returns a checker for a queue that must deliver every value, in any order.
   *
   * @param duplicates whether a value may be delivered more often than it was enqueued
   */
  public static WorkloadChecker totalQueue(boolean duplicates) {
    return new WorkloadChecker(new TotalQueueRule(duplicates), "enqueue", "dequeue", "drain");
  }

  /** Returns a checker for a generator of identifiers, which must all be different. */
  public static WorkloadChecker uniqueIds() {
    return new WorkloadChecker(new UniqueIdsRule(), "generate");
  }

  /**
   * Returns a checker for reads of groups of keys, which must all observe the writes in one order.
   */
  public static WorkloadChecker longFork() {
    return new WorkloadChecker(LongForkRule::of, "read", "write");
  }

  /**
   * Checks a history.
   *
   * @throws HistoryException if an operation is malformed or does not belong to the workload
   */
  public WorkloadResult check(History history) throws HistoryException {
    PairedValues.rejectIfMisread(history, other -> checkAsRead(other).verdict());
    WorkloadResult found = checkAsRead(history);
    return GuessCheck.findDecisiveGuess(
            found.verdict(), history, other -> checkAsRead(other).verdict())
        .map(
            guess ->
                new WorkloadResult(
                    found.operations(),
                    found.objects(),
                    new TreeMap<>(),
                    List.of(),
                    List.of(guess),
                    List.of()))
        .orElse(found);
  }

  private WorkloadResult checkAsRead(History history) throws HistoryException {
    WorkloadFindings findings = new WorkloadFindings(history);
    Map<Value, List<Operation>> byKey = new LinkedHashMap<>();
    for (Operation operation : history.operations()) {
      if (!functions.contains(operation.function())) {
        throw findings.badInvocation(
            operation,
            "this workload has no operation '%s'; it has %s"
                .formatted(operation.function(), String.join(", ", functions)));
      }
      byKey.computeIfAbsent(operation.key(), key -> new ArrayList<>()).add(operation);
    }
    WorkloadRule rule = ruleFor.apply(history);
    if (byKey.isEmpty()) {
      // Run the rule anyway: a log with only nemesis events does not satisfy a rule that needs a
      // read.
      rule.check(List.of(), findings);
    }
    for (Map.Entry<Value, List<Operation>> object : byKey.entrySet()) {
      findings.beginKey(object.getKey());
      rule.check(object.getValue(), findings);
    }
    return findings.result();
  }
}
