package dev.lockstep.driver.internal.judge;

import dev.lockstep.driver.DriverException;
import dev.lockstep.driver.Finding;
import dev.lockstep.driver.Finding.Kind;
import dev.lockstep.driver.internal.ActionRules;
import dev.lockstep.driver.internal.TypedSteps;
import dev.lockstep.driver.internal.code.CodeFailure;
import dev.lockstep.driver.internal.code.CodeUnderTest;
import dev.lockstep.driver.internal.code.CodeUnderTest.Answer;
import dev.lockstep.driver.internal.code.CodeUnderTest.Reply;
import dev.lockstep.kit.internal.LoggedCalls;
import dev.lockstep.kit.internal.Texts;
import dev.lockstep.mapping.internal.translation.SpecWords;
import dev.lockstep.observation.Difference;
import dev.lockstep.observation.Observations;
import dev.lockstep.observation.internal.SpecSample;
import dev.lockstep.observation.internal.TolerantComparison;
import dev.lockstep.observation.internal.TolerantComparison.Tolerance;
import dev.lockstep.paths.Replay;
import dev.lockstep.tlc.ActionCall;
import dev.lockstep.tlc.Conjunct;
import dev.lockstep.tlc.ModelChecker.TraceStep;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecState;
import dev.lockstep.tlc.SpecStep;
import dev.lockstep.tlc.internal.explanation.FalseConjuncts;
import dev.lockstep.trace.LoggedCall;
import dev.lockstep.trace.LoggedValue;
import dev.lockstep.trace.Place;
import dev.lockstep.trace.ValuePattern;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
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
import java.util.stream.Stream;

/**
 * One run of an implementation in lockstep with its spec. Several states of the spec may match the
 * observed values. The walk tracks all of them (its <i>belief</i>) until an observation tells them
 * apart.
 */
public final class TrialWalk {

  private static final String NOT_ASKED =
      "the adapter answered that it is not applicable, so the code was not asked";

  private static final String SPEC_FAULT_SUFFIX = "; the spec has the same fault.";

  private static final List<String> TRUNCATED_SEARCH_NOTE =
      List.of(
          "The code may have left the bounds of the model unnoticed. Only "
              + Texts.count(UnboundedRun.MAX_STATES, "state")
              + " outside them were tried; let the adapter show more variables.");

  /** The number of initial states from which default values are inferred. */
  private static final int MAX_STARTS = 64;

  private final TrialContext context;
  private final CodeUnderTest code;
  private final StateSpace space;
  private final List<ActionCall> calls = new ArrayList<>();
  private final List<Integer> states = new ArrayList<>();
  private final Set<Integer> refusals = new HashSet<>();
  private final UnboundedRun unbounded;
  private SortedSet<Integer> belief = new TreeSet<>();
  private boolean leftOpen;
  private boolean refused;

  public TrialWalk(TrialContext context, CodeUnderTest code) {
    this.context = context;
    this.code = code;
    this.space = context.space();
    this.unbounded = new UnboundedRun(context);
  }

  /** The result of asking the code to take a step. */
  public enum StepOutcome {
    /** The code took the step, and the spec allows it. */
    TAKEN,
    /**
     * Nothing changed: the code refused a stuttering step, or accepted a forbidden step without
     * effect.
     */
    WITHOUT_EFFECT,
    /** The code correctly refused the step. */
    REFUSED,
    /** The spec forbids the step, and the code could not be asked to take it. */
    NOT_APPLICABLE,
    /** The code used a declared freedom or left the model's bounds, so the walk cannot continue. */
    LEFT_OPEN
  }

  /** Returns the numbers of the states that the spec can be in. */
  public SortedSet<Integer> belief() {
    return belief;
  }

  /** Returns the calls so far. */
  public List<ActionCall> calls() {
    return List.copyOf(calls);
  }

  /** Returns the latest call, with the values that the code returned. */
  public ActionCall lastCall() {
    return calls.getLast();
  }

  /** Returns the initial state of the walk. */
  public int firstState() {
    return states.getFirst();
  }

  /**
   * Returns whether the code used a freedom or left the bounds, after which its state is unknown.
   */
  public boolean isLeftOpen() {
    return leftOpen;
  }

  /** Returns whether the code used its freedom to refuse a step. */
  public boolean isRefused() {
    return refused;
  }

