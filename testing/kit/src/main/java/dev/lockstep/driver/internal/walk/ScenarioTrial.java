package dev.lockstep.driver.internal.walk;

import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.common.internal.text.TextFormats;
import dev.lockstep.diagram.internal.Changes;
import dev.lockstep.driver.internal.ReplayedStep;
import dev.lockstep.driver.internal.code.CodeUnderTest;
import dev.lockstep.driver.internal.contract.DriverException;
import dev.lockstep.driver.internal.judge.FindingException;
import dev.lockstep.driver.internal.judge.TrialContext;
import dev.lockstep.driver.internal.judge.TrialRules;
import dev.lockstep.driver.internal.judge.TrialWalk;
import dev.lockstep.driver.internal.summary.DriveSummary;
import dev.lockstep.kit.internal.LoggedCalls;
import dev.lockstep.paths.internal.BoundedModel;
import dev.lockstep.paths.internal.StateGraph;
import dev.lockstep.paths.internal.StateGraphBuilder;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.trace.internal.LoggedCall;
import dev.lockstep.trace.internal.LoggedValue;
import dev.lockstep.trace.internal.Place;
import dev.lockstep.trace.internal.Scenario;
import dev.lockstep.trace.internal.TraceEvent;
import dev.lockstep.value.TlaValue;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Consumer;

/** Replays the steps of a {@link Scenario} against the code, one at a time. */
public final class ScenarioTrial {

  private ScenarioTrial() {}

  /** Replays a scenario, and shows each step to {@code audience}. */
  public static DriveSummary run(
      CodeUnderTest code, Scenario scenario, TrialRules rules, Consumer<ReplayedStep> audience)
      throws DriverException, SpecException {

    BoundedModel model = rules.bound().model();
    StateGraph graph =
        StateGraphBuilder.explore(model.spec(), rules.options().exploration(), progress -> {});
    TrialContext context = TrialContext.ofGraph(code, rules, graph, graph.calls());
    TrialWalk walk = new TrialWalk(context, code, start(scenario, context));
    DriveSummary summary = new DriveSummary();
    int replayed = 0;
    boolean hasForbiddenStep = false;
    try {
      walk.start();
      for (int i = 0; i < scenario.events().size() && !walk.isLeftOpen(); i++) {
        ActionCall call =
            call(model, scenario, i, context.callsToTry(walk.statesAtNextCall(), walk.allowed()));
        boolean allowed = context.mayTake(call, walk.allowed());
        Map<String, TlaValue> before = context.space().values(walk.states().getFirst());
        TrialWalk.StepOutcome outcome = walk.take(call);
        replayed++;
        hasForbiddenStep |= !allowed && outcome != TrialWalk.StepOutcome.NOT_APPLICABLE;
        summary.edges += outcome == TrialWalk.StepOutcome.TAKEN ? 1 : 0;
        audience.accept(
            new ReplayedStep(
                i + 1,
                scenario.events().size(),
                call,
                allowed,
                outcome.name().toLowerCase(Locale.ROOT).replace('_', ' '),
                Changes.between(before, context.space().values(walk.states().getFirst()))));
      }
      if (!walk.isLeftOpen()) {
        walk.askEnabled();
      }
      walk.end();

      if (replayed < scenario.events().size()) {
        summary.warnings.add(
            ResultCode.INCOMPLETE_REPLAY.with(
                ("%s of the scenario could not be replayed, because step %d leaves the bounds of"
                        + " the model or uses a declared freedom")
                    .formatted(
                        TextFormats.count((long) scenario.events().size() - replayed, "later step"),
                        replayed)));
      }
    } catch (FindingException e) {
      summary.findings = List.of(e.finding());
    }
    code.finish();
    context.addTo(summary);
    // The shortest run to a difference may consist of a single step that the code has to refuse.
    summary.hasTakenSteps |= hasForbiddenStep;
    return summary;
  }

  private static ActionCall call(
      BoundedModel model, Scenario scenario, int index, Collection<ActionCall> known)
      throws DriverException {
    TraceEvent event = scenario.events().get(index);
    LoggedCall wanted = LoggedChoices.fromLog(model.spec(), Scenario.call(event));
    return known.stream()
        .filter(call -> LoggedCalls.matches(wanted, call))
        .findFirst()
        .orElseThrow(
            () ->
                new DriverException(
                    scenario.name()
                        + ":"
                        + event.line()
                        + ": the model has no step "
                        + wanted
                        + " that the code supports",
                    "A scenario belongs to a model: give the one that it was written for."));
  }

  private static int start(Scenario scenario, TrialContext context) throws DriverException {
    SortedMap<Place, LoggedValue> observed = context.resolve(scenario.header().state());
    for (int state = 0; state < context.space().starts().size(); state++) {
      if (context.fits(observed, context.space().starts().get(state))) {
        return state;
      }
    }
    throw new DriverException(
        scenario.name() + ": the state in its header is not an initial state of the model",
        "A scenario belongs to a model: give the one that it was written for.");
  }
}
