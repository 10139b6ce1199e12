package dev.lockstep.prover.internal.proof;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Generates random sizes, sums, maxima and selections, and computes their values from the
 * definitions. The constants are larger than those of the prover's small models, and are often
 * empty or equal.
 */
final class RandomCounts {
  private static final int LOW = -2;
  private static final int HIGH = 7;

  /** An expression in TLA+, with its value. */
  record Valued<T>(String text, T value) {}

  private final Random random;
  private final List<Valued<Set<Integer>>> sets = new ArrayList<>();
  private final List<Integer> weights;
  private final List<Integer> items;
  private final int number;
  private int names;

  RandomCounts(long seed) {
    random = new Random(seed);
    for (String name : List.of("S", "T", "U")) {
      int density = random.nextInt(5);
      sets.add(
          new Valued<>(
              name,
              !sets.isEmpty() && random.nextInt(4) == 0
                  ? sets.getLast().value()
                  : numbers(n -> random.nextInt(4) < density)));
    }
    weights = random.ints(HIGH - LOW + 1, -random.nextInt(3), 3).boxed().toList();
    items = random.ints(random.nextInt(7), LOW, 3).boxed().toList();
    number = random.nextInt(LOW, HIGH + 1);
  }

  /** Returns the assumptions that give the constants their types. */
  static String types() {
    return "S \\subseteq D /\\ T \\subseteq D /\\ U \\subseteq D /\\ N \\in D"
        + " /\\ f \\in [D -> Int] /\\ q \\in Seq(D)";
  }

  static String domain() {
    return "(%d)..%d".formatted(LOW, HIGH);
  }

  /** Returns the values of S, T, U, N, f and q. */
  List<String> values() {
    List<String> values = new ArrayList<>();
    sets.forEach(set -> values.add("{" + joined(set.value()) + "}"));
    values.add("(" + number + ")");
    values.add("[n \\in D |-> <<%s>>[n + %d]]".formatted(joined(weights), 1 - LOW));
    values.add("<<" + joined(items) + ">>");
    return values;
  }

  Valued<Integer> count() {
    Valued<Set<Integer>> set = set(random.nextInt(3));
    String x = fresh();
    Valued<IntUnaryOperator> term = summand(x);
    List<Integer> terms = set.value().stream().map(term.value()::applyAsInt).toList();
    List<Integer> withNumber = Stream.concat(terms.stream(), Stream.of(number)).toList();
    String image = "{%s : %s \\in %s}".formatted(term.text(), x, set.text());
    Valued<IntPredicate> test = test(x);
    List<Integer> kept = items.stream().filter(test.value()::test).toList();
    String selection = "SelectSeq(q, LAMBDA %s : %s)".formatted(x, test.text());
    return switch (random.nextInt(12)) {
      case 0, 1, 2 -> valued(set.value().size(), "Cardinality(%s)", set.text());
      case 3 -> valued(new TreeSet<>(terms).size(), "Cardinality(%s)", image);
      case 4 ->
          valued(
              set.value().size() * sets.getFirst().value().size(),
              "Cardinality(%s \\X S)",
              set.text());
      case 5, 6 ->
          valued(sum(terms), "MapThenSumSet(LAMBDA %s : %s, %s)", x, term.text(), set.text());
      case 7 -> valued(sum(new TreeSet<>(terms)), "SumSet(%s)", image);
      case 8 -> valued(Collections.max(withNumber), "Max(%s \\cup {N})", image);
      case 9 ->
          valued(
              Collections.min(withNumber),
              "FoldSet(LAMBDA %s, r : IF r < %s THEN r ELSE %2$s, N, %s)",
              x,
              term.text(),
              set.text());
      case 10 -> valued(kept.size(), "Len(%s)", selection);
      default -> valued(kept.isEmpty() ? number : kept.getFirst(), "Append(%s, N)[1]", selection);
    };
  }

  private Valued<Set<Integer>> set(int depth) {
    if (depth == 0) {
      return sets.get(random.nextInt(sets.size()));
    }
    Valued<Set<Integer>> left = set(depth - 1);
    Valued<Set<Integer>> right = set(0);
    IntPredicate a = left.value()::contains;
    IntPredicate b = right.value()::contains;
    String x = fresh();
    Valued<IntPredicate> test = test(x);
    return switch (random.nextInt(7)) {
      case 0 -> valued(numbers(a.or(b)), "(%s \\cup %s)", left.text(), right.text());
      case 1 -> valued(numbers(a.and(b)), "(%s \\cap %s)", left.text(), right.text());
      case 2 -> valued(numbers(a.and(b.negate())), "(%s \\ %s)", left.text(), right.text());
      case 3 -> valued(numbers(a.or(n -> n == number || n == 0)), "(%s \\cup {N, 0})", left.text());
      case 4 -> valued(numbers(a.and(n -> n != number)), "(%s \\ {N})", left.text());
      case 5 -> valued(numbers(n -> 1 <= n && n <= number), "(1..N)");
      default ->
          valued(numbers(a.and(test.value())), "{%s \\in %s : %s}", x, left.text(), test.text());
    };
  }

  private Valued<IntUnaryOperator> summand(String x) {
    return switch (random.nextInt(5)) {
      case 0 -> valued(n -> n, x);
      case 1 -> valued(n -> 2, "2");
      case 2 ->
          valued(
              n -> weight(n) + (n == number ? 3 : 0) - (n == 0 ? 1 : 0),
              "[f EXCEPT ![N] = @ + 3, ![0] = @ - 1][%s]",
              x);
      default -> valued(this::weight, "f[%s]", x);
    };
  }

  private Valued<IntPredicate> test(String x) {
    return switch (random.nextInt(4)) {
      case 0 -> valued(n -> n < number, "%s < N", x);
      case 1 -> valued(n -> n >= number, "%s >= N", x);
      case 2 -> valued(n -> weight(n) > 0, "f[%s] > 0", x);
      default -> valued(sets.getLast().value()::contains, "%s \\in U", x);
    };
  }

  private int weight(int n) {
    return weights.get(n - LOW);
  }

  private String fresh() {
    return "n" + names++;
  }

  @SuppressWarnings("AnnotateFormatMethod") // Some templates are names, and so are not constants.
  private static <T> Valued<T> valued(T value, String template, Object... parts) {
    return new Valued<>(template.formatted(parts), value);
  }

  private static Set<Integer> numbers(IntPredicate test) {
    return IntStream.rangeClosed(LOW, HIGH)
        .filter(test)
        .boxed()
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static int sum(Collection<Integer> numbers) {
    return numbers.stream().mapToInt(Integer::intValue).sum();
  }

  private static String joined(Collection<Integer> numbers) {
    return numbers.stream().map(String::valueOf).collect(Collectors.joining(", "));
  }
}
