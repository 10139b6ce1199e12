package dev.lockstep.driver.internal;

import dev.lockstep.trace.internal.LoggedValue;
import dev.lockstep.trace.internal.Place;
import dev.lockstep.trace.internal.values.ValueParts;
import dev.lockstep.value.TlaValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * A value of the spec that stands for any value of the code, such as a token for undefined content.
 * It works inside functions, records and sequences, but not inside sets, whose elements have no
 * position. Instances are immutable and thread-safe.
 */
public record Wildcard(Optional<LoggedValue> token) {
  /** Every value is compared. */
  public static final Wildcard NONE = new Wildcard(Optional.empty());

  /** Returns whether a value of the code can stand for that of the spec. */
  public boolean matches(LoggedValue shown, TlaValue spec) {
    return (token.isEmpty() ? shown : mask(shown, spec)).matches(spec);
  }

  /** Returns the observed values, with the token wherever a state of the spec has it. */
  public SortedMap<Place, LoggedValue> mask(
      SortedMap<Place, LoggedValue> seen, Map<String, TlaValue> state) {
    if (token.isEmpty()) {
      return seen;
    }
    SortedMap<Place, LoggedValue> masked = new TreeMap<>();
    seen.forEach(
        (place, shown) -> {
          Optional<TlaValue> part = Optional.ofNullable(state.get(place.variable()));
          for (Place.Segment segment : place.path()) {
            if (part.filter(token.get()::matches).isPresent()) {
              // The parts of undefined content are undefined too.
              return;
            }
            part = part.flatMap(outer -> ValueParts.at(outer, segment));
          }
          masked.put(place, part.map(spec -> mask(shown, spec)).orElse(shown));
        });
    return masked;
  }

  private LoggedValue mask(LoggedValue shown, TlaValue spec) {
    if (token.orElseThrow().matches(spec)) {
      return token.get();
    }
    return switch (shown) {
      case LoggedValue.Items(List<LoggedValue> items) ->
          new LoggedValue.Items(
              IntStream.range(0, items.size())
                  .mapToObj(i -> mask(items.get(i), spec, Integer.toString(i + 1)))
                  .toList());
      case LoggedValue.Fields(SortedMap<String, LoggedValue> fields) -> {
        SortedMap<String, LoggedValue> masked = new TreeMap<>(fields);
        masked.replaceAll((key, field) -> mask(field, spec, key));
        yield new LoggedValue.Fields(masked);
      }
      default -> shown;
    };
  }

  private LoggedValue mask(LoggedValue part, TlaValue whole, String key) {
    return ValueParts.at(whole, List.of(key)).map(spec -> mask(part, spec)).orElse(part);
  }
}
