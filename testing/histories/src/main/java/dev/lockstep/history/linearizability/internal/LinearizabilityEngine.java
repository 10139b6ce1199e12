package dev.lockstep.history.linearizability.internal;

import dev.lockstep.history.Operation;
import dev.lockstep.history.Outcome;
import dev.lockstep.history.Value;
import dev.lockstep.history.internal.input.History;
import dev.lockstep.history.internal.input.HistoryException;
import dev.lockstep.history.internal.input.Place;
import dev.lockstep.history.internal.verdict.GuessCheck;
import dev.lockstep.history.internal.verdict.PairedValues;
import dev.lockstep.history.model.Model;
import dev.lockstep.history.model.ObjectModel;
import dev.lockstep.tlc.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/**
 * Decides whether a history is linearizable (Herlihy and Wing 1990). Linearizability is a local
 * property: a history is linearizable if and only if the subhistory of each object is. The history
 * is therefore partitioned by object, and each partition is searched separately.
 *
 * <p>The searches run on all threads, in rounds with a growing step limit. A partition that is hard
 * to decide thus cannot hide another that is clearly not linearizable. The first violation ends all
 * searches, and which violation is reported does not depend on the number of threads.
 */
public final class LinearizabilityEngine {

  private static final long FIRST_ROUND_STEPS = 4_000;
  private static final long MAX_ROUND_STEPS = 4_000_000;

  private final ModelSemantics model;
  private final Budget budget;
  private final int threads;

  /** Creates an engine for a built-in model, with the initial value of each register. */
  public LinearizabilityEngine(Model model, Value initial, Budget budget, int threads) {
    this(ModelSemantics.builtIn(model, initial), budget, threads);
  }

  /** Creates an engine for a user-defined model. */
  public LinearizabilityEngine(ObjectModel<?> model, Budget budget, int threads) {
    this(ModelSemantics.custom(model), budget, threads);
  }

  private LinearizabilityEngine(ModelSemantics model, Budget budget, int threads) {
    this.model = model;
    this.budget = budget;
    this.threads = threads;
  }

  /** Checks a log, and also reports the violated rule if one explains the failure. */
  public Linearizability check(History log) throws HistoryException, InterruptedException {
    long deadline = System.nanoTime() + budget.time().toNanos();
    GuessCheck.Checker<Verdict, InterruptedException> check =
        other -> search(other, deadline, /* isAlternative= */ true).verdict();
    if (model.isBuiltIn()) {
      PairedValues.rejectIfMisread(log, check);
    }
    Linearizability found = search(log, deadline, /* isAlternative= */ false);
    Optional<String> guess = GuessCheck.findDecisiveGuess(found.verdict(), log, check);
    if (guess.isEmpty()) {
      return found;
    }
    return new Linearizability(
        Verdict.INCONCLUSIVE,
        found.operations(),
        found.objects(),
        Optional.empty(),
        guess,
        List.of(),
        found.configurations(),
        Optional.empty());
  }

  /** Returns only the verdict on a history, which saves the search for a counterexample. */
  public Verdict decide(History history) throws HistoryException, InterruptedException {
    long deadline = System.nanoTime() + budget.time().toNanos();
    return search(history, deadline, /* isAlternative= */ true).verdict();
  }

  /**
   * Searches for a linearization.
   *
   * @param isAlternative whether the history is another reading of the log. Its counterexample is
   *     not needed, and minimising it could take far longer than the verdict
   */
  private Linearizability search(History history, long deadline, boolean isAlternative)
      throws HistoryException, InterruptedException {
    List<HistoryPartition<?>> partitions = partitions(history, isAlternative);
    int operations = partitions.stream().mapToInt(HistoryPartition::length).sum();
    long steps = FIRST_ROUND_STEPS;
    List<HistoryPartition<?>> open = partitions;
    Optional<String> exhausted = Optional.empty();
    while (!open.isEmpty() && exhausted.isEmpty()) {
      Round round =
          new Round(
              open,
              steps,
              deadline,
              operations + budget.configurations(),
              storedConfigurations(partitions));
      round.run(threads);
      Optional<HistoryPartition<?>> failed =
          open.stream()
              .filter(tried -> tried.status() == LinearizationSearch.Status.NOT_LINEARIZABLE)
              .findFirst();
      if (failed.isPresent()) {
        Optional<FailureExplainer.ExplainedFailure> found =
            isAlternative ? Optional.empty() : Optional.of(failed.get().explainFailure(deadline));
        return new Linearizability(
            Verdict.VIOLATED,
            operations,
            partitions.size(),
            found.map(FailureExplainer.ExplainedFailure::failure),
            Optional.empty(),
            List.of(),
            storedConfigurations(partitions),
            found.flatMap(FailureExplainer.ExplainedFailure::reason));
      }
      Set<Value> decided =
          open.stream()
              .filter(tried -> tried.status() != LinearizationSearch.Status.UNFINISHED)
              .map(HistoryPartition::key)
              .collect(Collectors.toSet());
      open = open.stream().filter(tried -> !decided.contains(tried.key())).toList();
      exhausted =
          open.isEmpty() ? Optional.empty() : exhaustedBudget(partitions, operations, deadline);
      steps = Math.min(MAX_ROUND_STEPS, steps * 4);
    }
    return new Linearizability(
        open.isEmpty() ? Verdict.HOLDS : Verdict.INCONCLUSIVE,
        operations,
        partitions.size(),
        Optional.empty(),
        exhausted,
        open.stream().map(HistoryPartition::key).toList(),
        storedConfigurations(partitions),
        Optional.empty());
  }

