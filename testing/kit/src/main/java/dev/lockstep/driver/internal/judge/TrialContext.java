package dev.lockstep.driver.internal.judge;

import dev.lockstep.catalog.internal.Nearest;
import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.driver.internal.ActionRules;
import dev.lockstep.driver.internal.Declarations;
import dev.lockstep.driver.internal.TypedSteps;
import dev.lockstep.driver.internal.Wildcard;
import dev.lockstep.driver.internal.binding.Binding;
import dev.lockstep.driver.internal.binding.OfferedSteps;
import dev.lockstep.driver.internal.binding.UntoldChoices;
import dev.lockstep.driver.internal.code.CodeFailure;
import dev.lockstep.driver.internal.code.CodeUnderTest;
import dev.lockstep.driver.internal.code.CodeUnderTest.Answer;
import dev.lockstep.driver.internal.code.ShownState;
import dev.lockstep.driver.internal.contract.DriverException;
import dev.lockstep.driver.internal.contract.Freedom;
import dev.lockstep.driver.internal.summary.DriveSummary;
import dev.lockstep.driver.internal.summary.DriveWarnings;
import dev.lockstep.observation.internal.Difference;
import dev.lockstep.observation.internal.Observations;
import dev.lockstep.observation.internal.values.DefinedPlaces;
import dev.lockstep.paths.internal.BoundedModel;
import dev.lockstep.paths.internal.StateGraph;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.definitions.Application;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.trace.internal.LoggedValue;
import dev.lockstep.trace.internal.Place;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state that is shared by all walks (runs of the code along a path) of a drive. It answers the
 * walks' queries about the spec, caches the answers, and collects the data for warnings.
 */
public final class TrialContext {

  /** The first size of the cache for paths, most of which stay among a few states at a time. */
  private static final int MAX_CACHED_PATH_STATES = 4_000;

  /** Internal steps can lead through many states after every call. */
  private static final int MAX_CACHED_GRAPH_STATES = 50_000;

  /** The states of a walk can be large, and are seldom met again. */
  private static final int MAX_CACHED_WALK_STATES = 1_000;

  /** The number of states, beyond those of the graph, that are considered at the same time. */
  private static final int MAX_POSSIBLE_STATES = 10_000;

  /** The number of states that a walk considers at the same time, unless it finds a difference. */
  public static final int MAX_WALK_STATES = 200;

  /** The number of states, among those that fit the code, whose offered calls are tried. */
  private static final int MAX_OFFERING_STATES = 4;

  private final Binding.Bound bound;
  private final BoundedModel model;
  private final CodeUnderTest code;
  private final StateSpace space;
  private final Optional<TypedSteps> typed;
  private final Map<Optional<ActionCall>, Throwable> causes = new HashMap<>();
  private final Freedom freedom;
  private final boolean triesForbiddenSteps;
  private final Set<ActionCall> universe;
  private final Set<String> leftOutActions;
  private final Observations observations;
  private final DefinedPlaces places;

  /** Why a state was last rejected for lack of a definition's value, on the current path. */
  private Optional<String> undefined = Optional.empty();

  private @Nullable Object lastResolved;
  private final CheckedPairs matching = new CheckedPairs();
  private final CheckedPairs exactMatches = new CheckedPairs();
  private final OmissionCounter omissions;
  private final RequirementCheck requirements;
  private final ReadCheck reads;
  private final OfferedSteps offered;
  private final UntoldChoices untold;
  private final Declarations declared;
  private final Endings endings;
  private final InternalStepUse internalUse;
  private final StallCheck stalls;
  private final FurtherSteps.Notation notation;
  private final Optional<StateGraph> graph;
  private final SortedMap<String, String> unsupported;
  private final Set<ActionCall> boundedCalls = new HashSet<>();
  private final Collection<ModelState> untoldStarts;
  private final SortedSet<String> observed = new TreeSet<>();
  private final Set<String> shownVariables = new HashSet<>();
  private final Set<String> namedActions = new HashSet<>();
  private final Set<String> takenActions = new HashSet<>();
  private final SortedMap<String, Long> leftOut = new TreeMap<>();
  private Optional<String> falseBeyondBounds = Optional.empty();
  private Optional<String> undecided = Optional.empty();
  private Map.@Nullable Entry<List<Object>, PossibleStates> lastStart;
  private boolean hasThrownEarlyFailure;
  private boolean hasTellingAnswer;
  private boolean hasStepBeyondBounds;
  private boolean hasGivenUp;
  private boolean expectsInternalActions;

