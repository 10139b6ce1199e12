package dev.lockstep.driver.internal.run;

import dev.lockstep.calls.internal.CallSpec;
import dev.lockstep.common.internal.result.Assessment;
import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.common.internal.result.ResultCode.Effect;
import dev.lockstep.driver.internal.Declarations;
import dev.lockstep.driver.internal.DriveProgress;
import dev.lockstep.driver.internal.ReplayedStep;
import dev.lockstep.driver.internal.StepScript;
import dev.lockstep.driver.internal.WalkPlan;
import dev.lockstep.driver.internal.binding.Binding;
import dev.lockstep.driver.internal.code.CodeFailure;
import dev.lockstep.driver.internal.code.CodeUnderTest;
import dev.lockstep.driver.internal.code.PipedImplementation;
import dev.lockstep.driver.internal.contract.DriverException;
import dev.lockstep.driver.internal.contract.Freedom;
import dev.lockstep.driver.internal.cover.GraphTrial;
import dev.lockstep.driver.internal.judge.FurtherSteps;
import dev.lockstep.driver.internal.judge.TlaCallSpec;
import dev.lockstep.driver.internal.judge.TrialRules;
import dev.lockstep.driver.internal.summary.DriveSummary;
import dev.lockstep.driver.internal.summary.DriveWarnings;
import dev.lockstep.driver.internal.walk.ScenarioTrial;
import dev.lockstep.driver.internal.walk.WalkTrial;
import dev.lockstep.kit.internal.Budget;
import dev.lockstep.kit.internal.Texts;
import dev.lockstep.paths.internal.BoundedModel;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.tlc.internal.sessions.InspectableSpec;
import dev.lockstep.trace.internal.Scenario;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Carries out one {@link DriveRequest}, and assesses what it has found. */
final class DriveEngine {

  /** The number of states that are searched before a walk, whose model may be infinite. */
  private static final int MAX_SEARCHED_STATES = 50_000;

  private final DriveRequest request;
  private final BoundedModel model;
  private final CodeUnderTest code;
  private final Declarations declared;

  /** Starts the code, unless the spec has an error. */
  DriveEngine(DriveRequest request, BoundedModel model, CodeUnderTest code)
      throws DriverException, SpecException {
    InspectableSpec.refuseErrors(DriveWarnings.ofSpec(model), request.strict);
    try {
      code.open(model.header(), model.constants(), model.texts());
    } catch (CodeFailure e) {
      throw new DriverException(
          "the code cannot be started: " + e.getMessage(), String.join("\n  ", e.details()), e);
    }
    this.request = request;
    this.model = model;
    this.code = code;
    this.declared = request.declared.and(code.declarations());
  }

  DriveResult run(Consumer<DriveProgress> progress) throws DriverException, SpecException {
    Set<String> steps = new HashSet<>();
    if (request.plan.orElse(null) instanceof WalkPlan.Script script) {
      StepScript.parse(script.lines(), model.spec().modelValues())
          .calls()
          .forEach(call -> steps.add(call.name()));
    }
    TrialRules rules = bind(steps);
    requireKnownFreedoms(rules);
    DriveSummary summary =
        request.plan.isPresent()
            ? new WalkTrial(code, rules, request.plan.get()).run()
            : new GraphTrial(code, rules, progress).run();
    List<Diagnostic> warnings =
        request.plan.isPresent() ? DriveWarnings.ofWalks(summary) : DriveWarnings.ofCover(summary);
    return new DriveResult(rules.bound().model(), assess(summary, warnings), summary, request.plan);
  }

  ReplayResult replay(Scenario scenario, Consumer<ReplayedStep> audience)
      throws DriverException, SpecException {
    Set<String> steps = new HashSet<>();
    scenario.events().forEach(event -> steps.add(Scenario.call(event).action()));
    TrialRules rules = bind(steps);
    DriveSummary summary = ScenarioTrial.run(code, scenario, rules, audience);
    Assessment assessment = assess(summary, DriveWarnings.ofWalks(summary));
    return new ReplayResult(rules.bound().model(), assessment, scenario, summary.finding());
  }

