package dev.lockstep.race.internal;

import dev.lockstep.calls.internal.CallJudge;
import dev.lockstep.common.internal.result.Assessment;
import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.design.internal.Failures;
import dev.lockstep.driver.internal.AdapterException;
import dev.lockstep.history.linearizability.internal.Linearizability;
import dev.lockstep.race.internal.ScenarioTask.Output;
import dev.lockstep.scheduler.internal.explore.Subject;
import dev.lockstep.scheduler.internal.run.RunOptions;
import dev.lockstep.scheduler.internal.run.RunResult;
import dev.lockstep.scheduler.internal.run.UnreadException;
import dev.lockstep.tlc.Verdict;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs one scenario in given schedules, and judges each distinct history once. */
final class ScenarioRuns<S> implements Subject {
  private final Race<S> race;
  private final Scenario scenario;
  private final ScenarioTask.Input input;
  private final CallJudge<S> judge;
  private final Map<ByteBuffer, Judged> judged = new HashMap<>();

  /** The verdict on an output. A value that cannot be compared is a misfit, and no holding run. */
  private record Judged(Output output, Assessment assessment, String misfit) {}

  ScenarioRuns(Race<S> race, Scenario scenario, byte[] program) {
    this.race = race;
    this.scenario = scenario;
    this.input = new ScenarioTask.Input(program, scenario);
    this.judge = new CallJudge<>(race.spec(), race.starts(scenario));
  }

  Scenario scenario() {
    return scenario;
  }

  @Override
  public List<RunResult> run(List<RunOptions> schedules) {
    List<RunResult> results = race.jvm().run(ScenarioTask.class, input, schedules);
    results.forEach(race.coverage()::add);
    return results;
  }

  boolean holds(RunResult result) {
    return result.ending() == RunResult.Ending.COMPLETED
        && judge(result).verdict() == Verdict.HOLDS
        && result.unread().stream().noneMatch(UnreadException.Summary::isAssertion);
  }

  /** Returns why a value of the driver could not be compared in a run, or the empty string. */
  String misfit(RunResult result) {
    return result.ending() == RunResult.Ending.COMPLETED ? judged(result).misfit() : "";
  }

  @Override
  public Assessment judge(RunResult completed) {
    return judged(completed).assessment();
  }

  private Judged judged(RunResult completed) {
    return judged.computeIfAbsent(
        ByteBuffer.wrap(completed.serializedOutput()),
        _ -> judged(RaceCodec.readOutput((String) completed.output(getClass().getClassLoader()))));
  }

  private Judged judged(Output output) {
    String misfit = output.misfit();
    if (misfit.isEmpty()) {
      try {
        race.coverage().add(output.history());
        if (judge.fitsObviousOrder(output.history())) {
          return new Judged(output, Assessment.of(Verdict.HOLDS, List.of()), "");
        }
        Linearizability found = Failures.unchecked(() -> judge.check(output.history()));
        var reason = found.exhausted().map(ResultCode.BUDGET_EXHAUSTED::with);
        return new Judged(output, new Assessment(found.verdict(), reason, List.of()), "");
      } catch (AdapterException e) {
        misfit = String.valueOf(e.getMessage());
      }
    }
    return new Judged(output, Assessment.of(Verdict.VIOLATED, List.of()), misfit);
  }

  @Override
  public String explain(RunResult completed) {
    Judged known = judged(completed);
    return HistoryTable.format(known.output().history())
        + "\n\n"
        + (scenario.threads().size() < 2 ? "These calls fail without any threads. " : "")
        + (known.misfit().isEmpty()
            ? HistoryTable.explain(known.output().history(), race.orders(scenario))
            : "The code has a value that it cannot have without threads: " + known.misfit());
  }

  @Override
  public boolean hasTimeLeft() {
    return race.hasTimeLeft();
  }
}
