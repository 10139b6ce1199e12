package dev.lockstep.mutants.internal;

import static dev.lockstep.kit.internal.Tasks.since;

import dev.lockstep.conformance.Cluster;
import dev.lockstep.conformance.Transition;
import dev.lockstep.conformance.World;
import dev.lockstep.harness.internal.LoadedModel;
import dev.lockstep.kit.internal.Budget;
import dev.lockstep.tlc.internal.EngineErrors;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * A shared cache that records in which models each mutant (deliberately wrong version of the code)
 * behaves differently from the correct code.
 *
 * <p>This class is thread-safe.
 */
public final class Effects {

  private final ConcurrentMap<Version, Boolean> known = new ConcurrentHashMap<>();

  private record Version(String model, String mutant) {}

  /**
   * Returns whether a mutant differs from the correct code in a model, or empty if that is unknown.
   */
  Optional<Boolean> known(String model, Mutant<?> mutant) {
    return Optional.ofNullable(known.get(new Version(model, mutant.id())));
  }

  /**
   * Returns whether a mutant differs in a model, and calls {@link #computeEffects} if that is
   * unknown.
   */
  <M> boolean differs(LoadedModel<M> model, Mutant<M> mutant, Budget budget) {
    String name = model.model().name();
    if (known(name, mutant).isEmpty()) {
      computeEffects(model, List.of(mutant), budget);
    }
    return known(name, mutant).orElseThrow();
  }

  /**
   * Searches the worlds that the correct code reaches, until each mutant has taken a different step
   * in one of them, and caches the results. If the budget runs out before all worlds have been
   * visited, every mutant counts as different.
   */
  <M> void computeEffects(LoadedModel<M> model, List<Mutant<M>> mutants, Budget budget) {
    long start = System.nanoTime();
    DifferenceSearch<M> differences = new DifferenceSearch<>(model, mutants);
    boolean isAll =
        differences.find((number, seen) -> budget.reached(seen, since(start)).isPresent());
    for (Mutant<M> mutant : mutants) {
      known.put(
          new Version(model.model().name(), mutant.id()),
          !isAll || differences.found.containsKey(mutant.id()));
    }
  }

  /**
   * Finds the first world in which each mutant takes different steps from the correct code. The
   * worlds that the correct code reaches are numbered in breadth-first order.
   *
   * @param worlds the maximum number of worlds to visit
   * @return the number of that world for each mutant that differs
   */
  static <M> Map<String, Integer> firstDifferences(
      LoadedModel<M> model, List<Mutant<M>> mutants, int worlds) {
    DifferenceSearch<M> differences = new DifferenceSearch<>(model, mutants);
    differences.find((number, seen) -> number > worlds);
    return differences.found;
  }

  /** A condition that ends the search. */
  @FunctionalInterface
  private interface Limit {

    /**
     * Returns whether the search should stop.
     *
     * @param number the number of the next world to visit
     * @param seen the number of worlds that have been discovered so far
     */
    boolean isReached(int number, int seen);
  }

  /** Compares the correct code with the mutants that have taken the same steps so far. */
  private static final class DifferenceSearch<M> {

    private final Cluster<M> right;
    private final Map<String, Cluster<M>> wrong = new LinkedHashMap<>();
    private final Map<String, Integer> found = new HashMap<>();

    DifferenceSearch(LoadedModel<M> model, List<Mutant<M>> mutants) {
      this.right = model.cluster();
      for (Mutant<M> mutant : mutants) {
        Cluster<M> code = KillMatrix.code(mutant, model);
        if (code.initial().equals(right.initial())) {
          wrong.put(mutant.id(), code);
        } else {
          found.put(mutant.id(), 1);
        }
      }
    }

    /**
     * Visits the worlds breadth first.
     *
     * @return whether the search finished before it reached the limit
     */
    boolean find(Limit limit) {
      Set<World<M>> seen = new HashSet<>(Set.of(right.initial()));
      ArrayDeque<World<M>> queue = new ArrayDeque<>(seen);
      for (int number = 1; !queue.isEmpty() && !wrong.isEmpty(); number++) {
        if (limit.isReached(number, seen.size())) {
          return false;
        }
        World<M> world = queue.remove();
        List<Transition<M>> steps = right.transitions(world);
        Iterator<Map.Entry<String, Cluster<M>>> versions = wrong.entrySet().iterator();
        while (versions.hasNext()) {
          Map.Entry<String, Cluster<M>> version = versions.next();
          if (!isSame(steps, version.getValue(), world)) {
            found.put(version.getKey(), number);
            versions.remove();
          }
        }
        for (Transition<M> step : steps) {
          if (seen.add(step.target())) {
            queue.add(step.target());
          }
        }
      }
      return true;
    }
  }

  private static <M> boolean isSame(List<Transition<M>> right, Cluster<M> code, World<M> world) {
    List<Transition<M>> wrong;
    try {
      wrong = code.transitions(world);
    } catch (EngineErrors.Disagreement notOfTheCode) {
      throw notOfTheCode;
    } catch (RuntimeException e) {
      // The correct code does not throw, so this is a difference.
      return false;
    }
    return areEqual(right, wrong) || outcomes(right).equals(outcomes(wrong));
  }

  /** A fast path: the steps are nearly always in the same order, and then need not be hashed. */
  private static <M> boolean areEqual(List<Transition<M>> some, List<Transition<M>> others) {
    if (some.size() != others.size()) {
      return false;
    }
    for (int i = 0; i < some.size(); i++) {
      if (!some.get(i).action().equals(others.get(i).action())
          || !some.get(i).target().equals(others.get(i).target())) {
        return false;
      }
    }
    return true;
  }

  private record Outcome(Object action, Object target) {}

  private static <M> Set<Outcome> outcomes(List<Transition<M>> steps) {
    Set<Outcome> outcomes = new HashSet<>();
    for (Transition<M> step : steps) {
      outcomes.add(new Outcome(step.action(), step.target()));
    }
    return outcomes;
  }
}
