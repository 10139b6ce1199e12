package dev.lockstep.driver.internal.walk;

import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.driver.internal.StepScript;
import dev.lockstep.driver.internal.WalkPlan;
import dev.lockstep.driver.internal.code.CodeUnderTest;
import dev.lockstep.driver.internal.code.JavaImplementation;
import dev.lockstep.driver.internal.contract.DriverException;
import dev.lockstep.driver.internal.contract.Finding;
import dev.lockstep.driver.internal.contract.TrialOptions;
import dev.lockstep.driver.internal.judge.FindingException;
import dev.lockstep.driver.internal.judge.ModelState;
import dev.lockstep.driver.internal.judge.StateSpace;
import dev.lockstep.driver.internal.judge.TrialContext;
import dev.lockstep.driver.internal.judge.TrialRules;
import dev.lockstep.driver.internal.judge.TrialWalk;
import dev.lockstep.driver.internal.summary.DriveSummary;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.SpecState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Tests an implementation along random or given walks, without a state graph. {@link TrialWalk}
 * judges each step, as in a drive. The summary counts the steps that were taken, and has no totals
 * of the model.
 */
public final class WalkTrial {
  private static final long DEFAULT_STEPS = 50_000;

  /** A forbidden step is sought before one in this many steps. */
  private static final int FORBIDDEN_STEP_RATE = 4;

  private static final int MAX_KNOWN_CALLS = 256;

  private final CodeUnderTest code;
  private final TrialOptions options;
  private final WalkPlan plan;
  private final StateSpace space;
  private final Set<String> actions = new TreeSet<>();
  private final SortedMap<String, String> unsupported;
  private final TrialContext context;
  private final SplittableRandom random;
  private final long startNanos = System.nanoTime();
  private final SortedMap<String, Long> taken = new TreeMap<>();
  private final Set<String> changingActions = new HashSet<>();
  private final Set<Diagnostic> warnings = new LinkedHashSet<>();

  /** A sample of recent calls, which are tried again where the spec forbids them. */
  private final List<ActionCall> knownCalls = new ArrayList<>();

  /** The actions for whose results the spec has no values beyond the bounds of the model. */
  private final Set<String> boundedResults = new HashSet<>();

  private Optional<String> exhausted = Optional.empty();
  private TrialWalk walk;
  private long walks;
  private long steps;
  private long forbidden;
  private long notApplicable;
  private long beyondBounds;

  public WalkTrial(CodeUnderTest code, TrialRules rules, WalkPlan plan)
      throws DriverException, SpecException {
    this.code = code;
    this.options = rules.options();
    this.unsupported = rules.unsupported();
    this.plan = plan;
    this.context =
        TrialContext.ofWalks(
            code, rules, plan instanceof WalkPlan.Sample sample && sample.withinBounds());
    this.space = context.space();
    if (space.starts().isEmpty()) {
      throw new DriverException(
          "the model has no initial state", "Check Init and the constraints.");
    }
    context.model().spec().actionLabels().stream()
        .filter(context::isCallable)
        .forEach(actions::add);
    this.random = new SplittableRandom(options.seed());
    this.walk = new TrialWalk(context, code, 0);
  }

  /** Drives the code. */
  public DriveSummary run() throws DriverException, SpecException {

    Optional<Finding> finding = Optional.empty();
    try {
      switch (plan) {
        case WalkPlan.Sample sample -> walkRandomly(sample);
        case WalkPlan.Script script ->
            replay(StepScript.parse(script.lines(), context.model().spec().modelValues()));
      }
    } catch (FindingException e) {
      finding =
          Optional.of(
              plan instanceof WalkPlan.Script
                  ? e.finding()
                  : new WalkShrinker(context, code, walk, e.finding()).shrink());
    }
    code.finish();

    return summarize(finding);
  }

  private void replay(StepScript script) throws FindingException, DriverException, SpecException {
    if (script.start() < 0 || script.start() >= space.starts().size()) {
      throw new DriverException(
          "the model has no initial state #" + (script.start() + 1),
          "Replay the steps with the model that they were found in.");
    }
    for (ActionCall call : script.calls()) {
      if (!actions.contains(call.name())
          || context.model().spec().actions().getOrDefault(call.name(), List.of()).size()
              != call.arguments().size()) {
        throw new DriverException(
            "the model has no step " + call + " that the code supports",
            "The actions are: " + String.join(", ", actions) + ".");
      }
    }
    walks++;
    walk = new TrialWalk(context, code, script.start());
    walk.start();
    for (ActionCall call : script.calls()) {
      if (walk.isLeftOpen()) {
        warnings.add(
            ResultCode.INCOMPLETE_REPLAY.with(
                "the replay ended at step "
                    + steps
                    + ", which leaves the model or uses a declared freedom"));
        walk.end();
        return;
      }
      context.prepareReplay(walk, call);
      take(call);
    }
    if (!walk.isLeftOpen()) {
      walk.askEnabled();
    }
    walk.end();
  }

