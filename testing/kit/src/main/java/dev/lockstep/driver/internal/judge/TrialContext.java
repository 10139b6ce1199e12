package dev.lockstep.driver.internal.judge;

import dev.lockstep.catalog.Nearest;
import dev.lockstep.common.internal.LruMap;
import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.driver.DriverException;
import dev.lockstep.driver.Freedom;
import dev.lockstep.driver.internal.ActionRules;
import dev.lockstep.driver.internal.DriveCode;
import dev.lockstep.driver.internal.TypedSteps;
import dev.lockstep.driver.internal.code.CodeUnderTest;
import dev.lockstep.driver.internal.summary.DriveSummary;
import dev.lockstep.observation.Difference;
import dev.lockstep.observation.Observations;
import dev.lockstep.paths.BoundedModel;
import dev.lockstep.paths.Replay;
import dev.lockstep.paths.StateGraph;
import dev.lockstep.tlc.ActionCall;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecState;
import dev.lockstep.tlc.SpecStep;
import dev.lockstep.tlc.internal.sessions.CrossCheckedSpec;
import dev.lockstep.trace.LoggedValue;
import dev.lockstep.trace.Place;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The state that is shared by all walks (runs of the code along a path) of a drive. It answers the
 * walks' queries about the spec, caches the answers, and collects the data for warnings.
 */
public final class TrialContext {

  private static final int MAX_CACHED_STATES = 30_000;

  private final BoundedModel model;
  private final StateSpace space;
  private final Optional<TypedSteps> typed;
  private final Map<Optional<ActionCall>, Throwable> causes = new HashMap<>();
  private final Freedom freedom;
  private final Set<ActionCall> universe;
  private final Set<String> leftOutActions;
  private final Observations observations;
  private final OmissionCounter omissions;
  private final RequirementCheck requirements;
  private final ReadCheck reads;
  private final Map<Integer, Map<String, TlaValue>> values = new LruMap<>(MAX_CACHED_STATES);
  private final Map<Integer, Set<ActionCall>> allowed = new LruMap<>(MAX_CACHED_STATES);
  private final Map<ActionCall, ActionCall> aliases = new HashMap<>();
  private final Map<List<String>, Boolean> renamings = new HashMap<>();
  private final Set<ActionCall> unnamedCalls = new HashSet<>();
  private final SortedSet<String> observed = new TreeSet<>();
  private final Set<String> takenActions = new HashSet<>();
  private final SortedMap<String, Long> leftOut = new TreeMap<>();

  /**
   * Returns the context for a graph.
   *
   * @param graph the graph to walk, without the actions that the code does not support
   * @param universe the calls of the whole model that the code can be asked to take
   */
  public static TrialContext of(
      BoundedModel model,
      CodeUnderTest code,
      StateGraph graph,
      Set<ActionCall> universe,
      Freedom freedom)
      throws SpecException {
    RequirementCheck check = new RequirementCheck(model);
    StateSpace space = new GraphSpace(new Replay(model.spec(), graph), check);
    return new TrialContext(model, code, space, check, new ReadCheck(graph), universe, freedom);
  }

  public TrialContext(
      BoundedModel model,
      CodeUnderTest code,
      StateSpace space,
      RequirementCheck requirements,
      ReadCheck reads,
      Set<ActionCall> universe,
      Freedom freedom)
      throws SpecException {
    this.model = model;
    this.space = space;
    this.typed = code.typed();
    this.freedom = freedom;
    this.universe = Collections.unmodifiableSet(new LinkedHashSet<>(universe));
    // Actions that the model disables or the code does not support never count as beyond a bound.
    this.leftOutActions = new TreeSet<>(model.unbounded().actionLabels());
    universe.forEach(call -> leftOutActions.remove(call.name()));
    this.observations = Observations.of(model.spec(), model.spec().initialStates());
    this.omissions = new OmissionCounter(model.spec().variables());
    this.reads = reads;
    this.requirements = requirements;
  }

  public BoundedModel model() {
    return model;
  }

  public StateSpace space() {
    return space;
  }

  public ActionRules rules(ActionCall call) {
    return typed.isPresent() ? typed.get().rules(call.name()) : ActionRules.DEFAULT;
  }

  /** Returns the latest exception of the code in each step. */
  public Map<Optional<ActionCall>, Throwable> causes() {
    return causes;
  }

  /** Forgets the cached states, because the space has given their numbers to others. */
  public void forgetStates() {
    values.clear();
    allowed.clear();
  }

