package dev.lockstep.trace.internal.values;

import dev.lockstep.trace.LoggedValue;
import dev.lockstep.trace.ValuePattern;
import dev.lockstep.value.TlaValue;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Takes values apart. Records and sequences count as functions, as they do in TLA+. */
public final class ValueParts {

  private static final Pattern NONE =
      Pattern.compile(
          "(?i)|<?nil>?|null|none|nothing|nobody|no_?(?:one|val|value)|undefined|Optional\\.empty");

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

  /** Returns the first entry of a function whose key a log writes as {@code key}. */
  public static Optional<Map.Entry<TlaValue, TlaValue>> entry(TlaValue value, String key) {
    Map<TlaValue, TlaValue> entries =
        value instanceof TlaValue.FunctionOf function ? function.mappings() : entries(value);
    return entries.entrySet().stream()
        .filter(entry -> LoggedValue.keyText(entry.getKey()).equals(key))
        .findFirst();
  }

  /** Returns the part of {@code value} at a path of logged keys, if there is one. */
  public static Optional<TlaValue> at(TlaValue value, List<String> path) {
    Optional<TlaValue> part = Optional.of(value);
    for (String key : path) {
      part = part.flatMap(outer -> entry(outer, key)).map(Map.Entry::getValue);
    }
    return part;
  }

  /** Returns the text of a logged value as a key in a place. Booleans are written as in TLA+. */
  public static String keyText(LoggedValue value) {
    return switch (value) {
      case LoggedValue.Text text -> text.value();
      case LoggedValue.Truth truth -> truth.value() ? "TRUE" : "FALSE";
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

  /** Returns whether {@code value} has parts: whether it is a set or a function. */
  public static boolean isCompound(TlaValue value) {
    return value instanceof TlaValue.SetOf || isFunction(value);
  }
}