  private void walkRandomly(WalkPlan.Sample sample)
      throws FindingException, DriverException, SpecException {
    // Count the walks too, so that a spec without steps cannot cause an endless loop.
    while (walks < sample.steps().orElse(DEFAULT_STEPS) && mayContinue(sample)) {

      StepChooser chooser =
          new StepChooser(random, walks++, context.model().spec().variables(), sample.maxLength());
      walk = new TrialWalk(context, code, random.nextInt(space.starts().size()));
      walk.start();
      try {
        follow(chooser, sample);
      } catch (SpecException e) {
        if (isInside()) {
          throw e;
        }
        warnOfShortWalk(
            "the spec cannot be evaluated beyond the bounds of the model: "
                + String.valueOf(e.getMessage()).replaceAll("\\s+", " "));
      }
      walk.end();
    }
    if (steps == 0 && exhausted.isEmpty()) {
      exhausted = Optional.of("no step was tried");
    }
    taken.keySet().stream()
        .filter(action -> !changingActions.contains(action))
        .forEach(context.reads()::recordRead);
    context.recordUntestedReads(options.probe());
    context.expectInternalActions();
    warnings.addAll(context.untoldChoices());
    List<String> untaken =
        actions.stream().filter(action -> !context.takenActions().contains(action)).toList();
    if (!untaken.isEmpty()) {
      warnings.add(
          ResultCode.UNTAKEN_ACTION.with(
              "no walk took a step of "
                  + String.join(", ", untaken)
                  + ", so that code was not tested"));
    }
    unsupported.forEach(
        (action, reason) ->
            warnings.add(
                ResultCode.UNSUPPORTED_ACTION.with(
                    "the adapter does not support " + action + ": " + reason)));
  }

  private void follow(StepChooser chooser, WalkPlan.Sample sample)
      throws FindingException, DriverException, SpecException {
    while (!walk.isLeftOpen() && mayContinue(sample)) {
      if (context.hasTooManyStates(walk)) {
        warnOfShortWalk(
            "over "
                + TrialContext.MAX_WALK_STATES
                + " states fitted the observed values; show more variables");
        return;
      }
      if (options.probe() && !knownCalls.isEmpty() && random.nextInt(FORBIDDEN_STEP_RATE) == 0) {
        // Repeat the latest step often, because a missing guard against duplicates is common.
        ActionCall call =
            random.nextBoolean()
                ? knownCalls.getLast()
                : knownCalls.get(random.nextInt(knownCalls.size()));
        if (!context.rules(call).onlyIfAllowed()
            && (isInside() || !boundedResults.contains(call.name()))
            && context.forbids(call, walk.possibleCalls())) {
          if (!probe(call)) {
            return;
          }
          continue;
        }
      }
      Optional<ActionCall> offered = isInside() ? context.drawOfferedCall(walk) : Optional.empty();
      if (offered.isPresent()) {
        take(offered.get());
        continue;
      }
      Optional<ActionCall> next = choose(chooser);
      if (next.isEmpty()) {
        return;
      }
      if (!knownCalls.remove(next.get()) && knownCalls.size() == MAX_KNOWN_CALLS) {
        knownCalls.remove(random.nextInt(MAX_KNOWN_CALLS));
      }
      knownCalls.add(next.get());
      context.offered().recordAllowed(next.get());
      take(next.get());
    }
  }

  /** Chooses a call that a random one of the possible states allows. */
  private Optional<ActionCall> choose(StepChooser chooser) throws SpecException {
    List<ModelState> states = walk.statesAtNextCall();
    int first = random.nextInt(states.size());
    for (int i = 0; i < states.size(); i++) {
      ModelState state = states.get((first + i) % states.size());
      Map<ActionCall, List<SpecState>> possible = space.requiredSteps(state);
      Map<ActionCall, List<SpecState>> calls = new LinkedHashMap<>(possible);
      calls.keySet().removeIf(call -> !actions.contains(call.name()));
      for (ActionCall call : context.followsPaths() ? List.<ActionCall>of() : knownCalls) {
        // A call may be possible only because it can end as another action.
        if (!context.isAmong(call, possible.keySet()) && context.mayTake(call, possible.keySet())) {
          calls.put(call, List.of(state.bounded()));
        }
      }
      if (!calls.isEmpty()) {
        return chooser.next(state, calls);
      }
    }
    return Optional.empty();
  }

