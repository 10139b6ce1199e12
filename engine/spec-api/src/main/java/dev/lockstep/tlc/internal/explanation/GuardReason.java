package dev.lockstep.tlc.internal.explanation;

import dev.lockstep.tlc.internal.spec.Conjunct;
import dev.lockstep.value.TlaValue;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The explanation that a spec itself gives for a false guard, by means of the module {@code
 * Reasons}. It is stored among the values of the false {@link Conjunct}, under a name that no spec
 * can declare. Instances are immutable and thread-safe.
 *
 * @param parts the parts of the sentence, in order
 * @param unsupported whether the spec cannot judge the step, as opposed to forbidding it
 */
public record GuardReason(List<TlaValue> parts, boolean unsupported) {

  /** The name of the module that defines {@code Require} and {@code Supported}. */
  public static final String MODULE = "Reasons";

  /** The record field that identifies the values of {@code ThisLine} and {@code LineOf}. */
  private static final String LINE = "lineOfAction";

  private static final String REQUIRED = "(reason)";
  private static final String UNSUPPORTED = "(not supported)";

  /** Resolves a {@code LineOf} to a position in the log. */
  @FunctionalInterface
  public interface LineResolver {
    /**
     * Returns the position of the first event of {@code action} with these arguments, if it is
     * known.
     */
    Optional<String> of(String action, Map<String, TlaValue> arguments);
  }

  /** Copies the parts. */
  public GuardReason {
    parts = List.copyOf(parts);
  }

  /** Returns the explanation that is stored in {@code guard}, if there is one. */
  public static Optional<GuardReason> of(Conjunct guard) {
    boolean unsupported = guard.values().containsKey(UNSUPPORTED);
    return Optional.ofNullable(guard.values().get(unsupported ? UNSUPPORTED : REQUIRED))
        .map(reason -> of(reason, unsupported));
  }

  /** Creates an explanation from a tuple of parts, or from a single part. */
  public static GuardReason of(TlaValue reason, boolean unsupported) {
    return new GuardReason(
        reason instanceof TlaValue.SequenceOf tuple ? tuple.elements() : List.of(reason),
        unsupported);
  }

  /** Returns a copy of {@code guard} in which this explanation is stored. */
  public Conjunct attachTo(Conjunct guard) {
    SortedMap<String, TlaValue> values = new TreeMap<>(guard.values());
    values.put(
        unsupported ? UNSUPPORTED : REQUIRED,
        parts.size() == 1 ? parts.getFirst() : new TlaValue.SequenceOf(parts));
    return guard.with(Collections.unmodifiableSortedMap(values), guard.notes());
  }

  /**
   * Returns this explanation as a single string, with its references to lines resolved. {@code
   * ThisLine} becomes the line {@code here}.
   */
  public GuardReason resolveLines(long here, LineResolver lines) {
    List<TlaValue> resolved = parts.stream().map(part -> resolve(part, here, lines)).toList();
    return of(TlaValue.of(new GuardReason(resolved, unsupported).sentence()), unsupported);
  }

  private static TlaValue resolve(TlaValue part, long here, LineResolver lines) {
    if (!(part instanceof TlaValue.RecordOf line
        && line.fields().get(LINE) instanceof TlaValue.Str action)) {
      return part;
    }
    Map<String, TlaValue> arguments =
        line.fields().get("arguments") instanceof TlaValue.RecordOf some ? some.fields() : Map.of();
    return TlaValue.of(
        action.value().isEmpty()
            ? "line " + here
            : lines.of(action.value(), arguments).orElse("an earlier line"));
  }

  /**
   * Returns the concatenated parts. Strings appear without quotes, and other values in TLA+ syntax.
   */
  public String sentence() {
    return parts.stream()
        .map(part -> part instanceof TlaValue.Str text ? text.value() : part.toString())
        .collect(Collectors.joining());
  }
}
