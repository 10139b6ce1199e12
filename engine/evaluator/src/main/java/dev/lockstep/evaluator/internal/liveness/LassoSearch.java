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

/** Searches a state graph for a run that satisfies a temporal formula. */
final class LassoSearch {

  private final StateGraph graph;

  /** The states that can be part of an accepted loop. Fairness often leaves very few. */
  private final BitSet recurrent;

  private LassoSearch(StateGraph graph, BitSet recurrent) {
    this.graph = graph;
    this.recurrent = recurrent;
  }

  /**
   * Returns a run that satisfies a formula, if there is one. The run belongs to the first of the
   * formula's {@link CaseSplitter} that has a run, regardless of the number of threads.
   */
  static Optional<Lasso> find(StateGraph graph, LtlFormula formula, int threads) {
    List<LtlFormula> cases = CaseSplitter.split(formula);
    BitSet states = new BitSet();
    states.set(0, graph.size());
    if (cases.size() > 1) {
      states = recurrent(graph, formula, states);
    }
    LassoSearch search = new LassoSearch(graph, states);
    return threads > 1 && cases.size() > 1
        ? search.searchInParallel(cases, threads)
        : search.searchSequentially(cases);
  }

  /**
   * Returns the subset of {@code states} that can be part of the loop of a satisfying run. This is
   * an over-approximation that needs no tableau.
   */
  private static BitSet recurrent(StateGraph graph, LtlFormula formula, BitSet states) {
    List<LtlFormula> pairs = new ArrayList<>();
    addImpliedPairs(formula, pairs);
    return FairComponents.of(new ProductGraph(graph, LtlFormula.and(pairs)), states).states();
  }

  /** Adds Streett pairs that a run must satisfy if {@code formula} holds on one of its suffixes. */
  private static void addImpliedPairs(LtlFormula formula, List<LtlFormula> pairs) {
    if (StreettPair.of(formula) != null) {
      pairs.add(formula);
    } else if (formula.kind == LtlFormula.Kind.ALWAYS && formula.body().isPropositional) {
      pairs.add(formula.eventually());
    } else if (formula.kind != LtlFormula.Kind.OR) {
      for (LtlFormula part : formula.parts) {
        addImpliedPairs(part, pairs);
      }
    }
  }

  private Optional<Lasso> findRun(LtlFormula formula) {
    ProductGraph product = new ProductGraph(graph, formula);
    // If P ~> Q holds, there is often no fair loop that avoids Q. The states that follow P then
    // need not be explored.
    BitSet states = product.hasOnlyPairs() ? recurrent : recurrent(graph, formula, recurrent);
    FairComponents components = FairComponents.of(product, states);
    return components.states().isEmpty()
        ? Optional.empty()
        : Optional.of(new LassoBuilder(product, components).build());
  }

  private Optional<Lasso> searchSequentially(List<LtlFormula> cases) {
    for (LtlFormula formula : cases) {
      Optional<Lasso> lasso = findRun(formula);
      if (lasso.isPresent()) {
        return lasso;
      }
    }
    return Optional.empty();
  }

  private Optional<Lasso> searchInParallel(List<LtlFormula> cases, int threads) {
    ExecutorService pool =
        Executors.newFixedThreadPool(
            threads, Thread.ofPlatform().daemon().name("lockstep-liveness-", 0).factory());
    try {
      List<Future<Optional<Lasso>>> searches = new ArrayList<>();
      for (LtlFormula formula : cases) {
        searches.add(pool.submit(() -> findRun(formula)));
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
