package dev.lockstep.driver.internal;

import dev.lockstep.value.TlaValue;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Converts TLA+ values to the plain Java values that a driver receives. */
public final class PlainValues {

  private PlainValues() {}

  static Object of(TlaValue value) {
    return switch (value) {
      case TlaValue.Bool bool -> bool.value();
      case TlaValue.Int integer -> integer.value();
      case TlaValue.Str string -> copy(string.value());
      case TlaValue.ModelValue model -> copy(model.name());
      case TlaValue.SequenceOf sequence ->
          sequence.elements().stream().map(PlainValues::of).toList();
      case TlaValue.SetOf set -> {
        Set<Object> elements = new LinkedHashSet<>();
        set.elements().forEach(element -> elements.add(of(element)));
        yield Collections.unmodifiableSet(elements);
      }
      case TlaValue.RecordOf record -> all(record.fields());
      case TlaValue.FunctionOf function -> {
        Map<Object, Object> mappings = new LinkedHashMap<>();
        function.mappings().forEach((key, image) -> mappings.put(of(key), of(image)));
        yield Collections.unmodifiableMap(mappings);
      }
    };
  }

  /**
   * Returns an equal string that is another object. In production, equal strings come from
   * different requests, so code that compares them with {@code ==} must not pass.
   */
  static String copy(String text) {
    return new String(text);
  }

  /** Converts each value of a list. */
  public static List<Object> all(List<TlaValue> values) {
    return values.stream().map(PlainValues::of).toList();
  }

  /** Converts each value of a map. */
  public static Map<String, Object> all(Map<String, TlaValue> values) {
    Map<String, Object> plain = new LinkedHashMap<>();
    values.forEach((name, value) -> plain.put(copy(name), of(value)));
    return Collections.unmodifiableMap(plain);
  }
}