  /** Starts in an initial state. */
  public void start(int state) throws FindingException, DriverException, SpecException {
    belief = new TreeSet<>(Set.of(state));
    states.add(state);
    Answer answer;
    try {
      answer = code.init(values(state));
    } catch (CodeFailure e) {
      throw failed(e, Optional.empty());
    }
    context.recordObserved(answer.state().keySet());
    if (!context.fits(answer.state(), state)) {
      rejectOtherRepresentation(answer, currentStates());
      throw wrongStart(
          answer,
          fitsAnotherStart(answer.state())
              ? "The spec has several initial states: the code has to start in the given one."
              : "");
    }
    rejectDuplicates(answer);
    context.omissions().recordAnswer(Optional.empty(), answer.state(), values(state));
    Optional<String> violated = space.violatedAtStart(state);
    if (violated.isPresent()) {
      throw wrongStart(
          answer, "Init allows this state, but it violates " + violated.get() + SPEC_FAULT_SUFFIX);
    }
  }

  private FindingException wrongStart(Answer answer, String message) throws SpecException {
    return new FindingException(
        new Finding(
            Kind.INITIAL_STATE,
            run(),
            Optional.empty(),
            differences(answer.state(), belief),
            Optional.of(values(belief.first())),
            answer.state(),
            Optional.empty(),
            List.of(),
            message,
            List.of(),
            true));
  }

  private boolean fitsAnotherStart(SortedMap<Place, LoggedValue> observed) throws SpecException {
    for (int state = 0; state < space.initialStates(); state++) {
      if (context.fits(observed, state)) {
        return true;
      }
    }
    return false;
  }

  /** Asks the code to take a step, which the spec may or may not allow, and checks the result. */
  public StepOutcome take(ActionCall asked)
      throws FindingException, DriverException, SpecException {
    ActionRules rules = context.rules(asked);
    if (rules.onlyIfAllowed() && !context.isAmong(asked, context.allowed(belief))) {
      return StepOutcome.NOT_APPLICABLE;
    }
    Answer answer;
    try {
      answer = code.step(asked);
    } catch (CodeFailure e) {
      throw failed(e, Optional.of(asked));
    }
    ActionCall call =
        answer.reply() == Reply.TAKEN && !rules.outputs().isEmpty()
            ? ReturnedValues.complete(
                asked,
                rules,
                code.typed().orElseThrow().returned(),
                context.allowed(belief),
                context.model().spec())
            : asked;
    if (isRefusalByNull(call, answer)) {
      call = asked;
      answer = new Answer(Reply.REFUSED, answer.state());
    }
    SortedSet<Integer> targets = targets(call);
    context.recordObserved(answer.state().keySet());
    unbounded.add(belief, call, answer);
    StepOutcome outcome =
        answer.reply() == Reply.TAKEN
            ? checkAccepted(call, targets, answer)
            : checkRefused(call, targets, answer);
    if (outcome != StepOutcome.LEFT_OPEN) {
      rejectDuplicates(answer);
      context.omissions().recordAnswer(Optional.of(call), answer.state(), values(belief.first()));
    }
    return outcome;
  }

  /**
   * Returns whether a null is a permitted refusal, and no result. A driver may name a value for
   * null only for the sake of its variables, so a null can mean either.
   */
  private boolean isRefusalByNull(ActionCall call, Answer answer) throws SpecException {
    if (answer.reply() != Reply.TAKEN
        || code.typed().filter(TypedSteps::mayHaveRefused).isEmpty()
        || context.allowed(belief).contains(call)) {
      return false;
    }
    for (int state : fitting(belief, answer.state())) {
      if (context.freedom().mayRefuse().containsKey(call.name())
          || !context.isAmong(call, context.allowed(Set.of(state)))) {
        return true;
      }
    }
    return false;
  }

  /** Throws a finding, unless the code is right and has only left the bounds of the model. */
  private StepOutcome failUnlessBeyondBounds(Finding finding)
      throws FindingException, SpecException {
    requireExplanation(finding, Set.of());
    leftOpen = true;
    return StepOutcome.LEFT_OPEN;
  }

