package dev.lockstep.trace.internal.reader;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The attachment through which a reader and its consumers exchange more than events. This class is
 * not thread-safe.
 */
public final class ReaderState {

  /** The settings, which the readers of several logs may share. */
  public ValueSettings values = new ValueSettings();

  /** The span of the event that was returned last. It is null until the run has begun a call. */
  public @Nullable CallSpan span;

  /**
   * Whether spans are times, which also order the events of different logs. Otherwise they are
   * positions in the log.
   */
  public boolean hasTimes;

  /**
   * A description of the notation of the last span's times. Different notations are not comparable.
   */
  public String timeNotation = "";

  /** The constants of the current run that are sets, to which other logs of the run may add. */
  public Set<String> partialConstants = Set.of();
}
