package dev.lockstep.benchmarks;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** A table in Markdown, and how its figures are summarized and rounded. */
final class Table {

  private final StringBuilder text = new StringBuilder();
  private String software = "";

  /** Begins a table with headings that are separated by {@code |}. */
  Table(String headings) {
    row(headings);
    text.append("|---".repeat(headings.split("\\|", -1).length)).append("|\n");
  }

  /** Adds a row. A {@code Double} is rounded to two digits: no more of them can be repeated. */
  void row(Object... cells) {
    for (Object cell : cells) {
      Object shown =
          switch (cell) {
            case Double measured -> rounded(measured);
            case Number count -> "%,d".formatted(count.longValue());
            default -> cell;
          };
      text.append("| ").append(shown).append(' ');
    }
    text.append("|\n");
  }

  /** Names a program other than Java on which the figures depend. */
  void measuredWith(String program) {
    software = ", " + program;
  }

  String markdown(String machine) {
    return "%s\n*%s%s*\n".formatted(text, machine, software);
  }

  /** Returns the middle sample; of an even number, the upper one. */
  static <T> T median(Collection<T> samples, ToDoubleFunction<T> by) {
    return samples.stream().sorted(Comparator.comparingDouble(by)).toList().get(samples.size() / 2);
  }

  static String duration(double nanos) {
    int unit = Math.clamp((long) Math.log10(nanos) / 3, 0, 3);
    return rounded(nanos / Math.pow(1000, unit)) + List.of(" ns", " µs", " ms", " s").get(unit);
  }

  static String rounded(double number) {
    BigDecimal digits = new BigDecimal(number).round(new MathContext(2));
    return ("%,." + Math.max(0, digits.scale()) + "f").formatted(digits);
  }
}
