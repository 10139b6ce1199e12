package dev.lockstep.evaluator.internal.value;

/** Integer arithmetic with TLC's semantics: integers have 32 bits, and overflow is an error. */
public final class Integers {

  private Integers() {}

  public static Value exact(long number) {
    if (number != (int) number) {
      throw EvaluationException.integerOverflow();
    }
    return Value.of((int) number);
  }

  public static Value quotient(int dividend, int divisor) {
    if (divisor == 0) {
      throw EvaluationException.error("a division by zero");
    }
    return exact(Math.floorDiv((long) dividend, divisor));
  }

  public static Value remainder(int dividend, int divisor) {
    if (divisor <= 0) {
      throw EvaluationException.error("a modulus is not positive");
    }
    return Value.of(Math.floorMod(dividend, divisor));
  }

  public static Value power(int base, int exponent) {
    if (exponent < 0 || (exponent == 0 && base == 0)) {
      throw EvaluationException.error("a power is undefined");
    }
    // Math.pow is exact if the result is an integer that a double can represent.
    return exact((long) Math.pow(base, exponent));
  }
}
