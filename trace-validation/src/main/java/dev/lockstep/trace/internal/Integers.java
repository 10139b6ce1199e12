package dev.lockstep.trace.internal;

import java.math.BigDecimal;
import java.util.Optional;

/** Reads numbers that are integers, however they are written: 2, 2.0 and 0.2e1 are the same. */
public final class Integers {

  /** No integer of 64 bits needs more characters, and BigDecimal takes quadratic time. */
  private static final int MAX_LENGTH = 100;

  private Integers() {}

  /** Returns the integer of 64 bits that {@code text} is exactly. Nothing is rounded. */
  public static Optional<Long> exact(String text) {
    if (text.length() > MAX_LENGTH) {
      return Optional.empty();
    }
    try {
      return Optional.of(new BigDecimal(text).longValueExact());
    } catch (NumberFormatException | ArithmeticException e) {
      return Optional.empty();
    }
  }

  /** Returns the integer of 32 bits that {@code text} is exactly. */
  public static Optional<Integer> exactInt(String text) {
    return exact(text).filter(value -> value == value.intValue()).map(Long::intValue);
  }
}
