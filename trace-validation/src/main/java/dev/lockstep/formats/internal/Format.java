package dev.lockstep.formats.internal;

import java.util.List;
import java.util.Optional;

/**
 * How a log is written.
 *
 * @param stages what wraps its lines, from the outside in, and then what they are; if that is not
 *     said, it is seen from the lines
 */
public record Format(List<Stage> stages) {

  /** The format of which a mapping says nothing. */
  public static final Format UNKNOWN = new Format(List.of());

  /** Copies the stages. */
  public Format {
    stages = List.copyOf(stages);
  }

  /** One layer of a format. */
  public sealed interface Stage {

    /** Says whether another stage may follow. */
    default boolean wraps() {
      return this == Named.DOCKER || this == Named.CRI || this instanceof Text;
    }
  }

  /** The stages without options. */
  public enum Named implements Stage {
    DOCKER,
    CRI,
    JSON,
    OTLP,
    LOGFMT
  }

  /**
   * A table.
   *
   * @param columns their names, if no header gives them
   */
  public record Csv(Optional<Character> separator, List<String> columns) implements Stage {}

  /**
   * Lines of text.
   *
   * @param patterns the first that matches a line gives its fields
   * @param continuation which lines go on from the one before; by default, those of stack traces
   */
  public record Text(List<LinePattern> patterns, Optional<LinePattern> continuation)
      implements Stage {}
}