  /** Records the reads that neither a forbidden step nor a return value has tested. */
  public void recordUntestedReads(boolean hasProbed) {
    reads.recordNoProbes(
        call ->
            rules(call).outputs().isEmpty()
                && (!hasProbed || (rules(call).onlyIfAllowed() && rules(call).acceptsExactly())));
  }

  /** Returns whether {@code calls} has the call, possibly with other outputs. */
  public boolean isAmong(ActionCall call, Set<ActionCall> calls) {
    ActionRules rules = rules(call);
    return calls.contains(call)
        || (!rules.outputs().isEmpty()
            && calls.stream().anyMatch(other -> rules.haveSameInputs(call, other)));
  }

  public Freedom freedom() {
    return freedom;
  }

  /** Returns every call that the code can be asked to take. */
  public Set<ActionCall> universe() {
    return universe;
  }

  /**
   * Returns whether the code must refuse a call in a state in which the spec allows {@code
   * allowed}.
   */
  public boolean forbids(ActionCall call, Set<ActionCall> allowed) {
    return !isAmong(call, allowed) && !freedom.mayAccept().containsKey(call.name());
  }

  public OmissionCounter omissions() {
    return omissions;
  }

  public RequirementCheck requirements() {
    return requirements;
  }

  public ReadCheck reads() {
    return reads;
  }

  /** Returns the actions that the code has carried out in a state in which the spec allows them. */
  public Set<String> takenActions() {
    return takenActions;
  }

  /** Adds the observations and the warnings of the walks so far to a summary. */
  public void addTo(DriveSummary summary) {
    summary.model = model.name();
    summary.observed = List.copyOf(observed);
    summary.neverObserved = neverObserved();
    summary.freedom = freedom;
    summary.refusals = leftOut;
    summary.causes = causes;
    summary.warnings.addAll(warnings());
  }

  private List<Diagnostic> warnings() {
    List<Diagnostic> warnings = new ArrayList<>(reads.warnings());
    omissions.warnings(observed).forEach(text -> warnings.add(DriveCode.OMITTED_VALUE.with(text)));
    requirements.warnings().forEach(text -> warnings.add(DriveCode.UNCHECKED_PROPERTY.with(text)));
    typed.ifPresent(driver -> warnings.addAll(driver.warnings()));
    // A view or a symmetry weakens only a graph.
    (space instanceof GraphSpace
            ? model.warnings()
            : model.isOfCatalog() ? List.<String>of() : model.spec().warnings())
        .forEach(text -> warnings.add(DriveCode.MODEL.with(text)));
    return warnings;
  }

  public List<String> neverObserved() {
    return model.spec().variables().stream().filter(name -> !observed.contains(name)).toList();
  }

  public SortedSet<String> observed() {
    return observed;
  }

  public SortedMap<String, Long> leftOut() {
    return leftOut;
  }

  public void recordLeftOut(String action) {
    leftOut.merge(action, 1L, Long::sum);
  }

  /** Records which variables are observed, and rejects those that the spec does not have. */
  public void recordObserved(Set<Place> places) throws DriverException {
    for (Place place : places) {
      if (!observed.contains(place.variable())) {
        checkPlaces(Set.of(place));
        observed.add(place.variable());
      }
    }
  }

  /** Rejects places in variables that the spec does not have. */
  public void checkPlaces(Set<Place> places) throws DriverException {
    List<String> variables = model.spec().variables();
    for (Place place : places) {
      if (!variables.contains(place.variable())) {
        throw new DriverException(
            place
                + " is observed, but the spec has no variable "
                + place.variable()
                + Nearest.to(place.variable(), variables)
                    .map(near -> " (did you mean " + near + "?)")
                    .orElse(""),
            "Its variables are: " + String.join(", ", variables) + ".");
      }
    }
  }

  /** Returns the values of all variables in a state, in the order of the spec. */
  public Map<String, TlaValue> values(int state) throws SpecException {
    Map<String, TlaValue> known = values.get(state);
    if (known == null) {
      known = values(space.state(state));
      values.put(state, known);
    }
    return known;
  }

  /** Returns the values of all variables in a state, in the order of the spec. */
  public Map<String, TlaValue> values(SpecState state) {
    Map<String, TlaValue> all = new LinkedHashMap<>();
    for (String variable : model.spec().variables()) {
      all.put(variable, state.get(variable));
    }
    return all;
  }

