package dev.lockstep.tlc;

import dev.lockstep.tlc.ModelChecker.Result;
import dev.lockstep.tlc.internal.TimeLimit;
import dev.lockstep.tlc.internal.settings.CheckSettings;
import dev.lockstep.tlc.internal.settings.SymmetryReport;
import java.util.ArrayList;
import java.util.List;

/** The result of a check that was asked to use an undeclared symmetry, and its report. */
public record SymmetricRun(Result result, SymmetryReport report) {

  /** Checks a model in this JVM. */
  public static SymmetricRun check(SpecSource source, Engine engine)
      throws SpecException, InterruptedException {
    return of(() -> TestSpecs.search(source, Search.PLAIN, engine));
  }

  static SymmetricRun of(TimeLimit.Work<EngineResult, SpecException, InterruptedException> check)
      throws SpecException, InterruptedException {
    List<SymmetryReport> reports = new ArrayList<>();
    EngineResult found =
        CheckSettings.DEFAULT
            .with(CheckSettings.Flag.USE_SYMMETRY)
            .withSymmetryListener(reports::add)
            .during(check);
    return new SymmetricRun(found.result(), reports.getFirst());
  }
}
