package dev.lockstep.trace.internal.guess;

import dev.lockstep.trace.LoggedValue;
import dev.lockstep.trace.Place;
import dev.lockstep.trace.TraceException;
import dev.lockstep.trace.TraceSource;
import java.util.Map;
import java.util.Optional;

/** A log whose reader may have to guess, and says where it did. */
public interface GuessingSource {

  /**
   * The last line of a file, which has no line end.
   *
   * @param number its last value with its place, if that is a number and is used for nothing else
   */
  record LastLine(Doubt doubt, Optional<Map.Entry<Place, LoggedValue>> number) {}

  /** Returns the first guess in the current run, as far as it was read. */
  Optional<Doubt> doubt();

  /** Returns the last line if it was read, and a cut could have changed its meaning. */
  default Optional<LastLine> lastLine() {
    return Optional.empty();
  }

  /** Opens the log a second time, without its translation, if that is possible. */
  default Optional<TraceSource> reopen() throws TraceException {
    return Optional.empty();
  }

  /** Leaves out of a last line without a line end whatever a cut may have changed. */
  default void omitUncertainValue() {}

  /** Returns the first guess of {@code source} in its current run. */
  static Optional<Doubt> doubtOf(TraceSource source) {
    return source instanceof GuessingSource guessing ? guessing.doubt() : Optional.empty();
  }
}