  CallSpec<?> callSpec(TlaCallSpec.Methods methods) throws DriverException, SpecException {
    TrialRules rules = bind(Set.of());
    requireKnownFreedoms(rules);
    return new TlaCallSpec(
        rules.bound().model(), methods, rules.declared(), rules.options().freedom());
  }

  /**
   * Returns the rules of a trial under the names of actions that the code knows.
   *
   * @param steps the names of the steps that are replayed
   */
  private TrialRules bind(Set<String> steps) throws DriverException, SpecException {
    Set<String> mentioned = new HashSet<>(request.options.freedom().mayRefuse().keySet());
    mentioned.addAll(request.options.freedom().mayAccept().keySet());
    mentioned.addAll(declared.endings().keySet());
    Budget all = request.options.exploration();
    Budget budget = request.plan.isPresent() ? all.atMost(MAX_SEARCHED_STATES) : all;
    Binding.Bound bound = new Binding(model, code, declared, budget).bind(steps, mentioned);
    requireKnown("mayEndAs", declared.endings().keySet(), bound);
    Set<String> callable = new HashSet<>(code.actions().keySet());
    callable.addAll(declared.endings().keySet());
    SortedMap<String, String> unsupported = new TreeMap<>(code.unsupported());
    unsupported.keySet().removeAll(bound.leftOut());
    // An action that the code takes by itself is tested, although no call can cause it.
    unsupported.keySet().removeAll(declared.needingNoCall());
    FurtherSteps.Notation notation =
        code instanceof PipedImplementation
            ? FurtherSteps.Notation.COMMAND
            : FurtherSteps.Notation.DRIVE;
    return new TrialRules(
        bound,
        request.options,
        declared.forCodeWith(callable),
        unsupported,
        request.isToldStart,
        notation);
  }

  private static void requireKnownFreedoms(TrialRules rules) throws DriverException {
    Freedom freedom = rules.options().freedom();
    requireKnown("what may be refused", freedom.mayRefuse().keySet(), rules.bound());
    requireKnown("what may be accepted", freedom.mayAccept().keySet(), rules.bound());
  }

  /** Checks that the code has been bound to all actions that an option names. */
  private static void requireKnown(String option, Set<String> actions, Binding.Bound bound)
      throws DriverException {
    Set<String> known = bound.actions().keySet();
    for (String action : actions) {
      if (!known.contains(action)) {
        throw new DriverException(
            option + ": the spec has no action " + action + Texts.didYouMean(action, known),
            "Its actions are: " + String.join(", ", known) + ".");
      }
    }
  }

  private Assessment assess(DriveSummary summary, List<Diagnostic> ofTrial) {
    if (summary.finding().isPresent()) {
      return Assessment.of(Verdict.VIOLATED, ofTrial);
    }
    List<Diagnostic> warnings = new ArrayList<>(ofTrial);
    code.unreadFailure().ifPresent(warnings::addFirst);
    List<Diagnostic> reasons =
        warnings.stream().filter(warning -> warning.code().effect() == Effect.REASON).toList();
    // An answer that could not be judged ends the drive, and so explains why it is unfinished.
    Optional<Diagnostic> reason =
        reasons.stream()
            .filter(warning -> warning.is(ResultCode.UNDECIDED_STEP))
            .findFirst()
            .or(() -> summary.exhausted.map(ResultCode.BUDGET_EXHAUSTED::with))
            .or(() -> reasons.stream().findFirst());
    List<Diagnostic> others = new ArrayList<>(warnings);
    reason.ifPresent(others::remove);
    return new Assessment(reason.isPresent() ? Verdict.INCONCLUSIVE : Verdict.HOLDS, reason, others)
        .withEffects(request.strict);
  }
}
