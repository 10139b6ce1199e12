package dev.lockstep.tlc.engine;

import dev.lockstep.tlc.ModelChecker.Result;
import dev.lockstep.tlc.Search;
import dev.lockstep.tlc.SearchResult;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import tlc2.tool.Worker;
import tlc2.tool.liveness.ILiveCheck;

/** What goes on beside TLC's search if somebody asks for it: counts of actions, checkpoints. */
final class CheckExtras {

  private final CheckPrinted printed;
  private final Optional<CheckCoverage> coverage;
  private final Optional<CheckKeeper> keeper;

  CheckExtras(
      LoadedSpec spec,
      SpecSource source,
      Search.Exhaustive search,
      int workers,
      CheckPrinted printed)
      throws SpecException {
    this.printed = printed;
    this.coverage =
        search.coverage() ? Optional.of(CheckCoverage.besideTlc(spec)) : Optional.empty();
    this.keeper =
        search.checkpoints().isPresent()
            ? Optional.of(
                CheckKeeper.open(spec, source, search.checkpoints().get(), workers, coverage))
            : Optional.empty();
  }

  Optional<CheckKeeper> keeper() {
    return keeper;
  }

  /** Called when TLC has its first states, and is about to start its workers. */
  void begin(CheckedModel model, List<Worker> workers, ILiveCheck liveness) {
    coverage.ifPresent(
        counting -> workers.forEach(one -> counting.watch(one, model.theStateQueue, printed)));
    if (keeper.isPresent()) {
      try {
        keeper.get().begin(model, workers, liveness);
      } catch (IOException e) {
        throw new UncheckedIOException("checkpoints do not work: " + e.getMessage(), e);
      }
    }
  }

  SearchResult with(Result result) {
    return new SearchResult(
        result,
        coverage.map(CheckCoverage::counts).orElse(List.of()),
        keeper.map(CheckKeeper::tally));
  }
}
