package dev.lockstep.race.internal;

import dev.lockstep.common.internal.result.Assessment;
import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.common.internal.result.Strictness;
import dev.lockstep.common.internal.text.TextFormats;
import dev.lockstep.tlc.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The result of a race or a walk.
 *
 * @param text the verdict, followed by its explanation
 * @param cause the exception of the code at the failure, if it was thrown in this JVM
 */
public record CallReport(Assessment assessment, String text, @Nullable Throwable cause) {

  /**
   * Returns the report of a test in which no scenario has failed.
   *
   * @param reason the reason why the test has not come to its end, if any
   * @param scope the extent of the test in a few words, which follow the verdict
   */
  static CallReport withoutFailure(
      Optional<Diagnostic> reason,
      List<Diagnostic> warnings,
      Strictness strict,
      String scope,
      List<String> details) {
    Verdict verdict = reason.isPresent() ? Verdict.INCONCLUSIVE : Verdict.HOLDS;
    Assessment assessment = new Assessment(verdict, reason, warnings).withEffects(strict);
    List<String> lines = new ArrayList<>(details);
    lines.addFirst(heading(assessment, scope));
    assessment.taggedWarnings().forEach(warning -> lines.add("warning: " + warning));
    return new CallReport(assessment, String.join("\n", lines), null);
  }

  /** Returns the line with a verdict, its scope and its reason. */
  static String heading(Assessment assessment, String scope) {
    return "%s (%s)%s%s"
        .formatted(
            TextFormats.word(assessment.verdict()),
            scope,
            assessment.reason().map(reason -> ": " + reason.text()).orElse(""),
            assessment.reasonTag());
  }
}