  /** Checks the configuration's invariants and properties in a step that the spec allows. */
  private void checkRequirements(ActionCall call, SortedSet<Integer> fitting, Answer answer)
      throws FindingException, SpecException {
    RequirementCheck check = context.requirements();
    if (check.isEmpty()) {
      return;
    }
    List<Optional<String>> candidates = new ArrayList<>();
    for (int state : belief) {
      candidates.addAll(space.violatedBy(state, call, fitting));
      // Like TLC, check a state outside the constraints, too.
      if (fitting.isEmpty()) {
        Spec spec = context.model().spec();
        for (SpecStep step : spec.successors(spec.state(values(state)), Replay.only(call))) {
          if (step.action().equals(call)
              && context.differences(answer.state(), step.target()).isEmpty()) {
            candidates.add(check.violatedBy(space.state(state), step.target()));
          }
        }
      }
    }
    Optional<String> violated = check.certainViolation(candidates);
    if (violated.isEmpty()) {
      return;
    }
    if (!fitting.isEmpty() && !space.mergesStates() && unbounded.explainsAnswers(fitting)) {
      // The code may be outside the bounds, where the condition need not be violated.
      check.recordUncertain(violated.get());
    } else {
      throw new FindingException(
          Findings.withKind(
              finding(Kind.FORBIDDEN, call, fitting, answer.state(), Optional.empty()),
              Kind.FORBIDDEN,
              "Next allows it, but it violates " + violated.get() + SPEC_FAULT_SUFFIX));
    }
  }

  private StepOutcome checkAccepted(ActionCall call, SortedSet<Integer> targets, Answer answer)
      throws FindingException, DriverException, SpecException {
    SortedSet<Integer> fitting = fitting(targets, answer.state());
    if (!fitting.isEmpty()) {
      checkRequirements(call, fitting, answer);
      context.takenActions().add(call.name());
      move(call, fitting);
      return StepOutcome.TAKEN;
    }
    SortedSet<Integer> same = fitting(belief, answer.state());
    if (targets.isEmpty() && !same.isEmpty() && !context.rules(call).acceptsExactly()) {
      // A step that changes nothing is a stuttering step, which the spec always allows.
      if (context.forbids(call, context.allowed(belief))) {
        context.reads().recordDeviation(call, /* isAccepted= */ true);
      }
      move(call, same);
      return StepOutcome.WITHOUT_EFFECT;
    }
    if (targets.isEmpty()
        && context.freedom().mayAccept().containsKey(call.name())
        && (context.rules(call).outputs().isEmpty()
            || !context.isAmong(call, context.allowed(belief)))) {
      leftOpen = true;
      return StepOutcome.LEFT_OPEN;
    }
    List<SpecState> everywhere = context.targets(call, belief);
    for (SpecState target : everywhere) {
      if (context.differences(answer.state(), target).isEmpty()) {
        // The step leads out of the bounds of the model.
        checkRequirements(call, fitting, answer);
        context.omissions().recordAnswer(Optional.of(call), answer.state(), context.values(target));
        leftOpen = true;
        return StepOutcome.LEFT_OPEN;
      }
    }
    if (everywhere.isEmpty() && context.isBeyondBounds(call, belief)) {
      // Only a bound of the model excludes the step, so there is no state to compare with.
      leftOpen = true;
      return StepOutcome.LEFT_OPEN;
    }
    if (targets.isEmpty() && !context.rules(call).acceptsExactly()) {
      rejectOtherRepresentation(answer, currentStates());
    }
    if (everywhere.isEmpty()) {
      return failUnlessBeyondBounds(
          Findings.withKind(
              finding(Kind.FORBIDDEN, call, targets, answer.state(), falseConjunct(call)),
              Kind.FORBIDDEN,
              ReturnedValues.explain(call, context.rules(call), context.allowed(belief))));
    }
    for (SpecState target : everywhere) {
      Optional<String> mistake =
          code.typed().flatMap(driver -> driver.whyUnobservable(target.values()));
      if (mistake.isPresent()) {
        throw new DriverException(mistake.get(), "");
      }
    }
    rejectOtherRepresentation(answer, everywhere);
    Finding other = finding(Kind.OTHER_STATE, call, targets, answer.state(), Optional.empty());
    return failUnlessBeyondBounds(
        targets.isEmpty() ? withOutcomesBeyondBounds(other, answer.state(), everywhere) : other);
  }

