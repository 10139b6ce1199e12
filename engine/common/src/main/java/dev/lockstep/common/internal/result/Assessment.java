package dev.lockstep.common.internal.result;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.common.internal.text.TextFormats;
import dev.lockstep.common.internal.text.TextStyle;
import java.util.List;
import java.util.Optional;

/**
 * A verdict with its reason and its warnings. Every form of a result is written from the same
 * instance, so the forms cannot disagree.
 *
 * <p>If a result depends on a guess about damaged or ambiguous input, it is inconclusive. If
 * something that the user's files ask for was not checked, or if the input omits something, there
 * is a warning. A warning changes the verdict only in a {@linkplain #strict strict} check.
 *
 * @param reason the reason why the check is inconclusive, if there is one
 */
public record Assessment(Outcome outcome, Optional<Diagnostic> reason, List<Diagnostic> warnings) {

  /** The reasons that every kind of check can have. */
  public enum Reason implements Diagnostic.Code {
    /** The check would hold, but it is strict and has warnings. */
    STRICT
  }

  /** Copies the warnings. */
  public Assessment {
    warnings = List.copyOf(warnings);
  }

  /** Returns an assessment without a reason. */
  public static Assessment of(Outcome outcome, List<Diagnostic> warnings) {
    return new Assessment(outcome, Optional.empty(), warnings);
  }

  /** Applies the rule that a strict check with a warning does not hold, but is inconclusive. */
  public Assessment strict(boolean strict) {
    if (!strict || outcome != Outcome.HOLDS || warnings.isEmpty()) {
      return this;
    }
    Diagnostic cause = Reason.STRICT.with("there are warnings, and --strict is given");
    return new Assessment(Outcome.INCONCLUSIVE, Optional.of(cause), warnings);
  }

  /** Returns whether there is a reason of the given kind. */
  public boolean hasReason(Diagnostic.Code kind) {
    return reason.isPresent() && reason.get().is(kind);
  }

  /** Returns the texts of the warnings. */
  public List<String> warningTexts() {
    return Diagnostic.texts(warnings);
  }

  /** Returns the verdict as text, followed by the reason if there is one. */
  public String toText(TextStyle style) {
    return outcome.toText(style) + reason.map(cause -> ": " + cause.text()).orElse("");
  }

  /** Sets the members {@code verdict} and {@code warnings}, and {@code reason} if there is one. */
  public ObjectNode addTo(ObjectNode json) {
    json.put("verdict", TextFormats.word(outcome));
    warningTexts().forEach(json.putArray("warnings")::add);
    reason.ifPresent(cause -> json.put("reason", cause.text()));
    return json;
  }
}
