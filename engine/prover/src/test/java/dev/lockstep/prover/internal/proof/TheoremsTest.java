package dev.lockstep.prover.internal.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.fixtures.TestData;
import dev.lockstep.prover.internal.run.CatalogProofs;
import dev.lockstep.prover.internal.solver.SmtSolver;
import dev.lockstep.prover.internal.symbolic.TranslationException;
import dev.lockstep.prover.internal.tactic.AttemptPortfolio;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.term.ModuleTrees;
import dev.lockstep.tlc.internal.term.Term.Place;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the cases in {@code theorems.txt}.
 *
 * <p>Each paragraph of that file has a title, some lines of a module, and rows. Each row replaces
 * the question mark in the module. If the module defines no spec, a counter is used. If it has no
 * question mark, each row is an invariant. A row that must be rejected has a backquote at the
 * location of the error, and ends with part of the expected message.
 */
final class TheoremsTest {
  @AutoClose private static final SmtSolver SOLVER = SmtSolver.bundled();

  record Row(String title, String module, String message) {
    @Override
    public String toString() {
      return title;
    }
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("falseRows")
  @Tag("ci")
  void a_false_theorem_is_not_proved(Row row, @TempDir Path directory) throws Exception {
    assertThat(firstOpen(translate(row.module(), directory))).as(row.title()).isPresent();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("trueRows")
  void a_true_theorem_is_proved(Row row, @TempDir Path directory) throws Exception {
    assertThat(firstOpen(translate(row.module(), directory))).as(row.title()).isEmpty();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("refusedRows")
  @Tag("ci")
  void unsupported_input_is_rejected_with_its_reason_and_location(
      Row row, @TempDir Path directory) {
    assertRefused(row, directory);
  }

  static void assertRefused(Row row, Path directory) {
    List<String> lines = row.module().substring(0, row.module().indexOf('`') + 1).lines().toList();
    Place place = new Place("Small", lines.size(), lines.getLast().length());

    assertThatThrownBy(() -> translate(row.module().replace("`", ""), directory), "%s", row)
        .isInstanceOf(TranslationException.class)
        .hasMessageStartingWith(place + ": ")
        .hasMessageContaining(row.message());
  }

  @Test
  void a_module_without_a_theorem_is_rejected(@TempDir Path directory) {
    assertThatThrownBy(() -> translate("---- MODULE Small ----\n====", directory))
        .isInstanceOf(TranslationException.class)
        .hasMessageStartingWith(new Place("Small", 1, 1) + ": there is nothing to prove");
  }

  static List<Row> falseRows() throws IOException {
    return rows("false: ");
  }

  static List<Row> trueRows() throws IOException {
    return rows("true: ");
  }

  static List<Row> refusedRows() throws IOException {
    return rows("refused: ");
  }

  private static List<Row> rows(String prefix) throws IOException {
    return rows("theorems.txt", prefix);
  }

  static List<Row> rows(String file, String prefix) throws IOException {
    List<Row> rows = new ArrayList<>();
    for (String paragraph : TestData.resource(TheoremsTest.class, file).split("\r?\n\r?\n", -1)) {
      List<String> lines = paragraph.lines().toList();
      for (String line : lines) {
        if (line.startsWith(prefix)) {
          String[] cells = line.substring(prefix.length()).split(" -- ", 2);
          rows.add(
              new Row(
                  lines.getFirst() + ": " + cells[0],
                  template(lines).replace("?", cells[0]),
                  cells.length > 1 ? cells[1] : ""));
        }
      }
    }
    return rows;
  }

  private static String template(List<String> paragraph) {
    String body =
        paragraph.stream()
            .filter(line -> !line.matches("(#|false:|true:|refused:) .*"))
            .collect(Collectors.joining("\n"));
    return String.join(
        "\n",
        "---- MODULE Small ----",
        "EXTENDS Integers, Sequences, FiniteSets"
            + (String.join("", paragraph).contains("Assert") ? ", TLC" : ""),
        body.contains("Spec ==") ? "" : "VARIABLE x Spec == x = 0 /\\ [][x' = x + 1]_x",
        body,
        body.contains("?") ? "" : "Inv == ?\nTHEOREM Spec => []Inv",
        "====");
  }

  static ProofObligations translate(String module, Path directory)
      throws IOException, SpecException {
    Files.writeString(directory.resolve("Small.tla"), module);
    return ProofObligations.of(
        Proof.of(ModuleTrees.parse("Small", List.of(directory), Map.of())),
        Set.of(),
        /* useContracts= */ true);
  }

  private static Optional<String> firstOpen(ProofObligations obligations)
      throws InterruptedException {
    return CatalogProofs.firstOpen(obligations, new AttemptPortfolio(SOLVER, 1, 0));
  }
}
