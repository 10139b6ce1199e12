package dev.lockstep.prover.internal.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.prover.internal.solver.SmtSolver;
import dev.lockstep.prover.internal.tactic.AttemptPortfolio;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecSource;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that the schemas contradict no values that {@link RandomCounts} computes, and that TLC
 * agrees with these values. The schemas relate several sets or sums, so each case combines several
 * facts. Use {@code -Dseed} to reproduce a failure.
 */
@Tag("long")
final class SchemasAgreeWithDefinitionsTest {
  private static final int CASES = Integer.getInteger("lockstep.specCount", 30);
  private static final int FACTS = 4;
  private static final List<String> CONSTANTS = List.of("S", "T", "U", "N", "f", "q");

  @AutoClose private static final SmtSolver SOLVER = SmtSolver.bundled();

  @TempDir Path directory;

  static LongStream seeds() {
    return LongStream.iterate(Long.getLong("seed", 1), seed -> seed + 1).limit(CASES);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void facts_that_are_true_together_are_not_refuted(long seed) throws Exception {
    // Random gives similar first values for consecutive seeds.
    RandomCounts random = new RandomCounts(Long.hashCode(seed * 0x9E3779B97F4A7C15L));
    String facts =
        Stream.generate(random::count)
            .limit(FACTS)
            .map(count -> count.text() + " = " + count.value())
            .collect(Collectors.joining(" /\\ "));
    // With the values, the solver knows more. Without them, it has to rely on the schemas.
    String module = module(random.values(), seed % 2 == 0 ? "HasValues /\\ " + facts : facts);

    assertThat(isRefuted(module)).as("seed %d:%n%s", seed, module).isFalse();
    String config =
        CONSTANTS.stream()
            .map(name -> name + " <- ValueOf" + name)
            .collect(Collectors.joining(" ", "SPECIFICATION Spec CONSTANTS ", ""));
    try (Spec tlc = Spec.load(new SpecSource("Small", List.of(directory), "Small.cfg", config))) {
      assertThat(tlc.holds("Facts", tlc.initialStates().getFirst()))
          .as("seed %d:%n%s", seed, module)
          .isTrue();
    }
  }

  @Test
  void facts_that_contradict_each_other_are_refuted() throws Exception {
    String facts = "Cardinality(S) = 6 /\\ Cardinality(S \\cup T) = 5";

    assertThat(isRefuted(module(new RandomCounts(0).values(), facts))).isTrue();
  }

  private static String module(List<String> values, String facts) {
    return """
    ---- MODULE Small ----
    EXTENDS Integers, Sequences, FiniteSets, FiniteSetsExt
    CONSTANTS %s
    VARIABLE x
    D == %s
    ASSUME %s
    %s
    HasValues == %s
    Facts == %s
    Spec == x = 0 /\\ [][UNCHANGED x]_x
    THEOREM Spec => [](~Facts)
    ====
    """
        .formatted(
            String.join(", ", CONSTANTS),
            RandomCounts.domain(),
            RandomCounts.types(),
            IntStream.range(0, values.size())
                .mapToObj(i -> "ValueOf" + CONSTANTS.get(i) + " == " + values.get(i))
                .collect(Collectors.joining("\n")),
            CONSTANTS.stream()
                .map(name -> name + " = ValueOf" + name)
                .collect(Collectors.joining(" /\\ ")),
            facts);
  }

  /** Ignores the obligations of definedness, because an open one would hide a wrong proof. */
  private boolean isRefuted(String module) throws Exception {
    AttemptPortfolio portfolio = new AttemptPortfolio(SOLVER, 1, 0);
    for (Obligation obligation : TheoremsTest.translate(module, directory).all()) {
      if (obligation.kind() == Obligation.Kind.INITIAL && !portfolio.prove(obligation).proved()) {
        return false;
      }
    }
    return true;
  }
}
