package dev.lockstep.trace.internal.values;

import dev.lockstep.trace.internal.KeyText;
import dev.lockstep.trace.internal.LoggedValue;
import dev.lockstep.trace.internal.Place;
import dev.lockstep.trace.internal.Projection;
import dev.lockstep.trace.internal.ValuePattern;
import dev.lockstep.value.TlaValue;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Takes values apart. Records and sequences count as functions, as they do in TLA+. */
public final class ValueParts {

  private static final Pattern NONE =
      Pattern.compile(
          "(?i)|<?nil>?|null|none|nothing|nobody|no_?(?:one|val|value)|undefined|Optional\\.empty");

  private static final Pattern POSITION = Pattern.compile("[1-9][0-9]{0,8}");

  private ValueParts() {}

  /** Returns whether {@code value} is a usual name for a missing value, such as {@code Nil}. */
  public static boolean isNone(TlaValue value) {
    return !isCompound(value) && NONE.matcher(LoggedValue.keyText(value)).matches();
  }

  /** Returns the value of a function for {@code key}, or null if there is none. */
  public static @Nullable TlaValue image(TlaValue value, TlaValue key) {
    return value instanceof TlaValue.RecordOf record && key instanceof TlaValue.Str name
        ? record.fields().get(name.value())
        : (value instanceof TlaValue.FunctionOf function ? function.mappings() : entries(value))
            .get(key);
  }

  /** Returns whether {@code value} is a function, a record or a sequence. */
  public static boolean isFunction(TlaValue value) {
    return value instanceof TlaValue.RecordOf
        || value instanceof TlaValue.SequenceOf
        || value instanceof TlaValue.FunctionOf;
  }

  /** Returns a modifiable copy of the entries of a function, in order. Other values have none. */
  public static Map<TlaValue, TlaValue> entries(TlaValue value) {
    Map<TlaValue, TlaValue> entries = new LinkedHashMap<>();
    addEntries(value, entries);
    return entries;
  }

  /** Returns the entries of a function, by the keys that a log writes. */
  public static Map<String, TlaValue> byKeyText(TlaValue value) {
    Map<String, TlaValue> parts = new LinkedHashMap<>();
    entries(value).forEach((key, image) -> parts.put(LoggedValue.keyText(key), image));
    return parts;
  }

  /** Puts the entries of a function into {@code entries}, which must be empty. */
  public static void addEntries(@Nullable TlaValue value, Map<TlaValue, TlaValue> entries) {
    switch (value) {
      case TlaValue.FunctionOf function -> entries.putAll(function.mappings());
      case TlaValue.RecordOf record ->
          record.fields().forEach((name, field) -> entries.put(TlaValue.of(name), field));
      case TlaValue.SequenceOf sequence ->
          sequence.elements().forEach(item -> entries.put(TlaValue.of(entries.size() + 1), item));
      case null, default -> {}
    }
  }

  /**
   * Returns the first entry of a function whose key a log writes as {@code key}. A compound key may
   * be in any TLA+ syntax.
   */
  public static Optional<Map.Entry<TlaValue, TlaValue>> entry(TlaValue value, String key) {
    if (value instanceof TlaValue.RecordOf record) {
      return Optional.ofNullable(record.fields().get(key))
          .map(field -> Map.entry(TlaValue.of(key), field));
    }
    if (value instanceof TlaValue.SequenceOf(List<TlaValue> items)) {
      int index = POSITION.matcher(key).matches() ? Integer.parseInt(key) : 0;
      return index == 0 || index > items.size()
          ? Optional.empty()
          : Optional.of(Map.entry(TlaValue.of(index), items.get(index - 1)));
    }
    Map<TlaValue, TlaValue> entries =
        value instanceof TlaValue.FunctionOf function ? function.mappings() : Map.of();
    for (Map.Entry<TlaValue, TlaValue> entry : entries.entrySet()) {
      if (LoggedValue.keyText(entry.getKey()).equals(key)) {
        return Optional.of(entry);
      }
    }
    return compoundKey(key)
        .flatMap(
            parsed ->
                entries.entrySet().stream()
                    .filter(entry -> parsed.matches(entry.getKey()))
                    .findFirst());
  }