  /** Throws if a typed driver's list repeats an element where the spec's set would hide that. */
  private void rejectDuplicates(Answer answer) throws DriverException, SpecException {
    if (code.typed().isEmpty()) {
      return;
    }
    Map<String, TlaValue> state = values(belief.first());
    for (Map.Entry<Place, LoggedValue> shown : answer.state().entrySet()) {
      if (Duplicates.areHidden(shown.getValue(), state.get(shown.getKey().variable()))) {
        throw new DriverException(
            ("%s repeats an element in %s, where the spec has a set. If the code may keep"
                    + " duplicates, show a Set of the elements")
                .formatted(shown.getKey(), Observations.cut(shown.getValue())),
            "");
      }
    }
  }

  private List<SpecState> currentStates() throws SpecException {
    List<SpecState> current = new ArrayList<>();
    for (int state : belief) {
      current.add(context.model().unbounded().state(values(state)));
    }
    return current;
  }

  /**
   * Throws if a typed driver differs from an expected state only by omitting default entries, or by
   * the types of its values. Other drivers state their values themselves, so every difference
   * counts for them.
   */
  private void rejectOtherRepresentation(Answer answer, List<SpecState> expected)
      throws DriverException, SpecException {
    if (code.typed().isEmpty()) {
      return;
    }
    Spec spec = context.model().unbounded();
    List<SpecState> starts = new ArrayList<>();
    for (int state = 0; state < Math.min(space.initialStates(), MAX_STARTS); state++) {
      starts.add(spec.state(values(state)));
    }
    SpecSample sample = new SpecSample(spec, starts, () -> SpecWords.strings(spec));
    rejectIfTolerated(
        answer,
        expected,
        new TolerantComparison(sample, Tolerance.ARRAYS_AS_MAPS),
        "%s is shown as %s, which omits default values of the spec's %s, or writes them"
            + " differently. Show them as the spec does, or name the value of a missing key with"
            + " @Variable(absent = ...)");
    rejectIfTolerated(
        answer,
        expected,
        new TolerantComparison(sample, Tolerance.values()),
        "%s is shown as %s, which has other types or fields than the spec's %s. Convert it in a"
            + " method with @Variable");
  }

  /**
   * Throws {@code message}, with a place and its two values, if a comparison accepts the answer.
   */
  private void rejectIfTolerated(
      Answer answer, List<SpecState> expected, TolerantComparison comparison, String message)
      throws DriverException {
    for (SpecState state : expected) {
      List<Difference> differences = context.differences(answer.state(), state);
      if (!differences.isEmpty()
          && answer.state().entrySet().stream()
              .allMatch(
                  shown ->
                      context.differences(new TreeMap<>(Map.ofEntries(shown)), state).isEmpty()
                          || comparison.matches(
                              new ValuePattern.Is(shown.getValue()), shown.getKey(), state))) {
        Difference first = differences.getFirst();
        throw new DriverException(
            message.formatted(first.place(), first.logged(), first.spec()), "");
      }
    }
  }

  private Finding withOutcomesBeyondBounds(
      Finding finding, SortedMap<Place, LoggedValue> observed, List<SpecState> wanted) {
    List<SpecState> nearestFirst =
        wanted.stream()
            .sorted(Comparator.comparingInt(state -> context.differences(observed, state).size()))
            .toList();
    return Findings.withOutcomes(
        finding,
        nearestFirst.stream().map(context::values).distinct().toList(),
        context.differences(observed, nearestFirst.getFirst()));
  }

  private StepOutcome checkRefused(ActionCall call, SortedSet<Integer> targets, Answer answer)
      throws FindingException, DriverException, SpecException {
    SortedSet<Integer> same = fitting(belief, answer.state());
    if (same.isEmpty()) {
      if (targets.isEmpty()) {
        rejectOtherRepresentation(answer, currentStates());
      }
      return failUnlessBeyondBounds(
          finding(Kind.CHANGED_BY_REFUSAL, call, belief, answer.state(), Optional.empty()));
    }
    SortedSet<Integer> staying = new TreeSet<>();
    for (int state : same) {
      if (mayRefuseIn(state, call)) {
        staying.add(state);
      }
    }
    if (!staying.isEmpty()) {
      move(call, staying);
      refusals.add(states.size() - 1);
      if (enabledEverywhere(call)) {
        context.reads().recordDeviation(call, /* isAccepted= */ false);
      }
      if (!targets.isEmpty()) {
        return StepOutcome.WITHOUT_EFFECT;
      }
      return answer.reply() == Reply.REFUSED ? StepOutcome.REFUSED : StepOutcome.NOT_APPLICABLE;
    }
    if (context.freedom().mayRefuse().containsKey(call.name())) {
      context.recordLeftOut(call.name());
      leftOpen = true;
      refused = true;
      return StepOutcome.LEFT_OPEN;
    }
    Finding finding = finding(Kind.REFUSED, call, targets, answer.state(), Optional.empty());
    return failUnlessBeyondBounds(
        answer.reply() == Reply.REFUSED
            ? finding
            : Findings.withKind(finding, Kind.REFUSED, NOT_ASKED));
  }

