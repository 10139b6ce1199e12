package dev.lockstep.tlc.engine.internal.operators;

import java.math.BigInteger;
import java.util.Arrays;
import tlc2.overrides.TLAPlusOperator;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.Value;

/** Java implementations of the operators of the module {@code LockstepNumbers}. */
public final class NumberOperators {

  /** The name of the module. */
  public static final String MODULE = "LockstepNumbers";

  private NumberOperators() {}

  @TLAPlusOperator(identifier = "javaBitAnd", module = MODULE, warn = false)
  public static Value bitAnd(Value x, Value y) {
    return IntValue.gen(OperandValues.integer(x) & OperandValues.integer(y));
  }

  @TLAPlusOperator(identifier = "javaBitOr", module = MODULE, warn = false)
  public static Value bitOr(Value x, Value y) {
    return IntValue.gen(OperandValues.integer(x) | OperandValues.integer(y));
  }

  @TLAPlusOperator(identifier = "javaBitXor", module = MODULE, warn = false)
  public static Value bitXor(Value x, Value y) {
    return IntValue.gen(OperandValues.integer(x) ^ OperandValues.integer(y));
  }

  @TLAPlusOperator(identifier = "javaBitNot", module = MODULE, warn = false)
  public static Value bitNot(Value x) {
    int bits = OperandValues.integer(x);
    return IntValue.gen(bits <= 0 ? 0 : ~bits & (Integer.highestOneBit(bits) - 1));
  }

  @TLAPlusOperator(identifier = "javaShiftRight", module = MODULE, warn = false)
  public static Value shiftRight(Value x, Value distance) {
    return IntValue.gen(OperandValues.integer(x) >>> OperandValues.integer(distance));
  }

  @TLAPlusOperator(identifier = "javaBinomial", module = MODULE, warn = false)
  public static Value binomial(Value total, Value chosen) {
    int n = natural(total);
    int k = natural(chosen);
    long ways = k > n ? 0 : 1;
    for (int i = 1; i <= Math.min(k, n - k); i++) {
      ways = ways * (n - i + 1) / i;
      if (ways > Integer.MAX_VALUE) {
        throw OperandValues.error("choose(%d, %d) is too large for an integer".formatted(n, k));
      }
    }
    return IntValue.gen((int) ways);
  }

  private static int natural(Value value) {
    if (OperandValues.integer(value) < 0) {
      throw OperandValues.expected("a natural number", value);
    }
    return OperandValues.integer(value);
  }

  @TLAPlusOperator(identifier = "javaGcd", module = MODULE, warn = false)
  public static Value gcd(Value x, Value y) {
    BigInteger first = BigInteger.valueOf(OperandValues.integer(x));
    return IntValue.gen(first.gcd(BigInteger.valueOf(OperandValues.integer(y))).intValue());
  }

  @TLAPlusOperator(identifier = "javaParseInteger", module = MODULE, warn = false)
  public static Value parseInteger(Value text) {
    try {
      return IntValue.gen(Integer.parseInt(OperandValues.string(text)));
    } catch (NumberFormatException e) {
      throw OperandValues.expected("the digits of an integer for atoi", text);
    }
  }

  @TLAPlusOperator(identifier = "javaZeroPadded", module = MODULE, warn = false)
  public static Value zeroPadded(Value number, Value width) {
    String digits = number.toString();
    long zeros = Math.max(0, (long) OperandValues.integer(width) - digits.length());
    return new StringValue("0".repeat(OperandValues.checkSize(zeros, "zeros")) + digits);
  }

  /** Applies Pearson's test. The expected counts are scaled to the sum of the observed ones. */
  @TLAPlusOperator(identifier = "javaFitsDistribution", module = MODULE, warn = false)
  public static Value fitsDistribution(Value expected, Value observed, Value level) {
    double[] weights = counts(expected);
    double[] counts = counts(observed);
    if (weights.length < 2 || Arrays.stream(weights).anyMatch(weight -> weight == 0)) {
      throw OperandValues.expected("at least two expected counts, all positive", expected);
    }
    if (counts.length != weights.length) {
      throw OperandValues.expected(weights.length + " observed counts", observed);
    }
    double scale = Arrays.stream(counts).sum() / Arrays.stream(weights).sum();
    double statistic = 0;
    for (int i = 0; i < counts.length; i++) {
      statistic += Math.pow(counts[i] - scale * weights[i], 2) / (scale * weights[i]);
    }
    double probability = chiSquaredTail(statistic, counts.length - 1);
    return OperandValues.of(probability >= significance(level) || Double.isNaN(probability));
  }

  private static double[] counts(Value function) {
    return Arrays.stream(OperandValues.function(function).values)
        .mapToDouble(NumberOperators::natural)
        .toArray();
  }

  private static double significance(Value text) {
    double level;
    try {
      level = Double.parseDouble(OperandValues.string(text));
    } catch (NumberFormatException e) {
      level = 0;
    }
    if (level > 0 && level <= 0.5) {
      return level;
    }
    throw OperandValues.expected("a significance level above 0 and at most 0.5", text);
  }

  /**
   * Returns the probability that a chi-squared variable exceeds {@code statistic}. This is the
   * regularised upper gamma function Q(freedom / 2, x) for x = statistic / 2. It satisfies Q(a + 1,
   * x) = Q(a, x) + x^a e^-x / Γ(a + 1), and Q(a, x) tends to 1 as a grows. So 1 - Q is the sum of
   * these terms from a = freedom / 2 on.
   */
  private static double chiSquaredTail(double statistic, int freedom) {
    double x = statistic / 2;
    // Far beyond the mean, the probability is below the precision of the sum.
    if (statistic > 3.0 * freedom + 200) {
      return 0;
    }
    boolean isOdd = freedom % 2 == 1;
    double logTerm = isOdd ? Math.log(2 * Math.sqrt(x / Math.PI)) - x : -x;
    double below = 0;
    for (int twice = freedom % 2; twice < 6L * freedom + 1000; twice += 2) {
      below += twice >= freedom ? Math.exp(logTerm) : 0;
      logTerm += Math.log(x / (twice / 2.0 + 1));
    }
    return 1 - below;
  }
}
