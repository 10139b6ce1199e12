package dev.lockstep.driver.internal.judge;

import dev.lockstep.common.internal.text.TextFormats;
import dev.lockstep.driver.internal.ActionRules;
import dev.lockstep.driver.internal.TypedSteps;
import dev.lockstep.driver.internal.Wildcard;
import dev.lockstep.driver.internal.code.CodeFailure;
import dev.lockstep.driver.internal.code.CodeUnderTest;
import dev.lockstep.driver.internal.code.CodeUnderTest.Answer;
import dev.lockstep.driver.internal.code.CodeUnderTest.Reply;
import dev.lockstep.driver.internal.code.JavaImplementation;
import dev.lockstep.driver.internal.contract.DriverException;
import dev.lockstep.driver.internal.contract.Finding;
import dev.lockstep.driver.internal.contract.Finding.Kind;
import dev.lockstep.driver.internal.judge.StallCheck.Rest;
import dev.lockstep.kit.internal.LoggedCalls;
import dev.lockstep.kit.internal.Texts;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.SpecStep;
import dev.lockstep.trace.internal.LoggedCall;
import dev.lockstep.trace.internal.LoggedValue;
import dev.lockstep.trace.internal.Place;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One run of the code in lockstep with its spec. The walk asks the code, and lets {@link
 * PossibleStates} explain each answer. It normally follows only the paths within the bounds of the
 * model. The code may have left them unnoticed, so all answers are judged again without the bounds
 * before the code is blamed.
 */
public final class TrialWalk {

  private static final String NOT_ASKED =
      "the adapter answered that it is not applicable, so the code was not asked";
  private static final String SPEC_FAULT_SUFFIX = "; the spec has the same fault.";

  /** The search that recognises a last step out of the bounds, which is the usual case. */
  private static final PossibleStates.Scope LAST_STEP = new PossibleStates.Scope(true, 200);

  /** A search that was cut off can no longer blame the code, so it ends after this many states. */
  private static final int MAX_EFFORT_AFTER_CUT = 200_000;

  private final TrialContext context;
  private final CodeUnderTest code;
  private final StateSpace space;
  private final RepresentationErrors representation;
  private final int start;
  private final List<Exchange> exchanges = new ArrayList<>();
  private SortedMap<Place, LoggedValue> firstObserved = new TreeMap<>();
  private @Nullable PossibleStates possible;
  private List<ModelState> states = List.of();
  private FindingWriter findings;
  private boolean leftOpen;
  private boolean refused;
  private boolean isExcused;
  private boolean hasEnded;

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

  /** Prepares a walk from the initial state with the index {@code start}. */
  public TrialWalk(TrialContext context, CodeUnderTest code, int start) {
    this.context = context;
    this.code = code;
    this.space = context.space();
    this.representation = new RepresentationErrors(context, code);
    this.start = start;
    this.findings = startingIn(space.starts().get(start));
  }

  /** Returns the states that fit the last observation, which are none before the start. */
  public List<ModelState> states() {
    return states;
  }

  /** Returns the states in which the code may be when it carries out the next call. */
  public List<ModelState> statesAtNextCall() throws SpecException {
    return statesOf(possible().closure());
  }

  /** Returns the initial states of the paths that explain the walk. */
  public List<ModelState> initialStates() {
    List<Candidate> roots = new ArrayList<>();
    for (Candidate candidate : possible().candidates()) {
      Candidate root = candidate;
      while (root.parent != null) {
        root = root.parent;
      }
      roots.add(root);
    }
    return statesOf(roots);
  }

  /**
   * Returns the end of the path that all explanations of the walk share. If they do not even share
   * a start, no path could ever be certain, so the ends of all are returned.
   */
  public Collection<Candidate> coveredPaths() {
    Set<Candidate> ends = new HashSet<>(possible == null ? List.of() : possible.candidates());
    while (ends.size() > 1) {
      int depth = ends.stream().mapToInt(end -> end.depth).max().orElseThrow();
      if (depth == 0) {
        return possible().candidates();
      }
      ends =
          ends.stream()
              .map(end -> end.depth == depth ? end.parent : end)
              .collect(Collectors.toSet());
    }
    return ends;
  }

