package dev.lockstep.driver.internal.judge;

import dev.lockstep.paths.internal.BoundedModel;
import dev.lockstep.paths.internal.StateGraph;
import dev.lockstep.search.internal.HiddenFilter;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.ActionFilter;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.tlc.internal.spec.SpecStep;
import dev.lockstep.value.TlaValue;
import java.nio.LongBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;

/**
 * The states and steps of a model, which are computed on demand and cached. The steps include those
 * that leave the bounds of the model. This class is not thread-safe.
 */
public final class StateSpace {

  /**
   * The answers of a small cache die young, which costs the garbage collector nothing. The cache
   * grows only after it has forgotten each state of the graph this often, on average.
   */
  private static final int REPETITIONS_BEFORE_GROWTH = 4;

  private static final int MAX_CACHED_AFTER_GROWTH = 100_000;

  private final Spec bounded;
  private final Spec unbounded;
  private final boolean isOneSpec;
  private final boolean hasView;
  private final ToLongFunction<SpecState> fingerprints;
  private final boolean keepsToBounds;
  private final HiddenFilter internal;
  private final RequirementCheck check;
  private final StepAliases aliases;
  private final Optional<ExploredGraph> graph;
  private final Map<ModelState, ModelState> known = new HashMap<>();
  private final List<ModelState> cached = new ArrayList<>();
  private final List<ModelState> starts = new ArrayList<>();
  private final Map<ActionCall, ActionCall> sharedCalls = new HashMap<>();
  private boolean expectsAllCalls;
  private int maxCached;

  /** The number of states that may still be forgotten before the cache grows. */
  private long untilGrowth = Long.MAX_VALUE;

  /**
   * Creates the space.
   *
   * @param keepsToBounds whether the code may refuse the steps that leave the bounds
   * @param maxCached the number of states whose answers are kept at first
   * @param graph the graph that is covered, so that most calls will be made in each of its states
   */
  StateSpace(
      BoundedModel model,
      Set<String> internal,
      RequirementCheck check,
      boolean keepsToBounds,
      int maxCached,
      Optional<ExploredGraph> graph)
      throws SpecException {
    this.bounded = model.spec();
    this.unbounded = model.unbounded();
    this.isOneSpec = bounded.equals(unbounded);
    this.hasView = bounded.reduction().view();
    this.fingerprints = StateGraph.fingerprintsOf(bounded);
    this.internal = new HiddenFilter(internal);
    this.check = check;
    this.keepsToBounds = keepsToBounds;
    this.maxCached = maxCached;
    this.graph = graph;
    this.expectsAllCalls = graph.isPresent();
    this.aliases = new StepAliases(model);
    if (graph.isPresent()) {
      untilGrowth = (long) REPETITIONS_BEFORE_GROWTH * graph.get().graph().states();
      graph.get().graph().calls().forEach(call -> sharedCalls.put(call, call));
    }
    for (SpecState state : bounded.initialStates()) {
      if (bounded.withinConstraints(state)) {
        starts.add(inside(state));
      }
    }
  }

  /** Returns the initial states within the bounds, in the order of the spec. */
  public List<ModelState> starts() {
    return starts;
  }

  /** Returns all initial states, beginning with those within the bounds. */
  Set<ModelState> allStarts() throws SpecException {
    Set<ModelState> all = new LinkedHashSet<>(starts);
    for (SpecState state : bounded.initialStates()) {
      all.add(intern(withoutBounds(state)));
    }
    for (SpecState state : unbounded.initialStates()) {
      all.add(intern(state));
    }
    return all;
  }

  /** Returns a state that the model with its bounds reaches. */
  public ModelState inside(SpecState state) {
    return inside(intern(withoutBounds(state)));
  }

  private ModelState inside(ModelState state) {
    ModelState kept = graph.isPresent() ? graph.get().keep(state) : state;
    state.markInside();
    kept.markInside();
    return kept;
  }

  /** Returns the number of a state in the graph, or -1 if the graph lacks it. */
  public int number(ModelState state) {
    return graph.orElseThrow().number(state);
  }

  ModelState of(Map<String, TlaValue> values) {
    return intern(unbounded.state(values));
  }

  boolean keepsToBounds() {
    return keepsToBounds;
  }

  boolean hasView() {
    return hasView;
  }

  StepAliases aliases() {
    return aliases;
  }

