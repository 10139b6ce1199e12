package dev.lockstep.trace.internal;

import dev.lockstep.tlc.internal.definitions.LiteralParser;
import dev.lockstep.value.TlaValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Writes a key (an argument) of a TLA+ function as text in a normal form. The text that TLC prints
 * for a key depends on which strings are model values, and on the order in which TLC sorts values.
 * The normal form depends on neither. It can also be derived from a trace in the Informal Trace
 * Format (ITF), without the spec.
 */
public final class KeyText {

  private static final Set<String> UNITS = Set.of("\"U_OF_UNIT\"", "(\"tag\" :> \"UNIT\")");

  /** The limit on the opening brackets in a parsed key, which bounds the parser's recursion. */
  private static final int MAX_BRACKETS = 400;

  private KeyText() {}

  /** Parses a key in TLA+ syntax, or returns empty if it is malformed. */
  public static Optional<TlaValue> parse(String text) {
    if (text.chars().filter(c -> "{<[(".indexOf(c) >= 0).count() > MAX_BRACKETS) {
      return Optional.empty();
    }
    try {
      LiteralParser parser = new LiteralParser(text, name -> name.matches("\\w+"));
      return Optional.of(parser.expression()).filter(value -> parser.skip(LiteralParser.END));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** Returns the normal form of {@code value}. */
  public static String of(TlaValue value) {
    return switch (value) {
      case TlaValue.ModelValue model -> new TlaValue.Str(model.name()).toString();
      case TlaValue.SetOf set -> set(set.elements().stream().map(KeyText::of).toList());
      case TlaValue.SequenceOf sequence ->
          sequence(sequence.elements().stream().map(KeyText::of).toList());
      case TlaValue.RecordOf record -> {
        Map<String, String> pairs = new HashMap<>();
        record.fields().forEach((name, field) -> pairs.put(string(name), of(field)));
        yield function(pairs);
      }
      case TlaValue.FunctionOf function -> {
        Map<String, String> pairs = new HashMap<>();
        function.mappings().forEach((key, image) -> pairs.put(of(key), of(image)));
        yield function(pairs);
      }
      default -> value.toString();
    };
  }

  /** Returns the normal form of a string or a model value. */
  public static String string(String text) {
    return new TlaValue.Str(text).toString();
  }

  /** Returns the normal form of a set, given the normal forms of its elements. */
  public static String set(List<String> elements) {
    return "{" + String.join(", ", new TreeSet<>(elements)) + "}";
  }

  /** Returns the normal form of a sequence, given the normal forms of its elements. */
  public static String sequence(List<String> elements) {
    return "<<" + String.join(", ", elements) + ">>";
  }

  /**
   * Returns the normal form of a function or a record, given the normal forms of its arguments and
   * values.
   */
  public static String function(Map<String, String> pairs) {
    List<String> positions =
        IntStream.rangeClosed(1, pairs.size()).mapToObj(Integer::toString).toList();
    if (pairs.keySet().containsAll(positions)) {
      return sequence(positions.stream().map(pairs::get).toList());
    }
    // All notations of a variant have one normal form.
    String tag = pairs.get(string("tag"));
    String content = pairs.get(string("value"));
    if (pairs.size() == 2 && tag != null && content != null) {
      return function(Map.of(tag, content));
    }
    if (pairs.size() == 1 && UNITS.containsAll(pairs.values())) {
      return function(Map.of(pairs.keySet().iterator().next(), "<<>>"));
    }
    return new TreeMap<>(pairs)
        .entrySet().stream()
            .map(pair -> pair.getKey() + " :> " + pair.getValue())
            .collect(Collectors.joining(" @@ ", "(", ")"));
  }
}
