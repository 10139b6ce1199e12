package dev.lockstep.driver.internal;

import dev.lockstep.common.internal.result.Diagnostic;
import java.util.List;

/**
 * An extension of the listener of a trial or a replay. It receives the warnings with their codes,
 * for which the released results have no place.
 */
public interface WarningListener {

  /** Receives all warnings, just before the result is returned. */
  void warn(List<Diagnostic> warnings);
}
