package dev.lockstep.prover.internal.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.prover.internal.proof.TheoremsTest.Row;
import dev.lockstep.prover.internal.run.CatalogProofs;
import dev.lockstep.prover.internal.solver.SmtSolver;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the cases in {@code liveness.txt}, whose format {@link TheoremsTest} describes. */
final class LivenessTheoremsTest {
  @AutoClose private static final SmtSolver SOLVER = SmtSolver.bundled();

  @TempDir Path directory;

  @ParameterizedTest(name = "{0}")
  @MethodSource("trueRows")
  void a_true_theorem_is_proved(Row row) throws Exception {
    assertThat(firstOpen(row)).as(row.title()).isEmpty();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("falseRows")
  @Tag("ci")
  void a_false_theorem_is_not_proved(Row row) throws Exception {
    assertThat(firstOpen(row)).as(row.title()).isPresent();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("refusedRows")
  @Tag("ci")
  void a_formula_outside_the_rule_is_refused_by_name(Row row) {
    TheoremsTest.assertRefused(row, directory);
  }

  static List<Row> trueRows() throws IOException {
    return TheoremsTest.rows("liveness.txt", "true: ");
  }

  static List<Row> falseRows() throws IOException {
    return TheoremsTest.rows("liveness.txt", "false: ");
  }

  static List<Row> refusedRows() throws IOException {
    return TheoremsTest.rows("liveness.txt", "refused: ");
  }

  private Optional<String> firstOpen(Row row) throws Exception {
    return CatalogProofs.firstOpenWithFairness(
        TheoremsTest.translate(row.module(), directory), SOLVER);
  }
}