  /** Returns the calls that some possible state allows, ignoring the model's bounds. */
  public Set<ActionCall> allowed() throws SpecException {
    List<Candidate> closure = possible().closure();
    if (closure.size() == 1) {
      return context.allowed(closure.getFirst().state);
    }
    Set<ActionCall> all = new LinkedHashSet<>();
    for (Candidate candidate : closure) {
      all.addAll(context.allowed(candidate.state));
    }
    return all;
  }

  /** Returns the calls that the code must be able to take in some possible state. */
  public Set<ActionCall> possibleCalls() throws SpecException {
    Set<ActionCall> calls = new LinkedHashSet<>();
    for (Candidate candidate : possible().closure()) {
      calls.addAll(space.requiredSteps(candidate.state).keySet());
    }
    return calls;
  }

  /** Returns the latest call, with the values that the code returned. */
  public ActionCall lastCall() {
    return findings.calls().getLast();
  }

  /** Returns the index of the initial state in which the code was asked to begin. */
  public int firstState() {
    return start;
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

  /** Returns whether the walk ended at a call that perhaps should not have been made. */
  public boolean isExcused() {
    return isExcused;
  }

  /** Starts the code. */
  public void start() throws FindingException, DriverException, SpecException {
    ModelState given = space.starts().get(start);
    Answer answer;
    try {
      context.stalls().prepare(space.values(given));
      context.throwEarlyFailure();
      answer = code.init(space.values(given));
    } catch (CodeFailure e) {
      throw new FindingException(findings.failed(e, Optional.empty(), Set.of()));
    }
    context.beginPath();
    answer = context.recordObserved(answer);
    firstObserved = answer.state();
    PossibleStates first = context.statesAtStart(given, firstObserved);
    if (first.hasSoundState() && context.stalls().isNeeded()) {
      Rest rest =
          awaitRest(
              Optional.empty(),
              new Rest(firstObserved, first),
              (observed, ignoresBounds) ->
                  ignoresBounds
                      ? PossibleStates.atStart(
                          context, context.widestScope(), context.possibleStarts(given), observed)
                      : context.statesAtStart(given, observed));
      answer = new Answer(answer.reply(), rest.observed());
      firstObserved = rest.observed();
      first = rest.states();
    }
    possible = first;
    states = statesOf(first.candidates());
    if (!first.hasSoundState()) {
      context.requireDefinedValues();
      PossibleStates wide = first.isComplete() ? first : atStart(context.widestScope());
      if (wide.hasSoundState() || wide.wasCut()) {
        Answer shown = answer;
        leaveOpen(wide, () -> wrongStart(shown, wide));
        return;
      }
      throw new FindingException(wrongStart(answer, wide));
    }
    findings = new FindingWriter(context, code, first.candidates());
    recordAnswer(Optional.empty(), answer, first);
  }

  private PossibleStates atStart(PossibleStates.Scope scope) throws SpecException {
    return PossibleStates.atStart(
        context, scope, context.possibleStarts(space.starts().get(start)), firstObserved);
  }

  private Finding wrongStart(Answer answer, PossibleStates fitting)
      throws DriverException, SpecException {
    if (!fitting.candidates().isEmpty()) {
      Candidate broken = fitting.candidates().getFirst();
      return new FindingWriter(context, code, List.of(broken))
          .wrongStart(
              firstObserved,
              "Init allows this state, but it violates " + broken.violation + SPEC_FAULT_SUFFIX);
    }
    List<ModelState> starts = List.copyOf(context.possibleStarts(space.starts().get(start)));
    representation.rejectOtherRepresentation(answer, starts);
    ModelState nearest =
        Collections.min(
            starts,
            Comparator.comparingInt(
                state -> context.differences(firstObserved, state.bounded()).size()));
    boolean fitsAnother =
        space.starts().stream().anyMatch(state -> context.fits(firstObserved, state));
    return startingIn(nearest)
        .wrongStart(
            firstObserved,
            fitsAnother
                ? "The spec has several initial states: the code has to start in the given one."
                : "");
  }

  private FindingWriter startingIn(ModelState state) {
    return new FindingWriter(context, code, List.of(Candidate.start(state)));
  }

  /** Asks the code to take a step, which the spec may or may not allow, and checks the result. */
  public StepOutcome take(ActionCall asked)
      throws FindingException, DriverException, SpecException {
    ActionRules rules = context.rules(asked);
    if (rules.onlyIfAllowed() && !context.mayTake(asked, allowed())) {
      return StepOutcome.NOT_APPLICABLE;
    }
    Answer answer;
    try {
      answer = context.offered().step(asked);
    } catch (CodeFailure e) {
      return fail(asked, e);
    }
    answer = context.recordObserved(answer);
    // Code that does nothing can accept every step, so only refusals and results say something.
    if (answer.reply() == Reply.REFUSED
        || (answer.reply() == Reply.TAKEN
            ? !rules.outputs().isEmpty()
            : code.typed().isPresent())) {
      context.recordTellingAnswer();
    }
    Exchange exchange = read(asked, rules, answer);
    PossibleStates next = possible().after(exchange);
    if (next.hasSoundState() && context.stalls().isNeeded()) {
      Exchange answered = exchange;
      Rest rest =
          awaitRest(
              Optional.of(exchange.call()),
              new Rest(answer.state(), next),
              (observed, ignoresBounds) ->
                  (ignoresBounds ? judgeWithoutBounds() : possible())
                      .after(answered.withObserved(observed)));

      answer = new Answer(answer.reply(), rest.observed());
      exchange = exchange.withObserved(rest.observed());
      next = rest.states();
    }
    if (!next.hasSoundState()) {
      context.requireDefinedValues();
      checkUnexplained(exchange, answer, next);
      leftOpen = true;
      return StepOutcome.LEFT_OPEN;
    }
    if (!exchange.returned().isEmpty()) {
      representation.rejectLossyResults(exchange, allowed());
    }
    StepOutcome outcome = classify(exchange, next);
    possible = next;
    states = statesOf(next.candidates());
    recordLosses(exchange, next);
    exchanges.add(exchange);
    findings.add(exchange.call(), !exchange.isAccepted(), next.candidates());
    recordAnswer(Optional.of(exchange.call()), answer, next);
    return outcome;
  }

  /** Lets the code take the fair internal steps that are due, and blames it if it does not. */
  private Rest awaitRest(Optional<ActionCall> call, Rest answer, StallCheck.Judge judge)
      throws FindingException, DriverException, SpecException {
    Rest rest;
    try {
      rest = context.stalls().await(call, answer, judge);
    } catch (CodeFailure e) {
      throw new FindingException(findings.failed(e, call, call.isEmpty() ? Set.of() : allowed()));
    }

    if (rest.overdue().isEmpty()) {
      return rest;
    }
    List<ModelState> wanted = new ArrayList<>();
    for (FairSteps.Due due : rest.overdue()) {
      wanted.add(space.target(due.from(), due.step()));
    }
    Finding finding;
    if (call.isPresent()) {
      findings.showOriginOfNearest(rest.states().candidates(), rest.observed());
      finding =
          findings.difference(
              Kind.STALLED,
              call.get(),
              wanted.stream().distinct().toList(),
              rest.observed(),
              Set.of());
    } else {
      finding =
          new FindingWriter(context, code, rest.states().candidates())
              .wrongStart(rest.observed(), "");
    }
    throw new FindingException(
        Findings.withKind(
            finding,
            Kind.STALLED,
            "The spec requires a step of %s, but nothing happened within the step timeout of %s. Look for a lost wake-up."
                .formatted(
                    String.join(" or ", StallCheck.actionsOf(rest.overdue())),
                    JavaImplementation.seconds(code.stepTimeout()))));
  }

  /** Ends a walk that has found no difference. The code may still fail while it is closed. */
  public void end() throws FindingException, DriverException, SpecException {
    hasEnded = true;
    try {
      code.endPath();
    } catch (CodeFailure e) {
      if (!isExcused) {
        throw new FindingException(findings.failed(e, Optional.empty(), Set.of()));
      }
    }
  }

  /** Returns whether {@link #end} was called, so that a finding comes from there. */
  public boolean hasEnded() {
    return hasEnded;
  }

  /** Blames the code for a failure, unless it may have been called against its declaration. */
  private StepOutcome fail(ActionCall call, CodeFailure failure)
      throws FindingException, SpecException {
    if (!mayBeMisplaced(call)) {
      throw new FindingException(findings.failed(failure, Optional.of(call), allowed()));
    }
    excuse(String.valueOf(failure.getMessage()));
    if (failure.timedOut()) {
      // Each further path could take as long.
      context.giveUp();
    }
    return StepOutcome.LEFT_OPEN;
  }

  /** Returns whether a call must be allowed, but is not in a state that the code may be in. */
  private boolean mayBeMisplaced(ActionCall call) throws SpecException {
    if (context.rules(call).onlyIfAllowed()) {
      for (ModelState state : states()) {
        if (!context.mayTake(call, context.allowed(state))) {
          return true;
        }
      }
    }
    return false;
  }

  /** Ends the walk without a verdict after a call that may have been misplaced. */
  private void excuse(String problem) {
    leftOpen = true;
    isExcused = true;
    context.recordExcused(
        ("%s after %s, but the spec may forbid this call in the state that the code was in. That"
                + " depends on internal steps or on variables that are not shown. Let the method"
                + " refuse the step instead of setting onlyIfAllowed, or show more variables")
            .formatted(
                problem,
                exchanges.isEmpty() ? "the start" : TextFormats.count(exchanges.size(), "step")));
  }

  private Exchange read(ActionCall asked, ActionRules rules, Answer answer) throws SpecException {
    Wildcard wildcard = context.wildcard();
    if (answer.reply() != Reply.TAKEN || rules.outputs().isEmpty()) {
      return new Exchange(asked, rules, answer.reply(), List.of(), answer.state(), wildcard);
    }
    TypedSteps driver = code.typed().orElseThrow();
    Set<ActionCall> allowed = allowed();
    for (int i = 0; i < rules.outputs().size(); i++) {
      int position = rules.outputs().get(i);
      driver.fitResult(
          i,
          () ->
              allowed.stream()
                  .filter(step -> rules.haveSameInputs(asked, step))
                  .map(step -> step.arguments().get(position))
                  .toList());
    }
    ActionCall call =
        ReturnedValues.complete(
            asked, rules, driver.returned(), allowed, context.model().spec(), wildcard);
    Exchange result =
        new Exchange(call, rules, Reply.TAKEN, driver.returned(), answer.state(), wildcard);
    if (!driver.mayHaveRefused() || possible().after(result).hasSoundState()) {
      return result;
    }
    // A driver may name a value for null only for the sake of its variables, so null can refuse.
    Exchange refusal =
        new Exchange(asked, rules, Reply.REFUSED, List.of(), answer.state(), wildcard);
    boolean isFree =
        !allowed.contains(call)
            && context.freedom().mayRefuse().containsKey(call.name())
            && !possible().fitting(answer.state()).isEmpty();
    return isFree || possible().after(refusal).hasSoundState() ? refusal : result;
  }

  /** Returns what an answer that the spec explains amounts to, and counts it for the warnings. */
  private StepOutcome classify(Exchange exchange, PossibleStates next) throws SpecException {
    ActionCall call = exchange.call();
    boolean isIdle = space.hasView() && context.reads().looksLikeRead(call);
    if (isIdle && changesVariable(call)) {
      context.reads().recordHiddenWrite(call);
      isIdle = false;
    }
    if (next.hasTakenStep()) {
      if (exchange.isAccepted()) {
        context.takenActions().add(call.name());
        context.recordChoices(call, next.candidates());
      }
      return StepOutcome.TAKEN;
    }
    if (exchange.isAccepted()) {
      if (context.forbids(call, allowed())) {
        context.reads().recordDeviation(call, /* isAccepted= */ true);
      }
      return StepOutcome.WITHOUT_EFFECT;
    }
    int requiring = 0;
    for (Candidate candidate : possible().closure()) {
      requiring += context.isRequired(candidate.state, call) ? 1 : 0;
    }
    if (requiring == possible().closure().size()) {
      if (isIdle) {
        context.reads().recordIdleRefusal(call);
      } else {
        context.reads().recordDeviation(call, /* isAccepted= */ false);
      }
    }
    if (requiring > 0) {
      return StepOutcome.WITHOUT_EFFECT;
    }
    return exchange.reply() == Reply.REFUSED ? StepOutcome.REFUSED : StepOutcome.NOT_APPLICABLE;
  }

  /** Returns whether a call may now change a variable, even if the {@code VIEW} hides it. */
  private boolean changesVariable(ActionCall call) throws SpecException {
    for (Candidate candidate : possible().closure()) {
      for (Transition step : context.space().steps(candidate.state, call)) {
        if (!step.reached.equals(candidate.state.unbounded)) {
          return true;
        }
      }
    }
    return false;
  }

  private void recordAnswer(Optional<ActionCall> call, Answer answer, PossibleStates after)
      throws DriverException {
    ModelState state = after.candidates().getFirst().state;
    boolean isKnown = state.isKnownToFit(code.identify(answer.state()));
    if (!isKnown || !state.isShownExactly) {
      representation.rejectLossyMatch(state);
      boolean isWhole = context.omissions().recordAnswer(call, answer.state(), space.values(state));
      state.isShownExactly = isKnown && isWhole;
      if (state.isShownExactly) {
        // No later visit needs the values, unless the code shows others.
        state.values = null;
      }
    }
    recordDoubts(after);
  }

  private void recordLosses(Exchange exchange, PossibleStates after) {
    // A typed driver cannot omit a value, and a call that had no effect need not repeat the state.
    if (code.typed().isEmpty() && exchange.isAccepted()) {
      SortedMap<Place, LoggedValue> before = firstObserved;
      for (Exchange earlier : exchanges.reversed()) {
        if (earlier.isAccepted()) {
          before = earlier.observed();
          break;
        }
      }
      if (!before.keySet().equals(exchange.observed().keySet())) {
        context
            .omissions()
            .recordLosses(
                exchange.call(),
                before,
                exchange.observed(),
                space.values(after.candidates().getFirst().state));
      }
    }
  }

  /** Records the conditions that are false on some of the paths that explain the answers. */
  private void recordDoubts(PossibleStates states) {
    for (int i = 0; i < states.candidates().size(); i++) {
      Candidate candidate = states.candidates().get(i);
      if (candidate.violation != null) {
        context.requirements().recordUncertain(candidate.violation);
      } else if (candidate.falseBeyondBounds != null) {
        context.recordFalseBeyondBounds(candidate.falseBeyondBounds);
      }
    }
  }

  /** Throws a finding, unless the code has used a freedom or may have left the bounds. */
  private void checkUnexplained(Exchange exchange, Answer answer, PossibleStates next)
      throws FindingException, DriverException, SpecException {
    if (next.candidates().isEmpty() && (usesFreedom(exchange) || tookInnerStep(exchange))) {
      return;
    }
    PossibleStates wide = next.isComplete() ? next : possible().copy(LAST_STEP).after(exchange);
    if (!wide.hasSoundState() && !next.isComplete()) {
      wide = judgeWithoutBounds().after(exchange);
    }
    PossibleStates last = wide;
    if (wide.hasSoundState() || wide.wasCut()) {
      leaveOpen(wide, () -> describe(exchange, answer, last));
      if (wide.hasSoundState()) {
        recordLosses(exchange, wide);
        if (exchange.isAccepted() && wide.hasTakenStep()) {
          context.recordStepBeyondBounds();
        }
        context
            .omissions()
            .recordAnswer(
                Optional.of(exchange.call()),
                answer.state(),
                space.values(wide.candidates().getFirst().state));
      }
    } else if (wide.candidates().isEmpty() && mayBeMisplaced(exchange.call())) {
      excuse("the spec does not explain the answer to " + exchange.call());
    } else if (!wide.candidates().isEmpty() || !isBehindFixedBound(exchange)) {
      throw new FindingException(describe(exchange, answer, wide));
    }
  }

  /**
   * Returns whether an accepted call fits a step that belongs to its action, but that is labelled
   * with an action inside it. The paths take that step through the inner action's method.
   */
  private boolean tookInnerStep(Exchange exchange) throws SpecException {
    if (!exchange.isAccepted()) {
      return false;
    }
    for (ModelState state : statesAtNextCall()) {
      for (SpecStep step : context.model().unbounded().successors(state.unbounded)) {
        // The first call is the next-state relation, to which every step belongs.
        if (!step.action().name().equals(exchange.call().name())
            && step.calls().lastIndexOf(exchange.call()) > 0
            && context.differences(exchange.observed(), step.target()).isEmpty()) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean usesFreedom(Exchange exchange) throws SpecException {
    ActionCall call = exchange.call();
    if (exchange.isAccepted()) {
      if (!context.freedom().mayAccept().containsKey(call.name())) {
        return false;
      }
      for (Candidate candidate : possible().candidates()) {
        if (!context.isRequired(candidate.state, call)) {
          return true;
        }
      }
      return false;
    }
    refused =
        context.freedom().mayRefuse().containsKey(call.name())
            && !possible().fitting(exchange.observed()).isEmpty();
    if (refused) {
      context.recordLeftOut(call.name());
    }
    return refused;
  }

  /**
   * Returns whether a bound that is part of the spec leaves no state to compare the answer with.
   */
  private boolean isBehindFixedBound(Exchange exchange) throws SpecException {
    for (ModelState state : statesAtNextCall()) {
      if (context.hasUnaskedStepBeyondBounds(state)) {
        context.recordUndecided(
            "the answer to %s may rest on a declared step that a bound of the model excludes; move the bound into a CONSTRAINT"
                .formatted(exchange.call()));
        return true;
      }
      if (exchange.isAccepted()
          && space.steps(state, exchange.call()).isEmpty()
          && context.isBeyondBounds(state, exchange.call())) {
        return true;
      }
    }
    return false;
  }

  private PossibleStates judgeWithoutBounds() throws SpecException {
    PossibleStates states = atStart(context.widestScope());
    long effort = 0;
    for (Exchange exchange : exchanges) {
      effort += states.wasCut() ? states.closure().size() : 0;
      if (effort > MAX_EFFORT_AFTER_CUT) {
        return states.withoutCandidates();
      }
      states = states.after(exchange);
    }
    return states;
  }

  /** A description of a difference that is made only if it is needed. */
  private interface Suspicion {
    Finding describe() throws DriverException, SpecException;
  }

  /** Ends the walk after a wider search has explained the answers, or has been cut off. */
  private void leaveOpen(PossibleStates wide, Suspicion suspicion)
      throws DriverException, SpecException {
    leftOpen = true;
    if (wide.hasSoundState()) {
      recordDoubts(wide);
      return;
    }
    Finding finding = suspicion.describe();
    context.recordUndecided(
        Texts.format(
            "it seems that %s%s, but the spec can be in too many states to be sure (the limit is"
                + " %,d). Show more variables, or bound the steps that are not seen within the"
                + " spec",
            finding.kind().sentence(),
            finding
                .action()
                .map(
                    call ->
                        ", at " + call + " after " + TextFormats.count(exchanges.size(), "step"))
                .orElse(""),
            context.widestScope().maxStates()));
  }

  /** Describes an answer that the spec does not explain, or only with a violation. */
  private Finding describe(Exchange exchange, Answer answer, PossibleStates fitting)
      throws DriverException, SpecException {
    ActionCall call = exchange.call();
    SortedMap<Place, LoggedValue> observed = exchange.observed();
    if (!fitting.candidates().isEmpty()) {
      findings.showOriginOfNearest(fitting.candidates(), observed);
      return Findings.withKind(
          findings.difference(
              Kind.FORBIDDEN, call, statesOf(fitting.candidates()), observed, allowed()),
          Kind.FORBIDDEN,
          "Next allows it, but it violates "
              + fitting.candidates().getFirst().violation
              + SPEC_FAULT_SUFFIX);
    }
    List<ModelState> targets = statesOf(targets(possible(), call));
    if (!exchange.isAccepted()) {
      if (possible().fitting(observed).isEmpty()) {
        if (targets.isEmpty()) {
          representation.rejectOtherRepresentation(answer, states());
        }
        Candidate nearest = findings.showOriginOfNearest(possible().candidates(), observed);
        return findings.difference(
            Kind.CHANGED_BY_REFUSAL, call, List.of(nearest.state), observed, allowed());
      }
      Finding finding =
          findings.difference(
              Kind.REFUSED, call, shownTargets(call, observed), observed, allowed());
      return exchange.reply() == Reply.REFUSED
          ? finding
          : Findings.withKind(finding, Kind.REFUSED, NOT_ASKED);
    }
    if (targets.isEmpty()) {
      representation.rejectResultsInOtherOrder(exchange, allowed());
      if (!exchange.rules().acceptsExactly()) {
        representation.rejectOtherRepresentation(answer, states());
      }
      return Findings.withKind(
          findings.difference(Kind.FORBIDDEN, call, targets, observed, allowed()),
          Kind.FORBIDDEN,
          ReturnedValues.explain(call, exchange.rules(), allowed()));
    }
    representation.rejectUnobservable(targets);
    representation.rejectOtherRepresentation(answer, targets);
    return findings.difference(
        Kind.OTHER_STATE, call, shownTargets(call, observed), observed, allowed());
  }

  /** Chooses the state in which the run of a finding ends, and returns a call's targets from it. */
  private List<ModelState> shownTargets(ActionCall call, SortedMap<Place, LoggedValue> observed)
      throws SpecException {
    List<Candidate> all = targets(possible(), call);
    if (all.isEmpty() || !space.hasInternalSteps()) {
      return statesOf(all);
    }
    return statesOf(targets(possible().only(findings.showOriginOfNearest(all, observed)), call));
  }

  /** Returns the states that a call and the internal steps around it can lead to. */
  private static List<Candidate> targets(PossibleStates from, ActionCall call)
      throws SpecException {
    Exchange unobserved =
        new Exchange(
            call,
            new ActionRules(List.of(), true, true, false),
            Reply.TAKEN,
            List.of(),
            new TreeMap<>(),
            Wildcard.NONE);
    List<Candidate> inside = from.after(unobserved).candidates();
    return inside.isEmpty() ? from.copy(LAST_STEP).after(unobserved).candidates() : inside;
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
      throw new FindingException(findings.failed(e, Optional.empty(), Set.of()));
    }
    if (offers.isEmpty()) {
      return false;
    }
    context.recordTellingAnswer();
    Optional<Finding> difference = compareOffers(offers.get());
    if (difference.isEmpty()) {
      return true;
    }
    if (!possible().isComplete()) {
      PossibleStates wide = judgeWithoutBounds();
      if (wide.closure().size() > possible().closure().size() || wide.wasCut()) {
        // The code may be outside the bounds of the model.
        return false;
      }
    }
    throw new FindingException(difference.get());
  }

  private Optional<Finding> compareOffers(List<LoggedCall> offers) throws SpecException {
    Set<ActionCall> allowed = allowed();
    for (LoggedCall offer : offers) {
      if (allowed.stream().anyMatch(call -> LoggedCalls.matches(offer, call))
          || context.isOmitted(offer.action())
          || context.freedom().mayAccept().containsKey(offer.action())) {
        continue;
      }
      Optional<ActionCall> call =
          context.universe().stream()
              .filter(known -> LoggedCalls.matches(offer, known))
              .findFirst();
      if (call.isEmpty() || context.forbids(call.get(), allowed)) {
        Finding finding =
            findings.difference(
                Kind.OFFERED,
                call.orElse(new ActionCall(offer.action(), List.of())),
                List.of(),
                new TreeMap<>(),
                allowed);
        return Optional.of(
            call.isPresent()
                ? finding
                : Findings.withKind(finding, Kind.OFFERED, "it offers " + offer));
      }
    }
    for (ActionCall call : allowed) {
      if (offers.stream().noneMatch(offer -> LoggedCalls.matches(offer, call)) && mustOffer(call)) {
        return Optional.of(
            findings.difference(
                Kind.NOT_OFFERED,
                call,
                shownTargets(call, new TreeMap<>()),
                new TreeMap<>(),
                allowed));
      }
    }
    return Optional.empty();
  }

  private boolean mustOffer(ActionCall call) throws SpecException {
    if (!context.isCallable(call.name())
        || context.freedom().mayRefuse().containsKey(call.name())
        || context.endings().hasAny(call)) {
      return false;
    }
    for (ModelState state : statesAtNextCall()) {
      if (!context.isRequired(state, call) || context.mayStutter(state, call, new TreeMap<>())) {
        return false;
      }
    }
    return true;
  }

  private PossibleStates possible() {
    return Objects.requireNonNull(possible, "the walk has not started");
  }

  private static List<ModelState> statesOf(List<Candidate> candidates) {
    return candidates.size() == 1
        ? List.of(candidates.getFirst().state)
        : candidates.stream().map(Candidate::state).distinct().toList();
  }
}
