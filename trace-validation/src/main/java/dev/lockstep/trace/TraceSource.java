package dev.lockstep.trace;

import java.io.Closeable;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.BiConsumer;

/**
 * The runs of a log, read as a stream: first the header of a run, then its events. Not safe for use
 * by several threads.
 */
public interface TraceSource extends Closeable {

  /** Returns the name of the file, as the user gave it. */
  String name();

  /** Skips what is left of the current run and returns the header of the next one, if any. */
  Optional<TraceHeader> nextRun() throws TraceException;

  /** Returns the next event of the current run, if any. */
  Optional<TraceEvent> nextEvent() throws TraceException;

  /**
   * From now on tells {@code listener} each event as it is read, with its field {@code causes}:
   * Lamport clocks by node. A format without that field tells nothing.
   */
  default void reportCauses(BiConsumer<TraceEvent, Map<String, Long>> listener) {}

  /** Returns the fields seen so far that have no part in the verdict. */
  default SortedSet<String> unusedFields() {
    return Collections.emptySortedSet();
  }

  /**
   * Returns how many events seen so far were left out because the mapping says that the spec does
   * not model them, by their name in the log.
   */
  default SortedMap<String, Long> notModelled() {
    return Collections.emptySortedMap();
  }

  /** Returns how many lines seen so far are no events, as the mapping selects others. */
  default long notSelected() {
    return 0;
  }

  /**
   * Returns how many lines seen so far hold no event, of a log that is read as mixed with other
   * text.
   */
  default long linesOfText() {
    return 0;
  }

  /**
   * Returns the fields that the mapping asks for and that no event so far had: probably a slip in
   * the mapping.
   */
  default SortedSet<String> missingFields() {
    return Collections.emptySortedSet();
  }

  /** Returns what else a user should know about how the lines so far were read, a sentence each. */
  default List<String> warnings() {
    return List.of();
  }

  /**
   * Returns why no event so far has a name, though the mapping says what events are by their names:
   * any step of the spec would do for them, so that a verdict would say nothing about the log.
   */
  default Optional<String> whyNameless() {
    return Optional.empty();
  }

  /**
   * Returns where the mapping takes an argument from that an event so far needed and none had: any
   * value would do for it.
   */
  default Optional<String> whyWithoutArgument() {
    return Optional.empty();
  }

  /**
   * Returns which clock the mapping takes from a field that no event so far had: logs of several
   * nodes would be without an order.
   */
  default Optional<String> whyWithoutClock() {
    return Optional.empty();
  }

  @Override
  void close() throws IOException;
}