  /**
   * Returns the context for a graph.
   *
   * @param graph the graph to walk, without the actions that the code does not support
   * @param calls the calls of the whole model
   */
  public static TrialContext ofGraph(
      CodeUnderTest code, TrialRules rules, StateGraph graph, Collection<ActionCall> calls)
      throws SpecException {
    return new TrialContext(code, rules, Optional.of(graph), calls, /* keepsToBounds= */ true);
  }

  /** Returns the context for walks without a graph. */
  public static TrialContext ofWalks(CodeUnderTest code, TrialRules rules, boolean keepsToBounds)
      throws SpecException {
    return new TrialContext(code, rules, Optional.empty(), List.of(), keepsToBounds);
  }

  private TrialContext(
      CodeUnderTest code,
      TrialRules rules,
      Optional<StateGraph> graph,
      Collection<ActionCall> calls,
      boolean keepsToBounds)
      throws SpecException {
    this.bound = rules.bound();
    this.model = bound.model();
    this.code = code;
    this.graph = graph;
    this.typed = code.typed();
    this.freedom = rules.options().freedom();
    this.declared = rules.declared();
    this.notation = rules.notation();
    this.unsupported = rules.unsupported();
    this.internalUse =
        new InternalStepUse(
            declared.expected().stream()
                .filter(declared.uncalled()::contains)
                .collect(Collectors.toSet()));
    this.endings = new Endings(model.spec(), declared);
    this.requirements = new RequirementCheck(model);
    boolean isExact = unsupported.isEmpty() && !StateGraph.mergesStates(model.spec());
    this.space =
        new StateSpace(
            model,
            declared.internal(),
            requirements,
            keepsToBounds,
            graph.isEmpty()
                ? MAX_CACHED_WALK_STATES
                : declared.isEmpty() ? MAX_CACHED_PATH_STATES : MAX_CACHED_GRAPH_STATES,
            graph.map(explored -> new ExploredGraph(explored, isExact)));
    this.untoldStarts = rules.isToldStart() ? List.of() : space.allStarts();
    this.universe = new LinkedHashSet<>(calls);
    universe.removeIf(call -> !isCallable(call.name()));
    if (!model.unbounded().boundedActions().isEmpty()) {
      boundedCalls.addAll(calls);
    }
    // Actions that the model disables or the code does not support never count as beyond a bound.
    this.leftOutActions = new TreeSet<>(model.unbounded().actionLabels());
    universe.forEach(call -> leftOutActions.remove(call.name()));
    this.observations =
        Observations.of(model.spec(), model.spec().initialStates())
            .reportingUndefined(why -> undefined = Optional.of(why));
    this.places = new DefinedPlaces(model.spec());
    this.omissions = new OmissionCounter(model.spec().variables());
    this.reads = graph.map(ReadCheck::new).orElseGet(ReadCheck::new);
    this.offered = new OfferedSteps(model, code, declared);
    this.untold = new UntoldChoices(bound, code);
    universe.forEach(offered::recordAllowed);
    for (String action : model.spec().actionLabels()) {
      if (isCallable(action) && code.names(action)) {
        namedActions.add(action);
      }
      if (isNamedByCode(action) || (isCallable(action) && !declared.endingsOf(action).isEmpty())) {
        offered.include(action);
      }
    }
    this.triesForbiddenSteps = rules.options().probe();
    this.stalls = new StallCheck(this, code);
  }

  /** Returns whether the code can be asked to take an action. */
  public boolean isCallable(String action) {
    return !unsupported.containsKey(action) && !declared.uncalled().contains(action);
  }

  /** Throws at the start of the first path if the code has already failed while it was bound. */
  void throwEarlyFailure() throws CodeFailure {
    if (!hasThrownEarlyFailure && bound.earlyFailure().isPresent()) {
      hasThrownEarlyFailure = true;
      throw bound.earlyFailure().get();
    }
  }

  /** Returns whether the model omits the steps of an action, which the code may yet offer. */
  boolean isOmitted(String action) {
    return bound.leftOut().contains(action);
  }

  /** Returns whether a walk without a graph has to end, because too many states fit it. */
  public boolean hasTooManyStates(TrialWalk walk) {
    // Many states may fit from the very start if the code makes choices of its own.
    return graph.isEmpty() && followsPaths() && walk.states().size() > MAX_WALK_STATES;
  }

