package dev.lockstep.observation.internal;

import static dev.lockstep.tlc.internal.MessageText.contrast;

import dev.lockstep.trace.internal.LoggedValue;
import dev.lockstep.trace.internal.values.ValueParts;
import dev.lockstep.value.TlaValue;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Recognises a logged value that has the wrong JSON type. Examples are {@code null} or an object in
 * place of a set, and a number in quotes. Such a mismatch needs its own explanation, because the
 * logged value and the spec's value may look the same when printed. So may two long values.
 */
final class TypeMismatches {

  /** The length in characters above which a difference between two values is hard to see. */
  private static final int MAX_LENGTH = 100;

  private TypeMismatches() {}

  /**
   * Returns advice on the first place at which the types differ, or an empty list if there is none.
   */
  static List<String> notes(LoggedValue logged, TlaValue spec) {
    return note(logged, spec, "").or(() -> firstDifference(logged, spec)).stream().toList();
  }

  /** Says where two long values first differ, which may be behind the end of their shown texts. */
  static Optional<String> firstDifference(LoggedValue logged, TlaValue spec) {
    boolean isLong = Math.max(logged.toString().length(), spec.toString().length()) > MAX_LENGTH;
    return isLong ? Optional.of(firstDifference(logged, spec, "")) : Optional.empty();
  }

  private static String firstDifference(
      @Nullable LoggedValue log, @Nullable TlaValue spec, String at) {
    Object one = log == null ? "nothing" : log;
    Object other = spec == null ? "nothing" : spec;
    Map<String, LoggedValue> parts = new LinkedHashMap<>();
    if (log instanceof LoggedValue.Items(var items) && spec instanceof TlaValue.SetOf(var set)) {
      one = items.stream().filter(i -> set.stream().noneMatch(i::matches)).toList();
      other = set.stream().filter(e -> items.stream().noneMatch(i -> i.matches(e))).toList();
    } else if (log instanceof LoggedValue.Items(var items)) {
      items.forEach(item -> parts.put(String.valueOf(parts.size() + 1), item));
    } else if (log instanceof LoggedValue.Fields(var fields)) {
      parts.putAll(fields);
    }
    Map<String, TlaValue> others =
        spec == null || parts.isEmpty() ? Map.of() : ValueParts.byKeyText(spec);
    for (String key : Stream.concat(parts.keySet().stream(), others.keySet().stream()).toList()) {
      LoggedValue part = parts.get(key);
      if (spec != null
          && (part == null || !others.containsKey(key) || !part.matches(others.get(key)))) {
        return firstDifference(part, others.get(key), at + "[" + key + "]");
      }
    }
    return "where they first differ%s, the log has %s, and the spec has %s"
        .formatted(
            at.isEmpty() ? "" : ", at " + at,
            contrast(one, other, MAX_LENGTH),
            contrast(other, one, MAX_LENGTH));
  }

  private static Optional<String> note(LoggedValue logged, TlaValue spec, String at) {
    if (logged.matches(spec)) {
      return Optional.empty();
    }
    String wanted = kind(spec);
    return switch (logged) {
      case LoggedValue.Nothing ignored ->
          mismatchNote(
              at,
              "null",
              wanted,
              ValueParts.isCompound(spec)
                  ? notationAdvice(spec) + ", even if it is empty"
                  : "omit a value that was not observed");
      case LoggedValue.Whole number ->
          spec instanceof TlaValue.Int
              ? Optional.empty()
              : mismatchNote(at, "the number " + number, wanted, notationAdvice(spec));
      case LoggedValue.Truth truth ->
          spec instanceof TlaValue.Bool
              ? Optional.empty()
              : mismatchNote(at, truth.toString(), wanted, notationAdvice(spec));
      case LoggedValue.Text text ->
          spec instanceof TlaValue.Str || spec instanceof TlaValue.ModelValue
              ? Optional.empty()
              : mismatchNote(
                  at, "the text " + Observations.cut(text), wanted, notationAdvice(spec));
      case LoggedValue.Items items ->
          switch (spec) {
            case TlaValue.SequenceOf sequence -> elements(items.values(), sequence.elements(), at);
            case TlaValue.SetOf set ->
                set.elements().isEmpty()
                    ? Optional.empty()
                    : items.values().stream()
                        .flatMap(item -> note(item, set.elements().first(), at).stream())
                        .findFirst();
            default -> mismatchNote(at, "an array", wanted, notationAdvice(spec));
          };
      case LoggedValue.Fields fields ->
          switch (spec) {
            case TlaValue.RecordOf record -> fields(fields.values(), record.fields(), at);
            case TlaValue.FunctionOf map -> fields(fields.values(), ValueParts.byKeyText(map), at);
            case TlaValue.SequenceOf sequence when !fields.values().isEmpty() ->
                sequence.elements().isEmpty()
                    ? Optional.empty()
                    : mismatchNote(at, "an object", wanted, notationAdvice(spec));
            default -> mismatchNote(at, "an object", wanted, notationAdvice(spec));
          };
    };
  }

  private static Optional<String> elements(
      List<LoggedValue> logged, List<TlaValue> spec, String at) {
    for (int i = 0; i < Math.min(logged.size(), spec.size()); i++) {
      Optional<String> note = note(logged.get(i), spec.get(i), at + "[" + (i + 1) + "]");
      if (note.isPresent()) {
        return note;
      }
    }
    return Optional.empty();
  }

  /**
   * Compares only the logged keys, because an object that lacks keys is usually meant to show just
   * the changed ones.
   */
  private static Optional<String> fields(
      SortedMap<String, LoggedValue> logged, Map<String, TlaValue> spec, String at) {
    for (Map.Entry<String, LoggedValue> field : logged.entrySet()) {
      TlaValue value = spec.get(field.getKey());
      if (value != null) {
        Optional<String> note = note(field.getValue(), value, at + "[" + field.getKey() + "]");
        if (note.isPresent()) {
          return note;
        }
      }
    }
    return Optional.empty();
  }

  private static Optional<String> mismatchNote(
      String at, String logged, String wanted, String advice) {
    return Optional.of(
        Difference.OTHER_KIND
            + (at.isEmpty() ? "" : " at " + at)
            + ": "
            + logged
            + ", where the spec has "
            + wanted
            + "; "
            + advice);
  }

  private static String kind(TlaValue spec) {
    return switch (spec) {
      case TlaValue.Bool bool -> bool.toString();
      case TlaValue.Int number -> "the number " + number;
      case TlaValue.Str text -> "the string " + Observations.cut(text);
      case TlaValue.ModelValue model -> "the model value " + model;
      case TlaValue.SetOf ignored -> "a set";
      case TlaValue.SequenceOf ignored -> "a sequence";
      case TlaValue.RecordOf ignored -> "a record";
      case TlaValue.FunctionOf ignored -> "a function";
    };
  }

  private static String notationAdvice(TlaValue spec) {
    return switch (spec) {
      case TlaValue.Bool ignored -> "it is written without quotes, true or false";
      case TlaValue.Int ignored -> "a number is written without quotes";
      case TlaValue.Str ignored -> "a string is written in quotes";
      case TlaValue.ModelValue ignored -> "it is written as its name in quotes";
      case TlaValue.SetOf ignored -> "a set is written as an array, [...]";
      case TlaValue.SequenceOf ignored -> "a sequence is written as an array, [...]";
      case TlaValue.RecordOf ignored -> "a record is written as an object, {...}";
      case TlaValue.FunctionOf ignored -> "a function is written as an object, {...}";
    };
  }
}
