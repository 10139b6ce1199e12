package dev.lockstep.driver.internal.judge;

import dev.lockstep.common.internal.LruMap;
import dev.lockstep.paths.BoundedModel;
import dev.lockstep.paths.Replay;
import dev.lockstep.tlc.ActionCall;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecState;
import dev.lockstep.tlc.SpecStep;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The states that one walk has met, which are computed on demand.
 *
 * <p>The space normally ignores the bounds of the model. An invariant such as {@code TypeOK} may
 * depend on these bounds, so a violation beyond them makes the result only inconclusive.
 */
public final class LazySpace implements StateSpace {
  /** The maximum number of states that a walk should consider at the same time. */
  public static final int MAX_CANDIDATES = 200;

  private static final int MAX_KEPT_STATES = 2_000;

  private final Spec bounded;
  private final Spec spec;
  private final boolean isOneSpec;
  private final boolean withinBounds;
  private final RequirementCheck check;
  private final Set<String> actions;
  private final int initialStates;
  private final List<SpecState> states = new ArrayList<>();
  private final Map<SpecState, Integer> numbers = new HashMap<>();
  private final Map<Integer, Map<ActionCall, List<SpecState>>> steps = new LruMap<>(MAX_CANDIDATES);

  /** The states that have been reached without leaving the bounds. */
  private final BitSet inside = new BitSet();

  private Optional<String> violatedBeyondBounds = Optional.empty();

  public LazySpace(
      BoundedModel model, Set<String> unsupported, RequirementCheck check, boolean withinBounds)
      throws SpecException {
    this.bounded = model.spec();
    this.spec = withinBounds ? bounded : model.unbounded();
    this.isOneSpec = spec.equals(bounded);
    this.withinBounds = withinBounds;
    this.check = check;
    this.actions = new TreeSet<>(bounded.actionLabels());
    actions.removeAll(unsupported);
    for (SpecState state : bounded.initialStates()) {
      if (bounded.withinConstraints(state)) {
        inside.set(number(isOneSpec ? state : spec.state(state.values())));
      }
    }
    this.initialStates = states.size();
  }

  /** Returns the names of the actions that the code can be asked to take. */
  public Set<String> actions() {
    return actions;
  }

  /** Forgets all but the initial states if there are many, and returns whether it did. */
  public boolean trim() {
    if (states.size() - initialStates < MAX_KEPT_STATES) {
      return false;
    }
    inside.clear(initialStates, states.size());
    while (states.size() > initialStates) {
      numbers.remove(states.removeLast());
    }
    steps.clear();
    return true;
  }

  /** Returns a condition that was false where the configuration claims nothing. */
  public Optional<String> violatedBeyondBounds() {
    return violatedBeyondBounds;
  }

  public boolean isInside(int state) {
    return inside.get(state);
  }

  /** Returns the targets of each call that the spec allows in a state. */
  public Map<ActionCall, List<SpecState>> steps(int state) throws SpecException {
    Map<ActionCall, List<SpecState>> known = steps.get(state);
    if (known == null) {
      known = new LinkedHashMap<>();
      for (SpecStep step : spec.successors(states.get(state))) {
        if (actions.contains(step.action().name())
            && (!withinBounds || spec.withinConstraints(states.get(state), step.target()))) {
          known.computeIfAbsent(step.action(), call -> new ArrayList<>(1)).add(step.target());
        }
      }
      steps.put(state, known);
    }
    return known;
  }

  @Override
  public int initialStates() {
    return initialStates;
  }

  @Override
  public SpecState state(int number) {
    return isOneSpec ? states.get(number) : bounded.state(states.get(number).values());
  }

  @Override
  public Set<ActionCall> calls(int state) throws SpecException {
    return steps(state).keySet();
  }

  @Override
  public SortedSet<Integer> targets(int state, ActionCall call) throws SpecException {
    SortedSet<Integer> targets = new TreeSet<>();
    for (SpecState next : steps(state).getOrDefault(call, List.of())) {
      int target = number(next);
      targets.add(target);
      if (!inside.get(target)
          && isStepOfModel(state, call, target)
          && bounded.withinConstraints(state(state), state(target))) {
        inside.set(target);
      }
    }
    return targets;
  }

  @Override
  public Optional<String> violatedAtStart(int state) {
    return check.violatedAtStart(state(state));
  }

  @Override
  public List<Optional<String>> violatedBy(int state, ActionCall call, Set<Integer> targets)
      throws SpecException {
    List<Optional<String>> results = new ArrayList<>();
    for (int target : targets(state, call)) {
      if (targets.contains(target)) {
        Optional<String> found = check.violatedBy(state(state), state(target));
        if (found.isPresent() && !isStepOfModel(state, call, target)) {
          violatedBeyondBounds = found;
          found = Optional.empty();
        }
        results.add(found);
      }
    }
    return results;
  }

  @Override
  public boolean mergesStates() {
    return false;
  }

  private boolean isStepOfModel(int state, ActionCall call, int target) throws SpecException {
    return inside.get(state)
        && (isOneSpec
            || !bounded
                .successors(state(state), Replay.only(call), state(target)::equals)
                .isEmpty());
  }

  private int number(SpecState state) {
    Integer known = numbers.putIfAbsent(state, states.size());
    if (known != null) {
      return known;
    }
    states.add(state);
    return states.size() - 1;
  }
}