  /** Returns the set, tuple, record or function that the text of a key denotes, if any. */
  public static Optional<LoggedValue> compoundKey(String key) {
    return LoggedValue.isCompoundKey(key)
        ? KeyText.parse(key).map(LoggedValue::of)
        : Optional.empty();
  }

  /** Returns the part of {@code value} at a path of logged keys, if there is one. */
  public static Optional<TlaValue> at(TlaValue value, List<String> path) {
    Optional<TlaValue> part = Optional.of(value);
    for (String key : path) {
      part = part.flatMap(outer -> entry(outer, key)).map(Map.Entry::getValue);
    }
    return part;
  }

  /** Returns the part or the projection of {@code value} that a segment of a place selects. */
  public static Optional<TlaValue> at(TlaValue value, Place.Segment segment) {
    return switch (segment) {
      case Place.Key key -> at(value, List.of(key.text()));
      case Projection projection -> projection.of(value);
    };
  }

  /** Returns the text of a logged value as a key in a place: a string, or else TLA+ syntax. */
  public static String keyText(LoggedValue value) {
    return value instanceof LoggedValue.Text text ? text.value() : literal(value);
  }

  private static String literal(LoggedValue value) {
    return switch (value) {
      case LoggedValue.Text text -> KeyText.string(text.value());
      case LoggedValue.Truth truth -> truth.value() ? "TRUE" : "FALSE";
      case LoggedValue.Items items ->
          KeyText.sequence(items.values().stream().map(ValueParts::literal).toList());
      case LoggedValue.Fields fields when fields.values().isEmpty() -> "<<>>";
      case LoggedValue.Fields fields ->
          fields.values().entrySet().stream()
              .map(field -> KeyText.string(field.getKey()) + " :> " + literal(field.getValue()))
              .collect(Collectors.joining(" @@ ", "(", ")"));
      default -> value.toString();
    };
  }

  /** Passes each value that {@code pattern} gives literally to {@code action}. */
  public static void forEachValue(ValuePattern pattern, Consumer<LoggedValue> action) {
    Consumer<ValuePattern> visit = part -> forEachValue(part, action);
    switch (pattern) {
      case ValuePattern.Is known -> action.accept(known.value());
      case ValuePattern.Listed listed -> listed.elements().forEach(visit);
      case ValuePattern.SetOf set -> set.elements().forEach(visit);
      case ValuePattern.RecordOf record -> record.fields().values().forEach(visit);
      case ValuePattern.With with -> with.parts().values().forEach(visit);
      case ValuePattern.Contains contains -> visit.accept(contains.element());
      case ValuePattern.InBag bag -> visit.accept(bag.element());
    }
  }

  /** Returns the elements of a set or a sequence, in order. Other values have none. */
  public static Collection<TlaValue> elements(@Nullable TlaValue value) {
    return switch (value) {
      case TlaValue.SetOf set -> set.elements();
      case TlaValue.SequenceOf sequence -> sequence.elements();
      case null, default -> List.of();
    };
  }

  /** Returns the elements of a set, or the keys of a function. Other values have none. */
  public static Collection<TlaValue> members(TlaValue value) {
    return value instanceof TlaValue.SetOf set ? set.elements() : entries(value).keySet();
  }

  /**
   * Returns whether each item fits an element of a set, and each element an item. An item is a
   * logged value or a pattern. Those that are written exactly are found without a search.
   */
  public static <T> boolean correspond(
      List<? extends T> items, Collection<TlaValue> elements, BiPredicate<T, TlaValue> fits) {
    if (elements.size() > items.size()) {
      return false;
    }
    Set<Object> logged = items.stream().map(ValueParts::valueOf).collect(Collectors.toSet());
    Set<Object> exact = elements.stream().map(LoggedValue::of).collect(Collectors.toSet());
    return items.stream()
            .filter(item -> !exact.contains(valueOf(item)))
            .allMatch(item -> elements.stream().anyMatch(one -> fits.test(item, one)))
        && elements.stream()
            .filter(one -> !logged.contains(LoggedValue.of(one)))
            .allMatch(one -> items.stream().anyMatch(item -> fits.test(item, one)));
  }

  private static Object valueOf(Object item) {
    return item instanceof ValuePattern.Is known ? known.value() : item;
  }

  /** Returns whether {@code value} has parts: whether it is a set or a function. */
  public static boolean isCompound(TlaValue value) {
    return value instanceof TlaValue.SetOf || isFunction(value);
  }
}
