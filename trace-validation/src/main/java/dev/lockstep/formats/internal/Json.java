package dev.lockstep.formats.internal;

import dev.lockstep.catalog.Nearest;
import dev.lockstep.trace.LoggedValue;
import dev.lockstep.trace.internal.Integers;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A value of a log in any format, in the terms of JSON. It may be anything, for most of a log is of
 * no interest: what TLC cannot express, or what cannot be read, is an error once it is used.
 */
public sealed interface Json {

  /** Returns where it stands. */
  Position position();

  /**
   * A string, a boolean or null. A string may have unpaired surrogates: bytes that were no text.
   */
  record Atom(LoggedValue value, Position position) implements Json {}

  /** A number as it is written, also {@code NaN}. */
  record Numeral(String text, Position position) implements Json {}

  /** A value of a format without types, in which {@code 1} may be a number or a string. */
  record Untyped(String text, Position position) implements Json {}

  /** What stands in the place of a value that cannot be read. */
  record Unreadable(String problem, Position position) implements Json {}

  /** An array; its reader may still replace elements. */
  record Items(List<Json> values, Position position) implements Json {}

  /** An object; its reader may still change fields. */
  record Fields(Map<String, Json> values, Position position) implements Json {

    static Fields empty(Position position) {
      return new Fields(new LinkedHashMap<>(), position);
    }

    /** Adds a field. Of two with the same name, nobody knows which one is meant. */
    void add(String name, Json value) {
      if (values.put(name, value) != null) {
        values.put(
            name,
            new Unreadable(
                "this field is there twice in one object: '"
                    + Nearest.shortened(name)
                    + "'; keep one",
                value.position()));
      }
    }

    /** Returns a copy in which the field {@code name} is {@code value}. */
    Fields with(String name, Json value) {
      Map<String, Json> copy = new LinkedHashMap<>(values);
      copy.put(name, value);
      return new Fields(copy, position);
    }
  }

  /** Returns a string. */
  static Json string(String text, Position position) {
    return new Atom(new LoggedValue.Text(text), position);
  }

  /** Returns what stands at {@code keys} inside of this, or what cannot be read on the way. */
  default Optional<Json> at(List<String> keys) {
    Json here = this;
    for (String key : keys) {
      here =
          switch (here) {
            case Fields fields -> fields.values().get(key);
            case Items items -> element(items.values(), key).orElse(null);
            case Unreadable unreadable -> unreadable;
            default -> null;
          };
      if (here == null) {
        return Optional.empty();
      }
    }
    return Optional.of(here);
  }

  /** Returns the element at a position that is counted from 0. */
  static <T> Optional<T> element(List<T> items, String key) {
    boolean number =
        !key.isEmpty() && key.length() < 10 && key.chars().allMatch(c -> c >= '0' && c <= '9');
    if (!number || Integer.parseInt(key) >= items.size()) {
      return Optional.empty();
    }
    return Optional.of(items.get(Integer.parseInt(key)));
  }

  /** Returns the text of a string, of a number or of a value without a type. */
  default Optional<String> written() {
    return switch (this) {
      case Atom(LoggedValue.Text text, Position ignored) -> Optional.of(text.value());
      case Numeral number -> Optional.of(number.text());
      case Untyped untyped -> Optional.of(untyped.text());
      default -> Optional.empty();
    };
  }

  /**
   * Returns the integer of 64 bits that this is written for: {@code 1}, {@code "1"}, {@code 1.0}.
   */
  default Optional<Long> integer() {
    return written().map(String::strip).flatMap(Integers::exact);
  }

  /** Says whether this is {@code null}. */
  default boolean isNull() {
    return this instanceof Atom atom && atom.value() instanceof LoggedValue.Nothing;
  }
}
