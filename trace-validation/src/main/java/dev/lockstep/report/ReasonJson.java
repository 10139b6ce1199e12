package dev.lockstep.report;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.report.internal.log.ReasonWriter;
import dev.lockstep.validation.Reason;

/**
 * Converts the reason for rejecting a run to JSON. The format is described in {@code
 * docs/reference/commands/validate.md}.
 *
 * @hidden only kept for compatibility
 */
public final class ReasonJson {

  private ReasonJson() {}

  /** Returns the JSON form of a reason. */
  public static ObjectNode of(Reason reason) {
    return ReasonWriter.of(reason);
  }
}