  /** Tries a forbidden step, and returns whether the walk can continue. */
  private boolean probe(ActionCall call) throws FindingException, DriverException, SpecException {
    try {
      take(call);
      return true;
    } catch (FindingException e) {
      Finding found = e.finding();
      if (isInside()
          || context.rules(call).outputs().isEmpty()
          || found.kind() != Finding.Kind.FORBIDDEN
          || found.falseConjunct().isPresent()) {
        throw e;
      }
      // No guard is false. Next draws the result from a set that suffices only within the bounds.
      boundedResults.add(call.name());
      warnings.add(
          ResultCode.SHORTENED_WALK.with(
              call.name()
                  + " was not fully tested beyond the bounds of the model, where Next has no step "
                  + found.action().orElseThrow()
                  + "; enlarge the set of its results"));
      return false;
    }
  }

  private boolean isInside() {
    return walk.states().stream().allMatch(ModelState::isInside);
  }

  private void take(ActionCall call) throws FindingException, DriverException, SpecException {
    List<ModelState> before = walk.states();
    steps++;
    TrialWalk.StepOutcome outcome = walk.take(call);
    if (outcome == TrialWalk.StepOutcome.TAKEN) {
      taken.merge(call.name(), 1L, Long::sum);
      beyondBounds += walk.states().getFirst().isInside() ? 0 : 1;
      if (!before.equals(walk.states())) {
        changingActions.add(call.name());
      }
    } else if (!walk.isLeftOpen() && !context.mayTake(call, walk.possibleCalls())) {
      forbidden++;
      notApplicable += outcome == TrialWalk.StepOutcome.NOT_APPLICABLE ? 1 : 0;
    }
  }

  private void warnOfShortWalk(String reason) {
    if (warnings.stream().noneMatch(warning -> warning.is(ResultCode.SHORTENED_WALK))) {
      warnings.add(ResultCode.SHORTENED_WALK.with("some walks ended early, because " + reason));
    }
  }

  private boolean mayContinue(WalkPlan.Sample sample) {
    if (steps >= sample.steps().orElse(DEFAULT_STEPS) || context.hasGivenUp()) {
      return false;
    }
    if (elapsed().compareTo(options.maxTime()) >= 0) {
      exhausted =
          Optional.of(
              "the limit of "
                  + JavaImplementation.seconds(options.maxTime())
                  + " was reached; raise withTimeLimit, or set fewer steps");
      return false;
    }
    return true;
  }

  private Duration elapsed() {
    return Duration.ofNanos(System.nanoTime() - startNanos);
  }

  private long stepsTaken() {
    return taken.values().stream().mapToLong(Long::longValue).sum();
  }

  private DriveSummary summarize(Optional<Finding> finding) {
    DriveSummary summary = new DriveSummary();
    taken.forEach(
        (action, count) -> summary.actions.put(action, new DriveSummary.Coverage(count, count)));
    summary.edges = stepsTaken();
    summary.paths = walks;
    summary.steps = steps;
    summary.forbiddenTried = forbidden;
    summary.notApplicable = notApplicable;
    summary.beyondTried = beyondBounds;

    summary.findings = finding.stream().toList();
    summary.cut = true;
    summary.exhausted = exhausted;
    summary.elapsed = elapsed();
    summary.driving = summary.elapsed;
    summary.otherWays = new DriveSummary.OtherWaysTaken(walks, steps, options.seed());
    context.addTo(summary);
    // The shortest run to a difference may consist of a single step that the code has to refuse.
    summary.hasTakenSteps |= plan instanceof WalkPlan.Script && forbidden > notApplicable;
    // The user has chosen the steps of a script, so it is a test that each of them succeeds.
    summary.hasTellingAnswer |=
        plan instanceof WalkPlan.Script
            && taken.keySet().stream()
                .map(action -> context.rules(new ActionCall(action, List.of())))
                .anyMatch(rules -> rules.acceptsExactly() && !rules.onlyIfAllowed());
    summary.warnings.addAll(warnings);
    return summary;
  }
}
