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
import dev.lockstep.driver.internal.contract.TrialOptions;
import dev.lockstep.driver.internal.cover.GraphTrial;
import dev.lockstep.driver.internal.judge.FurtherSteps;
import dev.lockstep.driver.internal.judge.TlaCallSpec;
import dev.lockstep.driver.internal.judge.TrialRules;
import dev.lockstep.driver.internal.summary.DriveSummary;
import dev.lockstep.driver.internal.summary.DriveWarnings;
import dev.lockstep.driver.internal.walk.ScenarioTrial;
import dev.lockstep.driver.internal.walk.WalkTrial;
import dev.lockstep.kit.internal.Budget;
import dev.lockstep.paths.internal.BoundedModel;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.Verdict;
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

  /** Starts the code. */
  DriveEngine(DriveRequest request, BoundedModel model, CodeUnderTest code) throws DriverException {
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
    return bind(steps, (labelled, bound) -> run(labelled, bound, progress));
  }

  private DriveResult run(
      BoundedModel labelled, CodeUnderTest bound, Consumer<DriveProgress> progress)
      throws DriverException, SpecException {
    TrialOptions options = request.options;
    ActionNameValidator.check("what may be refused", options.freedom().mayRefuse().keySet(), bound);
    ActionNameValidator.check(
        "what may be accepted", options.freedom().mayAccept().keySet(), bound);
    DriveSummary summary =
        request.plan.isPresent()
            ? new WalkTrial(labelled, bound, rules(bound), request.plan.get()).run()
            : new GraphTrial(labelled, bound, rules(bound), progress).run();
    List<Diagnostic> warnings =
        request.plan.isPresent() ? DriveWarnings.ofWalks(summary) : DriveWarnings.ofCover(summary);
    return new DriveResult(labelled, assess(summary, warnings), summary, request.plan);
  }

  ReplayResult replay(Scenario scenario, Consumer<ReplayedStep> audience)
      throws DriverException, SpecException {
    Set<String> steps = new HashSet<>();
    scenario.events().forEach(event -> steps.add(Scenario.call(event).action()));
    return bind(
        steps,
        (labelled, bound) -> {
          DriveSummary summary =
              ScenarioTrial.run(labelled, bound, scenario, rules(bound), audience);
          return new ReplayResult(
              labelled,
              assess(summary, DriveWarnings.ofWalks(summary)),
              scenario,
              summary.finding());
        });
  }

  CallSpec<?> callSpec(TlaCallSpec.Methods methods) throws DriverException, SpecException {
    Freedom freedom = request.options.freedom();
    return bind(
        Set.of(),
        (labelled, bound) -> {
          ActionNameValidator.check("what may be refused", freedom.mayRefuse().keySet(), bound);
          ActionNameValidator.check("what may be accepted", freedom.mayAccept().keySet(), bound);
          return new TlaCallSpec(labelled, methods, rules(bound).declared(), freedom);
        });
  }

  /**
   * Runs a trial under the names of actions that the code knows.
   *
   * @param steps the names of the steps that are replayed
   */
  private <T> T bind(Set<String> steps, Binding.Attempt<T> trial)
      throws DriverException, SpecException {
    Set<String> mentioned = new HashSet<>(request.options.freedom().mayRefuse().keySet());
    mentioned.addAll(request.options.freedom().mayAccept().keySet());
    mentioned.addAll(declared.endings().keySet());
    Budget budget = request.options.exploration();
    return new Binding(
            model,
            code,
            declared,
            request.plan.isPresent() ? budget.atMost(MAX_SEARCHED_STATES) : budget)
        .run(steps, mentioned, trial);
  }

  private TrialRules rules(CodeUnderTest bound) throws DriverException {
    ActionNameValidator.check("mayEndAs", declared.endings().keySet(), bound);
    Set<String> callable = new HashSet<>(code.actions().keySet());
    callable.addAll(declared.endings().keySet());
    // An action that the code takes by itself is tested, although no call can cause it.
    SortedMap<String, String> unsupported = new TreeMap<>(bound.unsupported());
    unsupported.keySet().removeAll(declared.needingNoCall());
    FurtherSteps.Notation notation =
        code instanceof PipedImplementation
            ? FurtherSteps.Notation.COMMAND
            : FurtherSteps.Notation.DRIVE;
    return new TrialRules(
        request.options,
        declared.forCodeWith(callable),
        unsupported,
        request.isToldStart,
        notation);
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