  private boolean mayRefuseIn(int state, ActionCall call) throws SpecException {
    if (context.rules(call).refusesExactly()) {
      return !context.isAmong(call, space.calls(state));
    }
    SortedSet<Integer> targets = space.targets(state, call);
    return targets.isEmpty() || targets.contains(state);
  }

  /**
   * Asks the code which steps it would accept, and compares them with the spec in both directions.
   * Returns false if no comparison was possible.
   */
  public boolean askEnabled() throws FindingException, DriverException, SpecException {
    Optional<List<LoggedCall>> offers;
    try {
      offers = code.enabled();
    } catch (CodeFailure e) {
      throw failed(e, Optional.empty());
    }
    if (offers.isEmpty()) {
      return false;
    }
    Set<ActionCall> allowed = context.allowed(belief);
    for (LoggedCall offer : offers.get()) {
      if (allowed.stream().noneMatch(call -> LoggedCalls.matches(offer, call))
          && !context.freedom().mayAccept().containsKey(offer.action())) {
        return failOffersUnlessBeyondBounds(offered(offer));
      }
    }
    for (ActionCall call : possibleCalls()) {
      boolean offered = offers.get().stream().anyMatch(offer -> LoggedCalls.matches(offer, call));
      if (!offered
          && enabledEverywhere(call)
          && Collections.disjoint(targets(call), belief)
          && !context.freedom().mayRefuse().containsKey(call.name())) {
        return failOffersUnlessBeyondBounds(
            finding(Kind.NOT_OFFERED, call, targets(call), new TreeMap<>(), Optional.empty()));
      }
    }
    return true;
  }

  /** Throws a finding, or returns false if the code may be outside the bounds of the model. */
  private boolean failOffersUnlessBeyondBounds(Finding finding)
      throws FindingException, SpecException {
    requireExplanation(finding, belief);
    return false;
  }

  private void requireExplanation(Finding finding, Set<Integer> inside)
      throws FindingException, SpecException {
    if (!unbounded.explainsAnswers(inside)) {
      throw new FindingException(
          unbounded.wasCut() ? Findings.withDetails(finding, TRUNCATED_SEARCH_NOTE) : finding);
    }
  }

  private Finding offered(LoggedCall offer) throws SpecException {
    Optional<ActionCall> call =
        context.universe().stream().filter(known -> LoggedCalls.matches(offer, known)).findFirst();
    Finding finding =
        finding(
            Kind.OFFERED,
            call.orElse(new ActionCall(offer.action(), List.of())),
            new TreeSet<>(),
            new TreeMap<>(),
            call.isPresent() ? falseConjunct(call.get()) : Optional.empty());
    return call.isPresent()
        ? finding
        : Findings.withKind(finding, Kind.OFFERED, "it offers " + offer);
  }

  // ------------------------------------------------------------- the spec's side

  private void move(ActionCall call, SortedSet<Integer> to) {
    belief = to;
    calls.add(call);
    states.add(to.first());
  }

  private SortedSet<Integer> targets(ActionCall call) throws SpecException {
    SortedSet<Integer> targets = new TreeSet<>();
    for (int state : belief) {
      targets.addAll(space.targets(state, call));
    }
    return targets;
  }

  private boolean enabledEverywhere(ActionCall call) throws SpecException {
    for (int state : belief) {
      if (space.targets(state, call).isEmpty()) {
        return false;
      }
    }
    return true;
  }

  /** Returns the calls that the state space has in any state that the spec can be in. */
  public Set<ActionCall> possibleCalls() throws SpecException {
    Set<ActionCall> known = new LinkedHashSet<>();
    for (int state : belief) {
      known.addAll(space.calls(state));
    }
    return known;
  }

