package dev.lockstep.cluster.internal.protocol;

import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.history.HistoryVerdict;
import java.util.List;

/**
 * The verdict on one aspect of a run.
 *
 * @param verdict the verdict, which is <i>holds</i> only if everything was checked
 * @param summary one line that says what holds, what is wrong, or why the result is unknown
 * @param details further lines of explanation
 * @param offendingLines the line numbers of the logged messages that show a violation, or what
 *     happened to a missing element
 * @param warnings the reasons why the run may be a weak test
 * @param missing for some of the nodes that have not converged, an element that the node lacks
 */
public record Judgement(
    HistoryVerdict verdict,
    String summary,
    List<String> details,
    List<Integer> offendingLines,
    List<Diagnostic> warnings,
    List<MissingElement> missing) {

  /** Copies the lists. */
  public Judgement {
    details = List.copyOf(details);
    offendingLines = List.copyOf(offendingLines);
    warnings = List.copyOf(warnings);
    missing = List.copyOf(missing);
  }

  /** Creates a judgement without missing elements. */
  public Judgement(
      HistoryVerdict verdict,
      String summary,
      List<String> details,
      List<Integer> offendingLines,
      List<Diagnostic> warnings) {
    this(verdict, summary, details, offendingLines, warnings, List.of());
  }

  /** Returns a judgement that has only a summary. */
  public static Judgement of(HistoryVerdict verdict, String summary) {
    return new Judgement(verdict, summary, List.of(), List.of(), List.of());
  }
}