  /** Returns whether the code has a method for an action, or lists it. */
  boolean isNamedByCode(String action) {
    return namedActions.contains(action);
  }

  /** Returns whether the code is not told in which of several initial states it has to begin. */
  public boolean choosesStart() {
    return untoldStarts.size() > 1;
  }

  /** Returns whether each path of the graph is a sequence of calls from a known state. */
  public boolean followsPaths() {
    return declared.isEmpty() && !choosesStart();
  }

  /** Returns the states in which the code may begin if it is asked to begin in {@code start}. */
  Collection<ModelState> possibleStarts(ModelState start) {
    return untoldStarts.isEmpty() ? List.of(start) : untoldStarts;
  }

  /**
   * Returns the states that fit the first observation, which most paths share with the last one.
   */
  PossibleStates statesAtStart(ModelState given, SortedMap<Place, LoggedValue> observed)
      throws SpecException {
    List<Object> key = untoldStarts.isEmpty() ? List.of(observed, given) : List.of(observed);
    if (lastStart == null || !lastStart.getKey().equals(key)) {
      lastStart =
          Map.entry(
              key, PossibleStates.atStart(this, usualScope(), possibleStarts(given), observed));
    }
    return lastStart.getValue();
  }

  /** Returns the extent of the search that follows each answer. */
  private PossibleStates.Scope usualScope() {
    return new PossibleStates.Scope(
        !space.keepsToBounds(),
        graph.isPresent()
            ? widestScope().maxStates()
            : Math.max(MAX_WALK_STATES + 1, untoldStarts.size()));
  }

  /** Returns the extent of the search that must fail before the code is blamed. */
  PossibleStates.Scope widestScope() {
    return new PossibleStates.Scope(
        true, MAX_POSSIBLE_STATES + graph.map(StateGraph::states).orElse(untoldStarts.size()));
  }

  Declarations declared() {
    return declared;
  }

  InternalStepUse internalUse() {
    return internalUse;
  }

  StallCheck stalls() {
    return stalls;
  }

  /** Records that the code had every chance to take its internal actions. */
  public void expectInternalActions() {
    expectsInternalActions = true;
  }

  Endings endings() {
    return endings;
  }

  /** Returns whether the method of an action returns nothing, and so cannot say how it ended. */
  boolean isWithoutAnswer(ActionRules rules) {
    return typed.isPresent() && !rules.acceptsExactly();
  }

  /** Records why it is unknown whether the spec explains an answer of the code. */
  void recordUndecided(String reason) {
    recordExcused(reason);
    giveUp();
  }

  /** Records why an answer was not judged. Other paths may still show a certain difference. */
  void recordExcused(String reason) {
    undecided = undecided.or(() -> Optional.of(reason));
  }

  void giveUp() {
    hasGivenUp = true;
  }

  /** Returns whether the drive has met an answer that it could neither explain nor blame. */
  public boolean isUndecided() {
    return undecided.isPresent();
  }

  /** Returns whether such an answer has made further paths too costly or useless. */
  public boolean hasGivenUp() {
    return hasGivenUp;
  }

  void recordStepBeyondBounds() {
    hasStepBeyondBounds = true;
  }