  private SortedSet<Integer> fitting(
      SortedSet<Integer> candidates, SortedMap<Place, LoggedValue> observed) throws SpecException {
    SortedSet<Integer> fitting = new TreeSet<>();
    for (int state : candidates) {
      if (context.fits(observed, state)) {
        fitting.add(state);
      }
    }
    return fitting;
  }

  private Map<String, TlaValue> values(int state) throws SpecException {
    return context.values(state);
  }

  // ------------------------------------------------------------- findings

  /** Returns the run so far, in terms of the spec. */
  public List<TraceStep> run() throws SpecException {
    List<TraceStep> run = new ArrayList<>();
    for (int i = 0; i < states.size(); i++) {
      run.add(
          new TraceStep(
              i == 0 ? Optional.empty() : Optional.of(calls.get(i - 1)), values(states.get(i))));
    }
    return run;
  }

  private FindingException failed(CodeFailure failure, Optional<ActionCall> call)
      throws SpecException {
    boolean mayRefuse = call.isPresent() && !context.isAmong(call.get(), context.allowed(belief));
    context.causes().compute(call, (step, earlier) -> failure.getCause());
    List<String> details = new ArrayList<>(failure.details());
    call.stream().flatMap(this::nameRemarks).forEach(details::add);
    if (failure.timedOut()) {
      details.add(
          code.typed().isPresent()
              ? "If the code is only slow, raise stepTimeout."
              : "If the code is only slow, raise --step-timeout, or stepTimeoutMillis in JUnit.");
    } else if (mayRefuse && code.typed().isPresent()) {
      details.add(
          "If this exception refuses the step, list its class in refusedBy of @Action or @Query. A"
              + " class without annotations needs a driver that calls it from such methods, and"
              + " shows its state with @Variable.");
    }
    return new FindingException(
        new Finding(
            failure.timedOut() ? Kind.TIMED_OUT : Kind.CODE_FAILED,
            run(),
            call,
            List.of(),
            Optional.empty(),
            new TreeMap<>(),
            mayRefuse ? falseConjunct(call.get()) : Optional.empty(),
            mayRefuse ? List.copyOf(context.allowed(belief)) : List.of(),
            String.valueOf(failure.getMessage()),
            details,
            false,
            List.of(),
            context.aliases(),
            refusals));
  }

  private Finding finding(
      Kind kind,
      ActionCall call,
      Set<Integer> wanted,
      SortedMap<Place, LoggedValue> observed,
      Optional<Conjunct> guard)
      throws SpecException {
    context.crossCheck(belief);
    List<Map<String, TlaValue>> outcomes = new ArrayList<>();
    for (int state : nearestFirst(observed, wanted)) {
      outcomes.add(values(state));
    }
    return new Finding(
        kind,
        run(),
        Optional.of(call),
        observed.isEmpty() ? List.of() : differences(observed, wanted),
        outcomes.stream().findFirst(),
        observed,
        guard,
        List.copyOf(context.allowed(belief)),
        "",
        nameRemarks(call).toList(),
        false,
        kind == Kind.CHANGED_BY_REFUSAL ? outcomes.subList(0, 1) : outcomes,
        context.aliases(),
        refusals);
  }

  /** Returns a remark if the step has no name of its own in the spec. */
  private Stream<String> nameRemarks(ActionCall call) {
    return context.isUnnamed(call)
        ? Stream.of(
            call.name()
                + " is the next-state relation: this step is a part of it that has no name in the"
                + " spec.")
        : Stream.empty();
  }

  private List<Integer> nearestFirst(SortedMap<Place, LoggedValue> observed, Set<Integer> wanted)
      throws SpecException {
    Map<Integer, Integer> distances = new LinkedHashMap<>();
    for (int state : wanted) {
      distances.put(state, context.differences(observed, state).size());
    }
    return distances.entrySet().stream()
        .sorted(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .toList();
  }

  private List<Difference> differences(SortedMap<Place, LoggedValue> observed, Set<Integer> wanted)
      throws SpecException {
    List<Integer> nearest = nearestFirst(observed, wanted);
    return nearest.isEmpty() ? List.of() : context.differences(observed, nearest.getFirst());
  }

  private Optional<Conjunct> falseConjunct(ActionCall call) throws SpecException {
    Spec spec = context.model().unbounded();
    SpecState state = spec.state(values(belief.first()));
    return FalseConjuncts.nearest(spec.explain(state, Replay.only(call)));
  }
}
