package dev.lockstep.api;

import dev.lockstep.driver.internal.AdapterException;
import dev.lockstep.driver.internal.ObservedValues;
import dev.lockstep.driver.internal.ParameterValues;
import dev.lockstep.driver.internal.PlainValues;
import dev.lockstep.driver.internal.ShownValue;
import dev.lockstep.observation.internal.values.DefinedPlaces;
import dev.lockstep.tlc.Spec;
import dev.lockstep.trace.internal.LoggedValue;
import dev.lockstep.trace.internal.Place;
import dev.lockstep.trace.internal.values.ValueParts;
import dev.lockstep.value.TlaValue;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The field or method of a driver that shows one variable. This class is not thread-safe. */
final class VariableBinding {
  private final Member member;
  private final @Nullable DriverMethod method;
  private final ObservedValues values;
  private final boolean fillsMaps;
  private final boolean hasOwnAbsent;
  private boolean hasIndexZero;
  private @Nullable TlaValue lastStart;
  private @Nullable ShownValue lastShown;
  private TlaValue initial = TlaValue.sequence(List.of());

  /** The entries of the initial value, if the method has parameters. */
  private List<Entry> domain = List.of();

  /**
   * An entry of a function, with the arguments that lead to it, and its own entries if it needs
   * more.
   */
  private record Entry(TlaValue key, List<TlaValue> arguments, List<Entry> inner) {}

  VariableBinding(Class<?> driver, Member member, ObservedValues values, boolean hasOwnAbsent) {
    this.member = member;
    this.hasOwnAbsent = hasOwnAbsent;
    this.method =
        member instanceof Method getter
            ? new DriverMethod(getter, new ParameterValues(values, driver))
            : null;
    this.values = values;
    this.fillsMaps = !values.isMissing(null);
  }

  /**
   * Returns the value at a place. A definition with parameters has no known entries, and neither
   * has a place that the state lacks.
   */
  static TlaValue valueIn(Spec spec, Map<String, TlaValue> state, String text) {
    TlaValue whole = state.get(text);
    if (whole != null) {
      return whole;
    }
    Place place = Place.parse(text);
    Optional<TlaValue> part =
        new DefinedPlaces(spec).hasParameters(place.variable())
            ? Optional.empty()
            : Optional.of(spec.state(state).get(place.variable()));
    for (Place.Segment segment : place.path()) {
      part = part.flatMap(outer -> ValueParts.at(outer, segment));
    }
    return part.orElse(TlaValue.sequence(List.of()));
  }

  void startWith(TlaValue value) {
    // Thousands of short paths start in the same state.
    if (value.equals(lastStart)) {
      return;
    }
    initial = fillsMaps ? values.encode(PlainValues.all(List.of(value)).getFirst()) : value;
    hasIndexZero = hasIndexZero(value);
    domain = entries(value, List.of());
    lastStart = value;
  }

  boolean hasParameters() {
    return method != null && method.arity() > 0;
  }

  /** Returns why the member cannot show a value, if it cannot. */
  Optional<String> whyUnobservable(TlaValue value) {
    return entries(value, List.of()).equals(domain)
        ? Optional.empty()
        : Optional.of(needsFixedDomain());
  }

  private String needsFixedDomain() {
    return DriverMethod.describe(member)
        + " has parameters, but its variable is not a function of these with a fixed domain;"
        + " return the whole value instead";
  }

  private List<Entry> entries(TlaValue function, List<TlaValue> before) {
    int missing = method == null ? 0 : method.arity() - before.size();
    List<Entry> entries = new ArrayList<>();
    if (missing > 0) {
      ValueParts.entries(function)
          .forEach(
              (key, image) -> {
                List<TlaValue> arguments = new ArrayList<>(before);
                arguments.addAll(
                    key instanceof TlaValue.SequenceOf tuple
                            && tuple.elements().size() > 1
                            && tuple.elements().size() <= missing
                        ? tuple.elements()
                        : List.of(key));
                entries.add(new Entry(key, arguments, entries(image, arguments)));
              });
      if (entries.isEmpty()) {
        throw new AdapterException(needsFixedDomain());
      }
    }
    return entries;
  }

  /** Rejects a field whose first value shows that it only shares the variable's name. */
  void checkKind(Object driver, TlaValue start) throws Exception {
    TlaValue shown = read(driver, /* isInitial= */ false).value();
    if (ValueParts.isCompound(shown) != ValueParts.isCompound(start)
        || shown instanceof TlaValue.Bool != start instanceof TlaValue.Bool
        || shown instanceof TlaValue.Int != start instanceof TlaValue.Int) {
      throw new AdapterException(
          "%s starts as %s, but its variable as %s. %s"
              .formatted(DriverMethod.describe(member), shown, start, DriverClass.ADVICE));
    }
  }