  /** Returns the values of all variables, in the order of the spec. */
  public Map<String, TlaValue> values(ModelState state) {
    Map<String, TlaValue> values = state.values;
    if (values == null) {
      values = new LinkedHashMap<>();
      for (String variable : bounded.variables()) {
        values.put(variable, state.unbounded.get(variable));
      }
      retain(state);
      state.values = values;
    }
    return values;
  }

  /** Returns all steps from a state, by their calls. */
  Map<ActionCall, List<Transition>> steps(ModelState state) throws SpecException {
    if (state.steps == null || !state.hasAllSteps) {
      Map<ActionCall, List<Transition>> steps = new LinkedHashMap<>();
      for (Transition step : computeAll(state)) {
        steps.computeIfAbsent(step.call, call -> new ArrayList<>(1)).add(step);
      }
      retain(state);
      state.steps = steps;
      state.hasAllSteps = true;
    }
    return state.steps;
  }

  /** Returns the steps of one call. Those of the others are computed only if they are expected. */
  List<Transition> steps(ModelState state, ActionCall call) throws SpecException {
    if (!state.hasAllSteps && expectsAllCalls && state.isInside) {
      List<Transition> stored = graph.orElseThrow().steps(state, call);
      if (stored != null) {
        return stored;
      }
      try {
        steps(state);
      } catch (SpecException e) {
        // Without the bounds, some other call may be impossible to evaluate.
        expectsAllCalls = false;
      }
    }
    List<Transition> steps = state.steps == null ? null : state.steps.get(call);
    if (steps != null || state.hasAllSteps) {
      return steps == null ? List.of() : steps;
    }
    steps = compute(state, ActionFilter.only(call));
    steps.removeIf(step -> !step.call.equals(call));
    retain(state);
    if (state.steps == null) {
      state.steps = new HashMap<>();
    }
    state.steps.put(call, steps);
    return steps;
  }

  boolean hasInternalSteps() {
    return !internal.names().isEmpty();
  }

  /** Returns the steps that the code may take without being asked. */
  List<Transition> internalSteps(ModelState state) throws SpecException {
    List<Transition> steps = state.internalSteps;
    if (steps == null) {
      steps = hasInternalSteps() ? compute(state, internal) : List.of();
      retain(state);
      state.internalSteps = steps;
    }
    return steps;
  }

  /** Returns the target of a step from {@code source}. */
  ModelState target(ModelState source, Transition step) throws SpecException {
    if (step.target == null) {
      step.target = intern(step.reached);
      if (staysInside(source, step)) {
        step.target = inside(step.target);
      }
      // Many steps have the same target, of which the cache should keep one copy.
      step.reached = step.target.unbounded;
    }
    return step.target;
  }

  /** Returns whether a step begins and ends within the bounds of the model. */
  boolean staysInside(ModelState source, Transition step) throws SpecException {
    if (step.unchecked != null) {
      step.staysInside = bounded.withinConstraints(source.bounded(), step.unchecked);
      step.unchecked = null;
    }
    return step.staysInside;
  }

  /** Returns whether the code must be able to take a step, as far as the bounds are concerned. */
  boolean isRequired(ModelState source, Transition step) throws SpecException {
    return !keepsToBounds || !source.isInside || staysInside(source, step);
  }

