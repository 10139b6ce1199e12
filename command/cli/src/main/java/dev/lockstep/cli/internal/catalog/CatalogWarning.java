package dev.lockstep.cli.internal.catalog;

import dev.lockstep.common.internal.result.Assessment;
import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.tlc.internal.output.Verdicts;
import java.util.List;

/** The code of the warnings that {@code verify} and {@code pin} collect from their many checks. */
enum CatalogWarning implements Diagnostic.Code {
  /** One of the checks has warned. */
  OF_A_CHECK;

  /** Returns the assessment of all checks together. */
  static Assessment assess(Verdict worst, List<String> warnings) {
    return Assessment.of(
        Verdicts.outcomeOf(worst), warnings.stream().map(OF_A_CHECK::with).toList());
  }
}
