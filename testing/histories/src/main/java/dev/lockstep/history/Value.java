package dev.lockstep.history;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;

/**
 * A JSON or EDN value from a log. Values of different types are never equal: {@code 1} differs from
 * {@code "1"}, and the keyword {@code :a} differs from the string {@code "a"}. Numbers are compared
 * by numeric value. Instances are immutable and thread-safe.
 */
public sealed interface Value {

  /** The absence of a value: JSON's {@code null}, EDN's {@code nil}, or an omitted field. */
  record Nil() implements Value {

    /** The shared instance. */
    public static final Nil NIL = new Nil();

    @Override
    public int hashCode() {
      return 0;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Nil;
    }

    @Override
    public String toString() {
      return "nil";
    }
  }

  /** A boolean. */
  record Bool(boolean value) implements Value {
    @Override
    public String toString() {
      return Boolean.toString(value);
    }
  }

  /** A 64-bit integer. */
  record Int(long value) implements Value {
    @Override
    public int hashCode() {
      return Long.hashCode(value * 0x9E3779B97F4A7C15L);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Int number && number.value == value;
    }

    @Override
    public String toString() {
      return Long.toString(value);
    }
  }

  /** A number that is not a 64-bit integer. Use {@link Value#number} to get the canonical form. */
  record Decimal(BigDecimal value) implements Value {
    @Override
    public String toString() {
      return value.toString();
    }
  }

  /** A string. */
  record Text(String value) implements Value {
    @Override
    public int hashCode() {
      return value.hashCode();
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Text text && text.value.equals(value);
    }

    @Override
    public String toString() {
      return '"' + value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
    }
  }

  /**
   * An EDN keyword or symbol in its written form, such as {@code :nemesis}. A map is also stored as
   * a word, in its printed form; {@link #members} returns its entries.
   */
  record Word(String name) implements Value {
    @Override
    public String toString() {
      return name;
    }
  }

  /** A JSON array, or an EDN vector, list or set. A set's elements are put in a canonical order. */
  record Sequence(List<Value> elements) implements Value {
    /** Copies the elements. */
    public Sequence {
      elements = List.copyOf(elements);
    }

    @Override
    public int hashCode() {
      return elements.hashCode() + 1;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Sequence sequence && sequence.elements.equals(elements);
    }

    @Override
    public String toString() {
      // A stream would need too much of the stack for deeply nested lists.
      StringJoiner text = new StringJoiner(" ", "[", "]");
      for (Value element : elements) {
        text.add(element.toString());
      }
      return text.toString();
    }
  }

  /**
   * Returns the canonical value of a number: an {@link Int} if possible, or else a {@link Decimal}.
   */
  static Value number(BigDecimal number) {
    BigDecimal canonical = number.stripTrailingZeros();
    if (canonical.scale() <= 0 && canonical.precision() - canonical.scale() <= 19) {
      try {
        return new Int(canonical.longValueExact());
      } catch (ArithmeticException tooLarge) {
        return new Decimal(canonical);
      }
    }
    return new Decimal(canonical);
  }

  /** Returns whether this value is {@link Nil}. */
  default boolean isNil() {
    return this instanceof Nil;
  }

  /**
   * Returns a string without its quotes, a keyword without its colon, and any other value in its
   * printed form.
   */
  default String plain() {
    if (this instanceof Text text) {
      return text.value();
    }
    return this instanceof Word word && word.name().startsWith(":")
        ? word.name().substring(1)
        : toString();
  }

  /**
   * Returns the entries of a JSON object or EDN map. The result is empty for any other value, and
   * for a map with duplicate keys.
   */
  default Optional<Map<Value, Value>> members() {
    return this instanceof Word word ? PrintedMapParser.members(word.name()) : Optional.empty();
  }
}
