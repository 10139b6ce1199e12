package dev.lockstep.cli.internal.verdict;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.common.internal.text.TextFormats;
import dev.lockstep.common.internal.text.TextStyle;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.tlc.internal.output.Verdicts;
import java.util.List;
import java.util.Optional;

/**
 * A final verdict with its warnings. The reports in text, JSON, JUnit XML and HTML are all written
 * from the same instance, so they cannot disagree.
 *
 * @param reason the reason why the final verdict differs from the verdict that the checker
 *     returned, or empty if the two are the same
 */
public record AssessedVerdict(Verdict verdict, Optional<String> reason, List<String> warnings) {

  /** Copies the warnings. */
  public AssessedVerdict {
    warnings = List.copyOf(warnings);
  }

  /** Returns the verdict as text, followed by the reason if there is one. */
  public String toText(TextStyle style) {
    return Verdicts.text(style, verdict) + reason.map(text -> ": " + text).orElse("");
  }

  /** Sets the members {@code verdict} and {@code warnings}, and {@code reason} if there is one. */
  public ObjectNode addTo(ObjectNode json) {
    json.put("verdict", TextFormats.word(verdict));
    warnings.forEach(json.putArray("warnings")::add);
    reason.ifPresent(text -> json.put("reason", text));
    return json;
  }
}