  private Optional<String> exhaustedBudget(
      List<HistoryPartition<?>> partitions, int operations, long deadline) {
    if (System.nanoTime() - deadline >= 0) {
      return Optional.of("the budget of " + budget.time().toSeconds() + " seconds ran out");
    }
    if (storedConfigurations(partitions) >= operations + budget.configurations()) {
      return Optional.of("the budget of " + budget.configurations() + " configurations ran out");
    }
    return Optional.empty();
  }

  private static long storedConfigurations(List<HistoryPartition<?>> partitions) {
    return partitions.stream().mapToLong(HistoryPartition::size).sum();
  }

  private List<HistoryPartition<?>> partitions(History history, boolean isAlternative)
      throws HistoryException {
    Map<Value, List<Operation>> byKey = new LinkedHashMap<>();
    for (Operation operation : history.operations()) {
      validate(history, operation);
      List<Operation> ofKey =
          byKey.computeIfAbsent(model.key().apply(operation), key -> new ArrayList<>());
      if (operation.outcome() != Outcome.FAILED) {
        ofKey.add(operation);
      }
    }
    List<HistoryPartition<?>> partitions = new ArrayList<>();
    ModelSemantics.PartitionFactory factory = model.partitions().apply(history);
    byKey.forEach(
        (key, operations) -> {
          HistoryPartition<?> partition = factory.create(key, operations);
          partitions.addAll(
              isAlternative
                  ? partition.forOverlappingProcesses(() -> factory.create(key, operations))
                  : List.of(partition));
        });
    partitions.sort(Comparator.comparingInt(HistoryPartition::length));
    return partitions;
  }

  private void validate(History history, Operation operation) throws HistoryException {
    Optional<String> problem = model.invocationProblem().apply(operation);
    if (problem.isPresent()) {
      throw Place.ofInvocation(operation).problem(history.name(), problem.get(), model.hint());
    }
    problem = operation.isOk() ? model.responseProblem().apply(operation) : Optional.empty();
    if (problem.isPresent()) {
      throw Place.ofAnswer(operation).problem(history.name(), problem.get(), model.hint());
    }
  }

  /**
   * Runs the search of each partition for a limited number of steps. Partitions that come after a
   * non-linearizable one in the list are skipped.
   */
  private static final class Round {

    private final List<HistoryPartition<?>> partitions;
    private final long steps;
    private final long deadline;
    private final long maxConfigurations;
    private final AtomicLong kept;
    private final AtomicInteger next = new AtomicInteger();
    private final AtomicInteger firstFailedIndex = new AtomicInteger(Integer.MAX_VALUE);

    Round(
        List<HistoryPartition<?>> partitions,
        long steps,
        long deadline,
        long maxConfigurations,
        long kept) {
      this.partitions = partitions;
      this.steps = steps;
      this.deadline = deadline;
      this.maxConfigurations = maxConfigurations;
      this.kept = new AtomicLong(kept);
    }

    void run(int threads) throws InterruptedException {
      int helpers = Math.min(threads, partitions.size()) - 1;
      List<Thread> started = new ArrayList<>();
      List<Throwable> thrown = new ArrayList<>();
      for (int i = 0; i < helpers; i++) {
        Thread thread = new Thread(this::work, "history-" + i);
        thread.setUncaughtExceptionHandler(
            (failedThread, problem) -> {
              synchronized (thrown) {
                thrown.add(problem);
              }
            });
        started.add(thread);
        thread.start();
      }
      try {
        work();
      } finally {
        // Join even if the model threw, because the caller may close the model next.
        for (Thread thread : started) {
          thread.join();
        }
      }
      synchronized (thrown) {
        if (!thrown.isEmpty()) {
          if (thrown.getFirst() instanceof Error error) {
            throw error;
          }
          throw thrown.getFirst() instanceof RuntimeException ofModel
              ? ofModel
              : new IllegalStateException(thrown.getFirst());
        }
      }
    }

    private void work() {
      for (int i = next.getAndIncrement(); i < partitions.size(); i = next.getAndIncrement()) {
        HistoryPartition<?> partition = partitions.get(i);
        for (long left = steps; left > 0 && i < firstFailedIndex.get(); left -= partition.slice()) {
          if (kept.get() >= maxConfigurations || System.nanoTime() - deadline >= 0) {
            return;
          }
          int before = partition.size();
          partition.run(Math.min(left, partition.slice()));
          kept.addAndGet(partition.size() - before);
          if (partition.status() != LinearizationSearch.Status.UNFINISHED) {
            break;
          }
        }
        if (partition.status() == LinearizationSearch.Status.NOT_LINEARIZABLE) {
          int index = i;
          firstFailedIndex.updateAndGet(first -> Math.min(first, index));
        }
      }
    }
  }
}
