package dev.lockstep.validation.internal.run;

import dev.lockstep.validation.Validation;
import java.util.List;

/** Converts a result to the record that released methods return or take. It has no codes. */
public final class ReleasedResults {

  private ReleasedResults() {}

  /** Returns the released form of a run, without its {@link #headerWarnings}. */
  public static Validation validation(ValidatedRun run) {
    List<String> warnings = run.assessment().warningTexts();
    SearchSummary search = run.search();
    return new Validation(
        run.verdict(),
        search.matched(),
        run.stopped(),
        run.furthest(),
        run.whyInconclusive(),
        search.nodes(),
        search.stateCount(),
        search.peakStates(),
        search.examined(),
        warnings.subList(run.headerWarnings(), warnings.size()),
        search.elapsed());
  }

  /** Returns the texts of the warnings about the header and the order. */
  public static List<String> headerWarnings(ValidatedRun run) {
    return run.assessment().warningTexts().subList(0, run.headerWarnings());
  }
}
