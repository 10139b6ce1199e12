package dev.lockstep.site.internal.playground;

import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.spec.SpecState;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the states that a stored graph needs if the reader crashes a node on the way to the goal.
 * It follows the first step of each plan and, where there is none, every timeout and restart. Early
 * crashes come first, and later ones soon meet their runs.
 */
final class CrashSearch {

  /** The length at which a run is cut short, so that one without end leaves room for the others. */
  private static final int MAX_STEPS = 30;

  private final Playground playground;
  private final int maxStates;
  private final Set<SpecState> states = new LinkedHashSet<>();

  CrashSearch(Playground playground, int maxStates) {
    this.playground = playground;
    this.maxStates = maxStates;
  }

  /** Returns states in such an order that each follows an earlier one or one of {@code toGoal}. */
  Set<SpecState> states(List<SpecState> toGoal) throws SpecException {
    for (SpecState state : toGoal) {
      for (Choices.Edge edge : playground.possible(state)) {
        if (edge.step().call().isCrash()) {
          follow(edge.target(), MAX_STEPS);
        }
      }
    }
    return states;
  }

  private void follow(SpecState state, int stepsLeft) throws SpecException {
    if (stepsLeft == 0 || states.size() == maxStates || !states.add(state)) {
      return;
    }
    List<Choices.Edge> edges = playground.possible(state);
    Rules rules = playground.rules();
    Rules.Plan plan = rules.plan(playground.spec(), state, edges);
    List<String> planned = plan.urgent().isEmpty() ? plan.background() : plan.urgent();
    for (Choices.Edge edge : edges) {
      Step step = edge.step();
      if (planned.isEmpty()
          ? step.call().isRepair() || rules.mayTimeOut(step, plan)
          : planned.getFirst().equals(step.id())) {
        follow(edge.target(), stepsLeft - 1);
      }
    }
  }
}
