package dev.lockstep.tlc.comparison;

import static dev.lockstep.tlc.comparison.ComparableOutcome.ERROR;

import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;

/**
 * Writes a random model in which the same formulas see the same few values for hundreds of steps,
 * and then a missing or different value in a single state. By then the evaluator has filled its
 * caches and built its indexes, so a cache that confuses two keys hides the error or the violation.
 */
final class RareFaultSpec {

  /**
   * A usual value, a similar one, and a formula about {@code v} that is 0 only for the usual one.
   */
  private record Subject(String usual, String similar, String measure) {}

  private static final List<Subject> SUBJECTS =
      List.of(
          new Subject("{}", "{{}}", "Cardinality({e \\in v : e \\subseteq {1} /\\ e # {2}})"),
          new Subject("<<>>", "<<{}>>", "Cardinality({i \\in DOMAIN v : v[i] = {} /\\ i > 0})"),
          new Subject("0", "1", "Cardinality({i \\in 1..3 : i <= v /\\ i * v < 9})"),
          new Subject("FALSE", "TRUE", "Cardinality({i \\in 1..3 : v /\\ i % 2 = 1})"),
          new Subject(
              "[a |-> {}, b |-> {0}]",
              "[a |-> {0}, b |-> {}]", "Cardinality({e \\in v.a : e \\notin v.b})"));

  /** The action of the rare step, the invariant, and the outcome that a check must have. */
  private record Fault(String action, String invariant, String outcome) {}

  private static final List<Fault> FAULTS =
      List.of(
          new Fault("Plain", "Passes(open, table[t])", ERROR),
          new Fault("Count /\\ s' = Similar", "n = 0", ERROR),
          new Fault("s' = Similar /\\ Count", "n = 0", "VIOLATED"),
          new Fault("s' = Similar /\\ n' = n", "Passes(open, CASE s = Usual -> s)", ERROR));

  private static final List<String> TESTS =
      List.of("Measure(v) = 0", "\\A k \\in 1..2 : Measure(v) < k", "Measure(v) + n = n");

  private RareFaultSpec() {}

  /** Returns the verdict that the model of a seed must get. */
  static String outcome(long seed) {
    return fault(seed).outcome();
  }

  private static Fault fault(long seed) {
    return FAULTS.get(Math.floorMod(seed, FAULTS.size()));
  }

  static SpecSource write(long seed, Path folder) throws IOException, SpecException {
    Random random = SeededComparisonRunner.random(seed);
    // Consecutive seeds try all faults with one subject, and then go on to the next subject.
    Subject subject = SUBJECTS.get(Math.floorMod((seed - 1) / FAULTS.size(), SUBJECTS.size()));
    Fault fault = fault(seed);
    String module =
        """
        ---- MODULE Generated ----
        EXTENDS Integers, FiniteSets
        VARIABLES t, s, n, open, table
        Rare == %d
        Last == Rare + %d
        Usual == %s
        Similar == %s
        Measure(v) == %s
        Passes(isOpen, v) == isOpen => %s
        Count == n' = Measure(s')
        Plain == s' = Usual /\\ Count
        Init == t = 0 /\\ s = Usual /\\ n = 0 /\\ open = TRUE /\\ table = [i \\in (0..Last) \\ {Rare} |-> Usual]
        Tick == t' = (t + 1) %% Last /\\ UNCHANGED <<open, table>>
        Next == (Tick /\\ Plain) \\/ (t = Rare /\\ Tick /\\ %s)
        Invariant == %s
        ====
        """
            .formatted(
                210 + random.nextInt(60),
                2 + random.nextInt(100),
                subject.usual(),
                subject.similar(),
                subject.measure(),
                TESTS.get(random.nextInt(TESTS.size())),
                fault.action(),
                fault.invariant());
    return SpecSource.ofFiles(
        Files.writeString(folder.resolve("Generated.tla"), module),
        Files.writeString(
            folder.resolve("Generated.cfg"), "INIT Init NEXT Next INVARIANT Invariant"),
        List.of());
  }
}
