package dev.lockstep.tlc;

import dev.lockstep.value.TlaValue;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A spec's own words for a false guard, which it gives with the module {@code Reasons}. Immutable.
 *
 * @param parts the parts of the sentence, in order
 * @param unsupported whether the spec cannot judge the step, rather than forbids it
 */
public record Wording(List<TlaValue> parts, boolean unsupported) {

  /** The name of the module with {@code Require} and {@code Supported}. */
  public static final String MODULE = "Reasons";

  /** Copies the parts. */
  public Wording {
    parts = List.copyOf(parts);
  }

  /** Returns the joined parts: strings without quotes, other values as in TLA+. */
  public String sentence() {
    return parts.stream()
        .map(part -> part instanceof TlaValue.Str text ? text.value() : part.toString())
        .collect(Collectors.joining());
  }
}
