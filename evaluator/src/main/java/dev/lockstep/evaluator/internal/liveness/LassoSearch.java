package dev.lockstep.evaluator.internal.liveness;

import dev.lockstep.evaluator.internal.value.EvaluationException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Searches a complete graph of states for a run that satisfies a formula. */
final class LassoSearch {

  private final StateGraph graph;

  /** The states in which a loop is possible at all. Fairness often leaves very few. */
  private final BitSet recurrent;

  private LassoSearch(StateGraph graph, BitSet recurrent) {
    this.graph = graph;
    this.recurrent = recurrent;
  }

  /** Returns a run of the first of its {@link Cases} that has one, however many threads search. */
  static Optional<Lasso> find(StateGraph graph, Temporal formula, int threads) {
    List<Temporal> cases = Cases.of(formula);
    BitSet states = new BitSet();
    states.set(0, graph.size());
    if (cases.size() > 1) {
      states = FairComponents.of(new Product(graph, pairsOf(formula)), states).states();
    }
    LassoSearch search = new LassoSearch(graph, states);
    return threads > 1 && cases.size() > 1
        ? search.inParallel(cases, threads)
        : search.inTurn(cases);
  }

  /** Returns the conjuncts that need no tableau. All cases have them. */
  private static Temporal pairsOf(Temporal formula) {
    List<Temporal> pairs = new ArrayList<>();
    for (Temporal conjunct : formula.operands(Temporal.Kind.AND)) {
      if (StreettPair.of(conjunct) != null) {
        pairs.add(conjunct);
      }
    }
    return Temporal.and(pairs);
  }

  private Optional<Lasso> runOf(Temporal formula) {
    Product product = new Product(graph, formula);
    FairComponents components = FairComponents.of(product, recurrent);
    return components.states().isEmpty()
        ? Optional.empty()
        : Optional.of(new LassoBuilder(product, components).build());
  }

  private Optional<Lasso> inTurn(List<Temporal> cases) {
    for (Temporal formula : cases) {
      Optional<Lasso> lasso = runOf(formula);
      if (lasso.isPresent()) {
        return lasso;
      }
    }
    return Optional.empty();
  }

  private Optional<Lasso> inParallel(List<Temporal> cases, int threads) {
    ExecutorService pool =
        Executors.newFixedThreadPool(
            threads, Thread.ofPlatform().daemon().name("lockstep-liveness-", 0).factory());
    try {
      List<Future<Optional<Lasso>>> searches = new ArrayList<>();
      for (Temporal formula : cases) {
        searches.add(pool.submit(() -> runOf(formula)));
      }
      for (Future<Optional<Lasso>> search : searches) {
        if (search.get().isPresent()) {
          return search.get();
        }
      }
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw EvaluationException.error("the search for a loop was interrupted");
    } catch (ExecutionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    } finally {
      pool.shutdownNow();
      pool.close();
    }
  }
}
