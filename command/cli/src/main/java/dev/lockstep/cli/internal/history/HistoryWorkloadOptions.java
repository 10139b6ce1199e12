package dev.lockstep.cli.internal.history;

import static dev.lockstep.cli.internal.option.OptionChecks.rejectIf;

import dev.lockstep.cli.internal.error.InputException;
import dev.lockstep.history.workload.internal.WorkloadEngine;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Option;

/** The options of {@code history} that apply only to workloads, such as {@code bank}. */
final class HistoryWorkloadOptions {

  @Option(
      names = "--total",
      paramLabel = "N",
      description =
          "With --model bank, the sum of all balances (default: the sum in the first read).")
  Optional<BigDecimal> total = Optional.empty();

  @Option(
      names = "--accounts",
      paramLabel = "NAME",
      split = ",",
      description = "With --model bank, the accounts that exist (default: any).")
  List<String> accounts = List.of();

  @Option(
      names = "--negative-balances",
      description = "With --model bank, allow balances below zero.")
  boolean negativeBalances;

  @Option(
      names = "--no-stale-reads",
      description = "With --model set-full, report an element that is missing even temporarily.")
  boolean noStaleReads;

  @Option(
      names = "--no-duplicates",
      description =
          "With --model total-queue, report a value that is delivered more often than it was"
              + " enqueued.")
  boolean noDuplicates;

  /**
   * Returns the checker if {@code model} is a workload. Rejects options that belong to another
   * model.
   */
  Optional<WorkloadEngine> checker(String model) throws InputException {
    rejectIf(
        !model.equals("bank") && (total.isPresent() || !accounts.isEmpty() || negativeBalances),
        "--total, --accounts and --negative-balances are for --model bank");
    rejectIf(!model.equals("set-full") && noStaleReads, "--no-stale-reads is for --model set-full");
    rejectIf(
        !model.equals("total-queue") && noDuplicates, "--no-duplicates is for --model total-queue");
    return switch (model) {
      case "bank" ->
          Optional.of(WorkloadEngine.bank(total, Set.copyOf(accounts), negativeBalances));
      case "set-full" -> Optional.of(WorkloadEngine.setFull(!noStaleReads));
      case "total-queue" -> Optional.of(WorkloadEngine.totalQueue(!noDuplicates));
      default -> WorkloadEngine.named(model);
    };
  }
}