  /** Returns whether the code must be able to take a step with exactly this call. */
  boolean hasRequiredStep(ModelState state, ActionCall call) throws SpecException {
    for (Transition step : steps(state, call)) {
      if (isRequired(state, step)) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether a step changes nothing, or only what the model's {@code VIEW} hides. */
  boolean stutters(ModelState source, Transition step) throws SpecException {
    return step.reached.equals(source.unbounded)
        || (keepsToBounds && hasView && target(source, step).fingerprint() == source.fingerprint());
  }

  /** Returns the condition of the configuration that a step or its target violates, if any. */
  Optional<String> violatedBy(ModelState source, Transition step) throws SpecException {
    if (step.isSound || check.isEmpty()) {
      return Optional.empty();
    }
    ModelState target = target(source, step);
    Optional<String> found =
        target.isSound
            ? Optional.empty()
            : graph.isPresent()
                ? graph.get().violatedIn(target, check)
                : check.violatedIn(target.bounded());
    target.isSound = found.isEmpty();
    if (found.isEmpty()) {
      found = check.violatedBetween(source.bounded(), target.bounded());
    }
    step.isSound = found.isEmpty();
    return found;
  }

  /** Returns the targets of each call that the code must be able to take in a state. */
  public Map<ActionCall, List<SpecState>> requiredSteps(ModelState state) throws SpecException {
    Map<ActionCall, List<SpecState>> required = new LinkedHashMap<>();
    for (List<Transition> steps : steps(state).values()) {
      for (Transition step : steps) {
        if (isRequired(state, step)) {
          required.computeIfAbsent(step.call, call -> new ArrayList<>(1)).add(step.reached);
        }
      }
    }
    return required;
  }

  /**
   * Computes all steps from a state. Where the graph has the model's answer, at most one spec is
   * asked.
   */
  private List<Transition> computeAll(ModelState state) throws SpecException {
    if (!state.isInside || graph.isEmpty()) {
      return compute(state, ActionFilter.ALL);
    }
    List<Transition> stored = graph.get().steps(state, null);
    if (stored != null) {
      return stored;
    }
    List<SpecStep> all = successors(state, ActionFilter.ALL);
    List<Transition> steps = graph.get().classify(state, all, this::intern).orElse(null);
    // The graph lacks the model's steps out of its constraints, which must be checked too.
    return steps != null
            && ((!isOneSpec && check.isEmpty()) || steps.stream().allMatch(step -> step.isOfModel))
        ? steps
        : combine(state, ActionFilter.ALL, all);
  }

  private List<Transition> compute(ModelState state, ActionFilter filter) throws SpecException {
    return combine(state, filter, successors(state, filter));
  }

  private List<SpecStep> successors(ModelState state, ActionFilter filter) throws SpecException {
    List<SpecStep> steps = unbounded.successors(state.unbounded, filter);
    steps.forEach(aliases::record);
    return steps;
  }

  /** Combines the steps of the spec without bounds with those that the model has. */
  private List<Transition> combine(ModelState state, ActionFilter filter, List<SpecStep> ofSpec)
      throws SpecException {
    List<Transition> steps = new ArrayList<>();
    Map<List<Object>, SpecStep> ofModel = new LinkedHashMap<>();
    if (!isOneSpec && state.isInside) {
      for (SpecStep step : bounded.successors(state.bounded(), filter)) {
        ofModel.put(identity(step, state.bounded(), bounded), step);
      }
    }
    for (SpecStep step : ofSpec) {
      SpecStep same =
          isOneSpec && state.isInside
              ? step
              : ofModel.isEmpty()
                  ? null
                  : ofModel.remove(identity(step, state.unbounded, unbounded));
      ActionCall call = sharedCalls.getOrDefault(step.action(), step.action());
      steps.add(new Transition(call, step.target(), same == null ? null : same.target()));
    }
    // The module with the bounds may also add steps.
    for (SpecStep step : ofModel.values()) {
      steps.add(ofModel(step));
    }
    return steps;
  }

  /** Converts a step of the spec with its bounds. */
  Transition ofModel(SpecStep step) {
    return new Transition(step.action(), withoutBounds(step.target()), step.target());
  }

  /** Returns a key for a step that is the same in both specs, and cheaper than its values. */
  private List<Object> identity(SpecStep step, SpecState source, Spec spec) {
    long[] fingerprints = step.target().fingerprints(source);
    long[] inOneOrder = new long[fingerprints.length];
    for (int i = 0; i < fingerprints.length; i++) {
      inOneOrder[bounded.variables().indexOf(spec.variables().get(i))] = fingerprints[i];
    }
    return List.of(step.action(), LongBuffer.wrap(inOneOrder));
  }

  private SpecState withoutBounds(SpecState state) {
    return isOneSpec ? state : unbounded.state(state.values());
  }

  private ModelState intern(SpecState state) {
    ModelState created = new ModelState(state, bounded, isOneSpec, fingerprints);
    return known.computeIfAbsent(created, same -> created);
  }

  /** Notes that a state is about to cache an answer. A full cache is emptied first. */
  void retain(ModelState state) {
    if (state.hasAnswers) {
      return;
    }
    if (cached.size() >= maxCached) {
      untilGrowth -= cached.size();
      maxCached = untilGrowth < 0 ? MAX_CACHED_AFTER_GROWTH : maxCached;
      cached.forEach(ModelState::forgetAnswers);
      cached.clear();
      known.clear();
    }
    state.hasAnswers = true;
    cached.add(state);
  }
}