  /** Returns whether a state agrees with the observed values. */
  public boolean fits(SortedMap<Place, LoggedValue> seen, int state) throws SpecException {
    Map<String, TlaValue> there = values(state);
    for (Map.Entry<Place, LoggedValue> entry : seen.entrySet()) {
      Place place = entry.getKey();
      TlaValue value = there.get(place.variable());
      if (place.path().isEmpty() && value != null) {
        if (!entry.getValue().matches(value)) {
          return false;
        }
      } else {
        return differences(seen, state).isEmpty();
      }
    }
    return true;
  }

  /** Makes TLC recompute the steps from the states on which a finding depends. */
  public void crossCheck(Set<Integer> states) throws SpecException {
    if (model.unbounded() instanceof CrossCheckedSpec spec) {
      for (int state : states) {
        spec.checkingEveryAnswer().successors(spec.state(values(state)));
      }
    }
  }

  /** Returns the differences between a state and the observed values. */
  public List<Difference> differences(SortedMap<Place, LoggedValue> seen, int state)
      throws SpecException {
    return observations.differences(seen, space.state(state));
  }

  /**
   * Returns the calls that the spec allows in any of {@code states}, ignoring the model's bounds.
   */
  public Set<ActionCall> allowed(Set<Integer> states) throws SpecException {
    Set<ActionCall> all = new LinkedHashSet<>();
    for (int state : states) {
      all.addAll(allowed(state));
    }
    return all;
  }

  private Set<ActionCall> allowed(int state) throws SpecException {
    Set<ActionCall> known = allowed.get(state);
    if (known == null) {
      Spec spec = model.unbounded();
      SpecState there = spec.state(values(state));
      known = new LinkedHashSet<>();
      for (SpecStep step : spec.successors(there)) {
        known.add(step.action());
        recordAlias(step);
        if (step.calls().size() == 1) {
          unnamedCalls.add(step.action());
        }
      }
      if (!spec.boundedActions().isEmpty()) {
        // The bounds could not be removed from the spec, but they must not restrict the code.
        for (ActionCall call : universe) {
          if (!known.contains(call) && spec.isBeyondBounds(there, call)) {
            known.add(call);
          }
        }
      }
      allowed.put(state, known);
    }
    return known;
  }

  /** Returns whether only a bound that could not be removed from the spec excludes a call. */
  public boolean isBeyondBounds(ActionCall call, Set<Integer> states) throws SpecException {
    Spec spec = model.unbounded();
    for (int state : states) {
      if (!spec.boundedActions().isEmpty()
          && spec.isBeyondBounds(spec.state(values(state)), call)) {
        return true;
      }
    }
    return false;
  }

  /** Records the alias of a step: the enclosing operator, if it stands for this step alone. */
  private void recordAlias(SpecStep step) {
    List<ActionCall> calls = step.calls();
    if (calls.size() > 2 && !aliases.containsKey(step.action())) {
      ActionCall outer = calls.get(calls.size() - 2);
      boolean isAlias =
          renamings.computeIfAbsent(
              List.of(outer.name(), step.action().name()),
              pair -> model.isAlias(pair.getFirst(), pair.getLast()));
      if (isAlias) {
        aliases.put(step.action(), outer);
      }
    }
  }

  /** Returns whether a step has been seen as an unnamed part of the next-state relation itself. */
  public boolean isUnnamed(ActionCall call) {
    return unnamedCalls.contains(call);
  }

  /** Returns the aliases of the steps that have been seen so far. */
  public Map<ActionCall, ActionCall> aliases() {
    return aliases;
  }

  /** Returns the calls that the spec allows in a state, but the bounds of the model exclude. */
  public Set<ActionCall> beyondBounds(int state) throws SpecException {
    Set<ActionCall> beyond = new LinkedHashSet<>(allowed(state));
    beyond.removeIf(call -> leftOutActions.contains(call.name()));
    beyond.removeAll(space.calls(state));
    return beyond;
  }

  /** Returns the states that a call leads to from {@code states}, inside or outside the bounds. */
  public List<SpecState> targets(ActionCall call, Set<Integer> states) throws SpecException {
    Spec spec = model.unbounded();
    List<SpecState> targets = new ArrayList<>();
    for (int state : states) {
      if (allowed(state).contains(call)) {
        for (SpecStep step : spec.successors(spec.state(values(state)), Replay.only(call))) {
          if (step.action().equals(call)) {
            targets.add(step.target());
          }
        }
      }
    }
    return targets;
  }

  /** Returns the differences between a state and the observed values. */
  public List<Difference> differences(SortedMap<Place, LoggedValue> seen, SpecState state) {
    return observations.differences(seen, state);
  }
}
