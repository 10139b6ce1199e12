package dev.lockstep.recorder;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A Lamport clock and a vector clock, which together describe the events that a node knows to have
 * happened. The sender puts a stamp into each message, and the receiver passes the stamp to its own
 * recorder. {@link #toString} returns a short string of ASCII letters, digits and punctuation
 * without whitespace. The string is suitable for a field or a header of a message, and {@link
 * #parse} converts it back to a stamp.
 *
 * <p>Instances are immutable and thread-safe.
 */
public final class Stamp {

  /** The stamp that covers no events. */
  public static final Stamp NONE = new Stamp(0, new TreeMap<>());

  private final long clock;
  private final SortedMap<String, Long> vector;

  /** Creates a stamp without copying {@code vector}, because a stamp is created for every event. */
  private Stamp(long clock, SortedMap<String, Long> vector) {
    this.clock = clock;
    this.vector = vector;
  }

  /**
   * Returns a stamp with a copy of {@code vector}.
   *
   * @throws IllegalArgumentException if the clock is negative or a counter is not positive
   */
  static Stamp of(long clock, SortedMap<String, Long> vector) {
    if (clock < 0 || vector.values().stream().anyMatch(count -> count <= 0)) {
      throw new IllegalArgumentException("clocks count from 1: " + clock + ", " + vector);
    }
    return new Stamp(clock, new TreeMap<>(vector));
  }

  /** Returns the Lamport clock. No event that happened before has a larger one. */
  public long clock() {
    return clock;
  }

  /**
   * Returns the vector clock, which gives for each node the number of its recorded events that
   * happened before. Nodes with no such events are omitted.
   */
  public SortedMap<String, Long> vector() {
    return Collections.unmodifiableSortedMap(vector);
  }

  /**
   * Parses the result of {@link #toString}.
   *
   * @throws IllegalArgumentException if {@code text} is not a valid stamp
   */
  public static Stamp parse(String text) {
    String[] parts = text.split(",", -1);
    try {
      SortedMap<String, Long> vector = new TreeMap<>();
      for (int i = 1; i < parts.length; i++) {
        int end = parts[i].indexOf('=');
        String node = URLDecoder.decode(parts[i].substring(0, end), StandardCharsets.UTF_8);
        if (vector.put(node, Long.valueOf(parts[i].substring(end + 1))) != null) {
          throw new IllegalArgumentException(node + " is there twice");
        }
      }
      return of(Long.parseLong(parts[0]), vector);
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      throw Event.abandon(
          new IllegalArgumentException(
              "not a stamp: \"" + text + "\"; expected a text such as 7,rm1=2,tm=4", e));
    }
  }

  /**
   * Returns whether the event with this stamp happened before the event with the stamp {@code
   * other}.
   */
  public boolean isBefore(Stamp other) {
    return !vector.equals(other.vector) && isCoveredBy(other);
  }

  /** Returns the stamp of the next event at {@code node}. */
  Stamp tick(String node) {
    SortedMap<String, Long> counted = new TreeMap<>(vector);
    counted.merge(node, 1L, Long::sum);
    return new Stamp(clock + 1, counted);
  }

  /** Returns the stamp that covers the events of both stamps. */
  Stamp merge(Stamp other) {
    if (other.isCoveredBy(this)) {
      return other.clock <= clock ? this : new Stamp(other.clock, vector);
    }
    SortedMap<String, Long> merged = new TreeMap<>(vector);
    other.vector.forEach((node, count) -> merged.merge(node, count, Math::max));
    return new Stamp(Math.max(clock, other.clock), merged);
  }

  private boolean isCoveredBy(Stamp other) {
    for (Map.Entry<String, Long> entry : vector.entrySet()) {
      if (entry.getValue() > other.vector.getOrDefault(entry.getKey(), 0L)) {
        return false;
      }
    }
    return true;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Stamp stamp && clock == stamp.clock && vector.equals(stamp.vector);
  }

  @Override
  public int hashCode() {
    return Objects.hash(clock, vector);
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder().append(clock);
    vector.forEach(
        (node, count) ->
            text.append(',')
                .append(URLEncoder.encode(node, StandardCharsets.UTF_8))
                .append('=')
                .append((long) count));
    return text.toString();
  }
}
