package dev.lockstep.driver.internal.binding;

import dev.lockstep.tlc.ActionCall;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecState;
import dev.lockstep.tlc.SpecStep;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A breadth-first search for the calls of a model, which goes only as far as its caller needs. This
 * class is not thread-safe.
 */
final class CallSearch {

  private static final int MAX_STATES = 50_000;

  private final Spec spec;
  private final Consumer<ActionCall> found;
  private final Set<SpecState> seen = new HashSet<>();
  private final Queue<SpecState> queue = new ArrayDeque<>();

  CallSearch(Spec spec, Consumer<ActionCall> found) throws SpecException {
    this.spec = spec;
    this.found = found;
    for (SpecState start : spec.initialStates()) {
      if (spec.withinConstraints(start)) {
        add(start);
      }
    }
  }

  /** Reports further calls until a condition holds, or the search ends. */
  void continueUntil(BooleanSupplier isDone) {
    while (!queue.isEmpty() && !isDone.getAsBoolean()) {
      try {
        expand(queue.remove());
      } catch (SpecException e) {
        // An error in a state that the replay does not visit must not change its verdict.
      }
    }
  }

  private void expand(SpecState state) throws SpecException {
    for (SpecStep step : spec.successors(state)) {
      if (spec.withinConstraints(state, step.target())) {
        found.accept(step.action());
        add(step.target());
      }
    }
  }

  private void add(SpecState state) {
    if (seen.size() < MAX_STATES && seen.add(state)) {
      queue.add(state);
    }
  }
}