  void recordFalseBeyondBounds(String condition) {
    falseBeyondBounds = Optional.of(condition);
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

  /** Records the reads that neither a forbidden step nor a return value has tested. */
  public void recordUntestedReads(boolean hasProbed) {
    reads.recordNoProbes(
        call ->
            isCallable(call.name())
                && rules(call).outputs().isEmpty()
                && (!hasProbed || (rules(call).onlyIfAllowed() && rules(call).acceptsExactly())));
  }

  /** Returns whether {@code calls} has the call, possibly with other outputs. */
  public boolean isAmong(ActionCall call, Set<ActionCall> calls) {
    if (calls.contains(call)) {
      return true;
    }
    ActionRules rules = rules(call);
    return !rules.outputs().isEmpty()
        && calls.stream().anyMatch(other -> rules.haveSameInputs(call, other));
  }

  public Freedom freedom() {
    return freedom;
  }

  /** Returns every call that the code can be asked to take. */
  public Set<ActionCall> universe() {
    return universe;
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
    summary.hasTellingAnswer = hasTellingAnswer;
    summary.model = model.name();
    summary.observed = List.copyOf(observed);
    summary.neverObserved = neverObserved();
    typed.ifPresent(
        driver ->
            summary.withoutField = neverObserved().stream().filter(driver::lacksField).toList());
    summary.freedom = freedom;
    summary.unsupported = unsupported;
    summary.findings =
        summary.findings.stream()
            .map(found -> FurtherSteps.explain(this, found, notation))
            .toList();
    summary.declared = declared;
    summary.hasTakenSteps = hasStepBeyondBounds || (!followsPaths() && !takenActions.isEmpty());
    summary.refusals = leftOut;
    summary.causes = causes;
    summary.warnings.addAll(warnings());
  }

  /** Records that the code has given an answer that code which does nothing would not give. */
  void recordTellingAnswer() {
    hasTellingAnswer = true;
  }

  private List<Diagnostic> warnings() {
    List<Diagnostic> warnings = new ArrayList<>(reads.warnings());
    warnings.addAll(offered.warnings());
    warnings.addAll(stalls.warnings(expectsInternalActions ? internalUse.untaken() : Set.of()));
    internalUse.warningAboutCalled(this::isCallable).ifPresent(warnings::add);
    warnings.addAll(omissions.warnings(observed));
    places
        .onlyThroughDefinitions(observed)
        .map(ResultCode.UNOBSERVED_VARIABLE::with)
        .ifPresent(warnings::add);
    warnings.addAll(requirements.warnings());
    typed.ifPresent(driver -> warnings.addAll(driver.warnings()));
    undecided.map(ResultCode.UNDECIDED_STEP::with).ifPresent(warnings::add);
    falseBeyondBounds.ifPresent(
        condition ->
            warnings.add(
                ResultCode.VIOLATION_BEYOND_BOUNDS.with(
                    condition
                        + " is false in a state beyond the bounds of the model that fits the code;"
                        + " raise the bounds to see the run, or walk withinBounds()")));
    // A view or a symmetry weakens only a graph.
    warnings.addAll(graph.isPresent() ? DriveWarnings.ofGraph(model) : DriveWarnings.ofSpec(model));
    return warnings;
  }

  public List<String> neverObserved() {
    return model.spec().variables().stream()
        .filter(
            name -> observed.stream().noneMatch(shown -> places.variablesOf(shown).contains(name)))
        .toList();
  }

  public SortedMap<String, Long> leftOut() {
    return leftOut;
  }

  public void recordLeftOut(String action) {
    leftOut.merge(action, 1L, Long::sum);
  }

  Wildcard wildcard() {
    return declared.wildcard();
  }

  DefinedPlaces places() {
    return places;
  }

  /**
   * Records which variables and definitions an answer shows, and returns it with its places
   * resolved.
   */
  Answer recordObserved(Answer answer) throws DriverException {
    if (hasOnlyKnownVariables(answer)) {
      return answer;
    }
    SortedMap<Place, LoggedValue> resolved = resolve(answer.state());
    resolved.keySet().forEach(place -> observed.add(Application.nameIn(place.variable())));
    shownVariables.addAll(observed);
    shownVariables.retainAll(model.spec().variables());
    return new Answer(answer.reply(), resolved);
  }

  /** Returns whether an answer has nothing to resolve or to record, as nearly all answers do. */
  @SuppressWarnings("ReferenceEquality") // comparing would cost more than the loop
  private boolean hasOnlyKnownVariables(Answer answer) {
    Object places =
        code.identify(answer.state()) instanceof ShownState shown ? shown.places() : answer.state();
    if (places == lastResolved) {
      return true;
    }
    for (Place place : answer.state().keySet()) {
      if (!shownVariables.contains(place.variable())) {
        return false;
      }
    }
    lastResolved = places;
    return true;
  }

  /** Resolves the places that name definitions, and rejects those that the spec does not have. */
  public SortedMap<Place, LoggedValue> resolve(SortedMap<Place, LoggedValue> seen)
      throws DriverException {
    List<String> variables = model.spec().variables();
    for (Place place : seen.keySet()) {
      if (!observed.contains(place.variable())
          && !variables.contains(place.variable())
          && !places.isDefinition(place.variable())) {
        throw new DriverException(
            place
                + " is observed, but the spec has no variable "
                + place.variable()
                + Nearest.to(place.variable(), variables)
                    .or(() -> Nearest.to(place.variable(), places.stateFunctions()))
                    .map(near -> " (did you mean " + near + "?)")
                    .orElse(""),
            "Its variables are: " + String.join(", ", variables) + ".");
      }
    }
    try {
      return places.resolve(seen);
    } catch (IllegalArgumentException e) {
      throw new DriverException(String.valueOf(e.getMessage()), "");
    }
  }

  /** Forgets the definitions that had no value on earlier paths. */
  void beginPath() {
    undefined = Optional.empty();
  }

  /** Rejects a finding that may be due to a state in which an observed definition has no value. */
  void requireDefinedValues() throws DriverException {
    if (undefined.isPresent()) {
      throw new DriverException(
          undefined.get(), "Give the definition a value in every state, for example with IF.");
    }
  }

  /** Returns whether a state agrees with the observed values. */
  public boolean fits(SortedMap<Place, LoggedValue> seen, ModelState state) {
    if (state.isKnownToFit(code.identify(seen))) {
      return true;
    }
    Map<String, TlaValue> there = space.values(state);
    SortedMap<Place, LoggedValue> compared = wildcard().mask(seen, there);
    for (Map.Entry<Place, LoggedValue> entry : compared.entrySet()) {
      Place place = entry.getKey();
      TlaValue value = there.get(place.variable());
      if (place.path().isEmpty() && value != null) {
        if (!matches(entry.getValue(), value)) {
          return false;
        }
      } else {
        return observations.agree(compared, state.bounded());
      }
    }
    state.recordFitting(code.identify(seen));
    return true;
  }

  private boolean matches(LoggedValue logged, TlaValue value) {
    if (!(logged instanceof LoggedValue.Fields || logged instanceof LoggedValue.Items)) {
      return logged.matches(value);
    }
    if (!matching.contains(logged, value)) {
      if (!logged.matches(value)) {
        return false;
      }
      matching.add(logged, value);
    }
    return true;
  }

  /** Returns pairs of a shown value and the spec's value whose match is known to lose nothing. */
  CheckedPairs exactMatches() {
    return exactMatches;
  }

  /** Returns the differences between a state and the observed values. */
  public List<Difference> differences(SortedMap<Place, LoggedValue> seen, SpecState state) {
    return observations.differences(
        wildcard().token().isEmpty() ? seen : wildcard().mask(seen, state.values()), state);
  }

  /** Returns the calls that the spec allows in a state, ignoring the model's bounds. */
  public Set<ActionCall> allowed(ModelState state) throws SpecException {
    Set<ActionCall> known = state.allowed;
    if (known == null) {
      known = space.steps(state).keySet();
      if (!boundedCalls.isEmpty()) {
        // The bounds could not be removed from the spec, but they must not restrict the code.
        known = new LinkedHashSet<>(known);
        for (ActionCall call : universe) {
          if (!known.contains(call) && isBeyondBounds(state, call)) {
            known.add(call);
          }
        }
      }
      state.allowed = known;
    }
    return known;
  }

  /** Returns whether a call may do something where the spec allows {@code allowed}. */
  public boolean mayTake(ActionCall call, Set<ActionCall> allowed) {
    return isAmong(call, allowed)
        || (endings.hasAny(call)
            && allowed.stream().anyMatch(other -> endings.allows(call, rules(call), other)));
  }

  /** Returns whether the code must refuse a call where the spec allows {@code allowed}. */
  public boolean forbids(ActionCall call, Set<ActionCall> allowed) {
    return !mayTake(call, allowed) && !freedom.mayAccept().containsKey(call.name());
  }

  /**
   * Returns whether a call is made although {@code allowed} lacks it: because it may end as another
   * action, or to see that the code refuses it.
   */
  public boolean isTriedAnyway(ActionCall call, Set<ActionCall> allowed) {
    return forbids(call, allowed)
        ? triesForbiddenSteps
        : !isAmong(call, allowed) && mayTake(call, allowed);
  }

  private boolean isWantedOffer(ActionCall call, Set<ActionCall> allowed) {
    return isTriedAnyway(call, allowed) && (!rules(call).onlyIfAllowed() || mayTake(call, allowed));
  }

  /**
   * Returns the calls that may be tried although some states do not allow them: those that other
   * states allow, and those that the next-state relation offers in these.
   */
  public Collection<ActionCall> callsToTry(List<ModelState> states, Set<ActionCall> allowed)
      throws SpecException {
    if (!triesForbiddenSteps && declared.endings().isEmpty()) {
      return universe;
    }
    Set<ActionCall> offers = new LinkedHashSet<>();
    for (ModelState state : states.subList(0, Math.min(states.size(), MAX_OFFERING_STATES))) {
      offers.addAll(offered.in(state.unbounded, call -> isWantedOffer(call, allowed)));
    }
    return offers.isEmpty() ? universe : Stream.concat(universe.stream(), offers.stream()).toList();
  }

  /** Occasionally returns a call that the next-state relation only offers in a walk. */
  public Optional<ActionCall> drawOfferedCall(TrialWalk walk) throws SpecException {
    if ((!triesForbiddenSteps && declared.endings().isEmpty()) || !offered.isDue()) {
      return Optional.empty();
    }
    Set<ActionCall> allowed = walk.allowed();
    return offered.draw(
        walk.statesAtNextCall().getLast().unbounded, call -> isWantedOffer(call, allowed));
  }

  /** Prepares a call of a script, so that its answer is judged as in the drive that printed it. */
  public void prepareReplay(TrialWalk walk, ActionCall call) throws SpecException {
    if (isAmong(call, walk.allowed())) {
      offered.recordAllowed(call);
    } else if (forbids(call, walk.allowed()) || mayTake(call, walk.allowed())) {
      offered.prepareReplay(walk.statesAtNextCall().getLast().unbounded, call);
    }
  }

  public OfferedSteps offered() {
    return offered;
  }

  /**
   * Records which of its targets a call has reached, if it has choices that the code is not told.
   */
  void recordChoices(ActionCall call, List<Candidate> after) throws SpecException {
    if (!untold.concerns(call)) {
      return;
    }
    for (Candidate end : after) {
      Candidate step = end;
      while (step.isInternal && step.parent != null) {
        step = step.parent;
      }
      if (step.parent != null
          && call.equals(step.call)
          && space.steps(step.parent.state, call).size() > 1) {
        untold.record(step.parent.state.bounded(), call, step.state.bounded());
      }
    }
  }

  /** Returns the warnings about steps that stayed untaken because the code lacks a choice. */
  public List<Diagnostic> untoldChoices() {
    return untold.warnings();
  }

  /** Returns whether a state has a step that the code must be able to take for a call. */
  boolean isRequired(ModelState state, ActionCall call) throws SpecException {
    ActionRules rules = rules(call);
    if (rules.outputs().isEmpty()) {
      return space.hasRequiredStep(state, call);
    }
    for (ActionCall same : space.steps(state).keySet()) {
      if (rules.haveSameInputs(call, same) && space.hasRequiredStep(state, same)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether a call has a step in a state that changes nothing. What a {@code VIEW} hides
   * counts only if the code shows it.
   */
  boolean mayStutter(ModelState state, ActionCall call, SortedMap<Place, LoggedValue> seen)
      throws SpecException {
    for (Transition step : space.steps(state, call)) {
      if (space.stutters(state, step)
          && (!fits(seen, state) || fits(seen, space.target(state, step)))) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether only a bound that could not be removed from the spec excludes a call. */
  boolean isBeyondBounds(ModelState state, ActionCall call) throws SpecException {
    Spec spec = model.unbounded();
    return !spec.boundedActions().isEmpty() && spec.isBeyondBounds(state.unbounded, call);
  }

  /** Returns whether such a bound excludes a step that the code may take without being asked. */
  boolean hasUnaskedStepBeyondBounds(ModelState state) throws SpecException {
    Set<String> unasked = declared.needingNoCall();
    for (ActionCall call : boundedCalls) {
      if (unasked.contains(call.name()) && isBeyondBounds(state, call)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the calls that the spec allows in a state, but the bounds of the model exclude.
   *
   * @param isExplored whether the graph has steps from the state; otherwise all calls are excluded
   */
  public Set<ActionCall> beyondBounds(ModelState state, boolean isExplored) throws SpecException {
    Set<ActionCall> beyond = new LinkedHashSet<>();
    for (ActionCall call : allowed(state)) {
      if (!(isExplored && space.hasRequiredStep(state, call))
          && !leftOutActions.contains(call.name())
          && isCallable(call.name())) {
        beyond.add(call);
      }
    }
    return beyond;
  }
}
