package dev.lockstep.cli.internal.tlc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.common.internal.text.TextFormats;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** Compares the formats of numbers with those of the JDK, which start more slowly. */
class NumberFormatsTest {

  @Test
  void a_probability_has_the_notation_of_big_decimal() {
    for (long pairs = 1; pairs < Long.MAX_VALUE / 2; pairs += 1 + pairs / 300) {
      double value = pairs / Math.pow(2, Long.SIZE);
      assertThat(Statistics.probability(value))
          .isEqualTo(new BigDecimal(value, new MathContext(2)).toString());
    }
    assertThat(Statistics.probability(0)).isEqualTo("0.0");
  }

  @Test
  void commas_separate_the_thousands() {
    for (long number : new long[] {0, 999, 1000, 999_999, 1_000_000, -999, -1000, Long.MAX_VALUE}) {
      assertThat(TextFormats.number(number)).isEqualTo(String.format(Locale.ROOT, "%,d", number));
    }
  }
}
