package dev.lockstep.tlc.internal.explanation;

import static dev.lockstep.tlc.internal.MessageText.contrast;

import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Measures how far a value is from an expected value, and describes where the two differ. This
 * distance is used to find out which of the messages in flight a log most likely refers to. This
 * class is thread-safe.
 */
public final class ValueDistance {

  /**
   * The unit of distance. It is so large that one additional difference outweighs all gaps between
   * numbers together.
   */
  private static final long UNIT = 1L << 40;

  // The distances of the kinds of differences. A wrong number is a more likely mistake than a wrong
  // node, which is more likely than a wrong type of message.
  private static final long NUMBER = 2 * UNIT;
  private static final long NAME = 3 * UNIT;
  private static final long OTHER = 4 * UNIT;
  private static final long KIND = 16 * UNIT;

  private static final int MAX_DIFFERENCES = 4;
  private static final int MAX_LENGTH = 80;

  private ValueDistance() {}

  /**
   * Returns 0 for equal values, and a larger number the more they differ. Only the order of the
   * results is meaningful.
   */
  public static long between(TlaValue value, TlaValue wanted) {
    if (value.equals(wanted)) {
      return 0;
    }
    if (value instanceof TlaValue.Int one && wanted instanceof TlaValue.Int other) {
      return ofGap(Math.abs((long) one.value() - other.value()));
    }
    if (!haveParts(value, wanted)) {
      return value instanceof TlaValue.ModelValue || value instanceof TlaValue.Bool ? NAME : OTHER;
    }
    Map<String, TlaValue> has = parts(value);
    Map<String, TlaValue> wants = parts(wanted);
    long distance = OTHER * has.keySet().stream().filter(key -> !wants.containsKey(key)).count();
    for (Map.Entry<String, TlaValue> part : wants.entrySet()) {
      TlaValue actual = has.get(part.getKey());
      long partDistance = actual == null ? OTHER : between(actual, part.getValue());
      distance += partDistance > 0 && namesKind(part.getKey()) ? KIND : partDistance;
    }
    return distance;
  }

  /** Returns the distance of two numbers that are {@code gap} apart. */
  public static long ofGap(long gap) {
    return NUMBER + gap;
  }

  /**
   * Describes where {@code value} differs from {@code wanted}, as in {@code m.hint is 0 and not 2}.
   *
   * @param name the name of the whole value; may be empty if the value is a record or a sequence
   */
  public static String differences(String name, TlaValue value, TlaValue wanted) {
    List<String> found = new ArrayList<>();
    collect(name, value, wanted, found);
    return found.size() <= MAX_DIFFERENCES
        ? String.join("; ", found)
        : String.join("; ", found.subList(0, MAX_DIFFERENCES)) + "; …";
  }

  private static void collect(String path, TlaValue value, TlaValue wanted, List<String> found) {
    if (found.size() > MAX_DIFFERENCES || value.equals(wanted)) {
      return;
    }
    if (!haveParts(value, wanted)) {
      found.add(
          "%s is %s and not %s"
              .formatted(
                  displayName(path),
                  contrast(value, wanted, MAX_LENGTH),
                  contrast(wanted, value, MAX_LENGTH)));
      return;
    }
    Map<String, TlaValue> has = parts(value);
    Map<String, TlaValue> wants = parts(wanted);
    List<String> missing = new ArrayList<>();
    wants.forEach(
        (key, part) -> {
          TlaValue actual = has.get(key);
          if (actual == null) {
            missing.add("there is no " + displayName(path + key));
          } else {
            collect(path + key, actual, part, found);
          }
        });
    found.addAll(missing);
    has.keySet().stream()
        .filter(key -> !wants.containsKey(key))
        .forEach(key -> found.add("there is also " + displayName(path + key)));
  }

  private static String displayName(String path) {
    return path.isEmpty() ? "it" : path.startsWith(".") ? path.substring(1) : path;
  }

  private static boolean namesKind(String key) {
    String name = key.toLowerCase(Locale.ROOT);
    return name.endsWith("type") || name.endsWith("kind");
  }

  private static boolean haveParts(TlaValue value, TlaValue wanted) {
    return switch (value) {
      case TlaValue.RecordOf ignored -> wanted instanceof TlaValue.RecordOf;
      case TlaValue.FunctionOf ignored -> wanted instanceof TlaValue.FunctionOf;
      case TlaValue.SequenceOf one ->
          wanted instanceof TlaValue.SequenceOf other
              && one.elements().size() == other.elements().size();
      default -> false;
    };
  }

  /**
   * Returns the components of a value, keyed by their TLA+ selectors, such as {@code .term} or
   * {@code [1]}.
   */
  private static Map<String, TlaValue> parts(TlaValue value) {
    Map<String, TlaValue> parts = new LinkedHashMap<>();
    switch (value) {
      case TlaValue.RecordOf record ->
          record.fields().forEach((name, field) -> parts.put("." + name, field));
      case TlaValue.FunctionOf function ->
          function.mappings().forEach((key, image) -> parts.put("[" + key + "]", image));
      case TlaValue.SequenceOf sequence ->
          sequence.elements().forEach(item -> parts.put("[" + (parts.size() + 1) + "]", item));
      default -> {}
    }
    return parts;
  }
}
