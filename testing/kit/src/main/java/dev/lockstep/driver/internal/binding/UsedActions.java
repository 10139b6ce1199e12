package dev.lockstep.driver.internal.binding;

import static dev.lockstep.kit.internal.Tasks.since;

import dev.lockstep.kit.internal.Budget;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.tlc.internal.spec.StateSearch;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Searches a model for steps of some actions that change the state. The formula of an action need
 * not show that the configuration disables it, as with {@code crashes < MaxCrashes} for 0.
 */
final class UsedActions {

  /** The number of states after which the search ends once it has found one of the actions. */
  private static final int MAX_STATES_AFTER_A_FIND = 2_000;

  private UsedActions() {}

  /** Returns those of the labels for which the search cannot rule out such a step. */
  static SortedSet<String> among(Set<String> labels, Spec spec, Budget budget)
      throws SpecException {
    long start = System.nanoTime();
    SortedSet<String> used = new TreeSet<>();
    if (labels.isEmpty()) {
      return used;
    }
    var search = new StateSearch(spec, SpecState::fingerprint, Integer.MAX_VALUE, _ -> {});
    while (search.hasNext() && used.size() < labels.size()) {
      if (budget.reached(search.size(), since(start)).isPresent()
          || (!used.isEmpty() && search.size() > MAX_STATES_AFTER_A_FIND)) {
        return new TreeSet<>(labels);
      }
      search.expandNext(
          (_, state, step, _) -> {
            if (labels.contains(step.action().name()) && !step.target().equals(state)) {
              used.add(step.action().name());
            }
          });
    }
    return used;
  }
}
