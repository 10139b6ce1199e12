package dev.lockstep.history.transaction.internal;

import dev.lockstep.history.Value;
import java.util.Objects;
import java.util.stream.Collectors;

/** Formats the values that transactions read and write. */
public final class ValueText {

  private static final int MAX_SHOWN_ELEMENTS = 8;

  private ValueText() {}

  /** Formats a value. A long list is shortened to its last elements, which matter most. */
  public static String abbreviate(Value value) {
    if (value instanceof Value.Sequence list && list.elements().size() > MAX_SHOWN_ELEMENTS) {
      return list
          .elements()
          .subList(list.elements().size() - MAX_SHOWN_ELEMENTS, list.elements().size())
          .stream()
          .map(Objects::toString)
          .collect(Collectors.joining(" ", "[… ", "]"));
    }
    return value.toString();
  }
}
