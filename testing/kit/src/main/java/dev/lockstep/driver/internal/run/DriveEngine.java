package dev.lockstep.driver.internal.run;

import dev.lockstep.common.internal.result.Assessment;
import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.common.internal.result.Outcome;
import dev.lockstep.driver.DriverException;
import dev.lockstep.driver.Rerun;
import dev.lockstep.driver.TrialOptions;
import dev.lockstep.driver.internal.Declarations;
import dev.lockstep.driver.internal.DriveCode;
import dev.lockstep.driver.internal.DriveProgress;
import dev.lockstep.driver.internal.code.CodeFailure;
import dev.lockstep.driver.internal.code.CodeUnderTest;
import dev.lockstep.driver.internal.code.PipedImplementation;
import dev.lockstep.driver.internal.cover.GraphTrial;
import dev.lockstep.driver.internal.judge.FurtherSteps;
import dev.lockstep.driver.internal.judge.TrialRules;
import dev.lockstep.driver.internal.summary.DriveSummary;
import dev.lockstep.driver.internal.summary.DriveWarnings;
import dev.lockstep.driver.internal.walk.ScenarioTrial;
import dev.lockstep.driver.internal.walk.WalkTrial;
import dev.lockstep.paths.BoundedModel;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.trace.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Carries out one {@link DriveRequest}, and assesses what it has found. */
final class DriveEngine {

  private final DriveRequest request;
  private final BoundedModel model;
  private final CodeUnderTest code;

  /** Starts the code, and checks the names of actions in the request. */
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
    ActionNameValidator.check("unsupported", code.unsupported().keySet(), this.model);
  }

  DriveResult run(Consumer<DriveProgress> progress) throws DriverException, SpecException {
    TrialOptions options = request.options;
    ActionNameValidator.check("what may be refused", options.freedom().mayRefuse().keySet(), model);
    ActionNameValidator.check(
        "what may be accepted", options.freedom().mayAccept().keySet(), model);
    DriveSummary summary =
        request.plan.isPresent()
            ? new WalkTrial(model, code, rules(), request.plan.get()).run()
            : new GraphTrial(model, code, rules(), progress).run();
    List<Diagnostic> warnings =
        request.plan.isPresent() ? DriveWarnings.ofWalks(summary) : DriveWarnings.ofCover(summary);
    return new DriveResult(model, assess(summary, warnings), summary, request.plan);
  }

  ReplayResult replay(Scenario scenario, Rerun.Audience audience)
      throws DriverException, SpecException {
    DriveSummary summary = ScenarioTrial.run(model, code, scenario, rules(), audience);
    return new ReplayResult(
        model, assess(summary, DriveWarnings.ofWalks(summary)), scenario, summary.finding());
  }

  private TrialRules rules() throws DriverException {
    Declarations declared = request.declared.and(code.declarations());
    ActionNameValidator.check("internal", declared.internal(), model);
    ActionNameValidator.check("mayEndAs", declared.endings().keySet(), model);
    for (Set<String> others : declared.endings().values()) {
      ActionNameValidator.check("mayEndAs", others, model);
    }
    // An action that the code takes by itself is tested, although no call can cause it.
    SortedMap<String, String> unsupported = new TreeMap<>(code.unsupported());
    unsupported.keySet().removeAll(declared.needingNoCall());
    FurtherSteps.Notation notation =
        code.typed().isPresent()
            ? FurtherSteps.Notation.DRIVE
            : code instanceof PipedImplementation
                ? FurtherSteps.Notation.COMMAND
                : FurtherSteps.Notation.DRIVER;
    return new TrialRules(
        request.options,
        declared.forCodeWith(declared.endings().keySet()),
        unsupported,
        request.isToldStart,
        notation);
  }

  private Assessment assess(DriveSummary summary, List<Diagnostic> ofTrial) {
    if (summary.finding().isPresent()) {
      return Assessment.of(Outcome.VIOLATED, ofTrial);
    }
    List<Diagnostic> warnings = new ArrayList<>(ofTrial);
    code.unreadFailure().ifPresent(warnings::addFirst);
    Optional<Diagnostic> reason =
        warnings.stream()
            .filter(warning -> warning.is(DriveCode.UNDECIDED))
            .findFirst()
            .or(() -> summary.exhausted.map(DriveCode.BUDGET::with))
            .or(() -> warnings.stream().filter(DriveEngine::preventsVerdict).findFirst());
    List<Diagnostic> others = new ArrayList<>(warnings);
    reason.ifPresent(others::remove);
    return new Assessment(reason.isPresent() ? Outcome.INCONCLUSIVE : Outcome.HOLDS, reason, others)
        .strict(request.strict);
  }

  private static boolean preventsVerdict(Diagnostic warning) {
    return warning.is(DriveCode.FALSE_BEYOND_BOUNDS)
        || warning.is(DriveCode.INCOMPLETE_REPLAY)
        || warning.is(DriveCode.NOTHING_SHOWN)
        || warning.is(DriveCode.UNREAD_FAILURE);
  }
}
