package dev.lockstep.durable.jdbc.internal.value;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks a value that is read as another type than it was written as, such as a map that is read as
 * a record. Its JSON is compared with that of the result. No digit, truth value, element or key of
 * a map may be lost. The reader's type decides what a string means, and which fields it skips.
 */
public final class Conversion {

  private static final String ADVICE = "Pass a value of the type that the program declares";

  private final Set<String> maps;

  private Conversion(Set<String> maps) {
    this.maps = maps;
  }

  /**
   * Returns the first loss between the JSON that was read and that of the result, if any.
   *
   * @param maps the {@linkplain CanonicalJson paths} of the maps in the result
   */
  public static @Nullable Difference compare(String given, String result, Set<String> maps)
      throws IOException {
    return new Conversion(maps).compare(CanonicalJson.tree(given), CanonicalJson.tree(result), "");
  }

  private @Nullable Difference compare(JsonNode given, JsonNode result, String path) {
    if (given.isObject() && result.isObject()) {
      for (Iterator<String> names = given.fieldNames(); names.hasNext(); ) {
        String name = names.next();
        String key = CanonicalJson.quoted(name);
        if (!result.has(name) && given.hasNonNull(name) && maps.contains(path)) {
          // Keys such as "1" and "01" would merge.
          return Difference.of("the key " + key, "another key, or not at all", ADVICE);
        }
        Difference loss =
            result.has(name) ? compare(given.get(name), result.get(name), path + key) : null;
        if (loss != null) {
          return loss.within("." + name);
        }
      }
      return null;
    }
    if (given.isArray() && result.isArray() && given.size() == result.size()) {
      String inner = path + CanonicalJson.ELEMENT;
      for (int i = 0; i < given.size(); i++) {
        if (compare(given.get(i), result.get(i), inner) != null) {
          // The reader may have sorted the elements.
          Difference loss =
              Unmatched.find(
                  elements(given),
                  elements(result),
                  (one, other) ->
                      compare(
                          (JsonNode) Objects.requireNonNull(one),
                          (JsonNode) Objects.requireNonNull(other),
                          inner));
          return loss == null ? null : loss.within("[]");
        }
      }
      return null;
    }
    return isKept(given, result) ? null : Difference.of(given, result, ADVICE);
  }

  private static List<JsonNode> elements(JsonNode array) {
    List<JsonNode> elements = new ArrayList<>();
    array.forEach(elements::add);
    return elements;
  }

  private static boolean isKept(JsonNode given, JsonNode result) {
    if (given.isTextual()
        && given.asText().isBlank()
        && (result.isNumber() || result.isBoolean())) {
      // Jackson reads an empty string as a zero or false.
      return false;
    }
    if (given.isNull() || result.isNull()) {
      // A constructor may replace null with a default, but Jackson makes up a zero or false.
      return given.isNull() && !result.isNumber() && !result.isBoolean();
    }
    if (given.isContainerNode() || result.isContainerNode()) {
      // A type may be read from one form and written in another.
      return !(given.isArray() && result.isArray());
    }
    BigDecimal before = numberIn(given);
    BigDecimal after = numberIn(result);
    if (before != null && after != null) {
      return before.compareTo(after) == 0;
    }
    return given.isTextual() || given.asText().equals(result.asText());
  }

  private static @Nullable BigDecimal numberIn(JsonNode node) {
    try {
      return node.isNumber() ? node.decimalValue() : new BigDecimal(node.asText());
    } catch (NumberFormatException other) {
      return null;
    }
  }
}