  ShownValue read(Object driver, boolean isInitial) throws Exception {
    Object value =
        method == null ? ((Field) member).get(driver) : read(driver, method, List.of(), domain);
    try {
      if (isInitial && !hasOwnAbsent && domain.isEmpty()) {
        requireKeys(value, initial);
      }
      ShownValue shown =
          values.show(fillsMaps && domain.isEmpty() ? filled(value, initial) : value, lastShown);
      lastShown = shown;
      return hasIndexZero ? shown.map(form -> fromZero(form, initial)) : shown;
    } catch (IllegalArgumentException e) {
      throw new AdapterException(
          DriverMethod.describe(member)
              + " shows no TLA+ value: "
              + e.getMessage()
              + (fillsMaps
                  ? ""
                  : ". @Variable(absent = ...) or driver(...).absent(...) names the spec's value"
                      + " for a missing one"),
          e);
    }
  }

  private static @Nullable Object read(
      Object driver, DriverMethod method, List<TlaValue> arguments, List<Entry> entries)
      throws Exception {
    if (entries.isEmpty()) {
      return method.call(driver, arguments);
    }
    Map<TlaValue, @Nullable Object> function = new LinkedHashMap<>();
    for (Entry entry : entries) {
      function.put(entry.key(), read(driver, method, entry.arguments(), entry.inner()));
    }
    return function;
  }

  /**
   * Rejects a map that starts without a key of {@code template}, unless the driver's value for null
   * fills the gap. Such a map usually leaves out its default values, which is no violation.
   */
  private void requireKeys(@Nullable Object value, TlaValue template) {
    if (!(value instanceof Map<?, ?> map)) {
      return;
    }
    Map<String, TlaValue> lacking = ValueParts.byKeyText(template);
    boolean hasTooFew = map.size() < lacking.size();
    map.forEach(
        (key, image) -> {
          TlaValue inner =
              lacking.remove(LoggedValue.keyText(keyOf(template, values.encodeExactly(key))));
          if (inner != null) {
            requireKeys(image, inner);
          }
        });
    lacking.forEach(
        (key, inner) -> {
          if (!hasTooFew || values.isNone(inner)) {
            return;
          }
          if (fillsMaps && ValueParts.isFunction(inner)) {
            requireKeys(Map.of(), inner);
            return;
          }
          throw new AdapterException(
              ("%s starts without the key %s, for which the spec has %s. If a missing key stands"
                      + " for this value, name it with @Variable(absent = ...), or with"
                      + " driver(...).absent(...) if all members share it")
                  .formatted(DriverMethod.describe(member), key, inner));
        });
  }

  /** Adds the keys of {@code template} that a map lacks, at all levels. */
  private @Nullable Object filled(@Nullable Object value, TlaValue template) {
    if (!(value instanceof Map<?, ?> map)) {
      return value;
    }
    Map<TlaValue, @Nullable Object> whole = new HashMap<>();
    map.forEach((key, image) -> whole.put(keyOf(template, values.encodeExactly(key)), image));
    Design.require(whole.size() == map.size(), "two keys of this map are the same value in TLA+");
    ValueParts.entries(template)
        .forEach(
            (key, inner) -> {
              boolean lacksInnerMap =
                  whole.get(key) == null && !values.isNone(inner) && ValueParts.isFunction(inner);
              whole.put(key, filled(lacksInnerMap ? Map.of() : whole.get(key), inner));
            });
    return whole;
  }

  /** Returns the key of {@code template} that {@code shown} matches, or else the latter. */
  private static TlaValue keyOf(TlaValue template, TlaValue shown) {
    return ValueParts.isCompound(shown)
        ? ValueParts.entries(template).keySet().stream()
            .filter(LoggedValue.of(shown)::matches)
            .findFirst()
            .orElse(shown)
        : shown;
  }

  private static boolean hasIndexZero(TlaValue value) {
    return ValueParts.entries(value).entrySet().stream()
        .anyMatch(entry -> entry.getKey().equals(TlaValue.of(0)) || hasIndexZero(entry.getValue()));
  }

  /** Numbers the elements of arrays and lists from 0 wherever {@code template} does. */
  private static TlaValue fromZero(TlaValue value, TlaValue template) {
    boolean shifts =
        value instanceof TlaValue.SequenceOf
            && ValueParts.entries(template).containsKey(TlaValue.of(0));
    Map<TlaValue, TlaValue> entries = new HashMap<>();
    for (Map.Entry<TlaValue, TlaValue> entry : ValueParts.entries(value).entrySet()) {
      TlaValue key = shifts ? TlaValue.of(entries.size()) : entry.getKey();
      TlaValue image = entry.getValue();
      entries.put(
          key,
          ValueParts.isFunction(image)
              ? fromZero(
                  image, ValueParts.at(template, List.of(LoggedValue.keyText(key))).orElse(image))
              : image);
    }
    return entries.isEmpty() ? value : TlaValue.function(entries);
  }
}
