package dev.lockstep.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.catalog.internal.Catalog;
import dev.lockstep.catalog.internal.Protocol;
import dev.lockstep.catalog.internal.SpecFiles;
import dev.lockstep.harness.internal.ConformanceReport;
import dev.lockstep.harness.internal.ConformanceText;
import dev.lockstep.harness.internal.LoadedModel;
import dev.lockstep.kit.internal.Budget;
import dev.lockstep.mutants.internal.Mutant;
import dev.lockstep.mutants.internal.MutantSet;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares the text of conformance reports with the golden files in this package's test resources.
 * The actual text is written to {@code target/golden}; copy it over a golden file to accept a
 * change.
 */
class ConformanceTextTest {

  @ParameterizedTest
  @CsvSource({
    "two-phase-commit, control",
    "two-phase-commit, commit-on-some-votes",
    "two-phase-commit, answer-always-abort",
    "two-phase-commit, never-asks",
    "two-phase-commit, late-vote-throws",
    "lamport-clock, receive-without-max"
  })
  void a_report_shows_the_divergence_and_the_steps_that_lead_to_it(String protocol, String mutant)
      throws Exception {
    ConformanceReport report = compare(MutantSet.of(protocol).orElseThrow(), mutant);
    String text =
        report.verdict() + "\n" + String.join("\n", ConformanceText.lines(report, 100)) + "\n";
    Path seen = Path.of("target/golden", mutant + ".txt");
    Files.createDirectories(seen.getParent());
    Files.writeString(seen, text);
    assertThat(text).as("what is now in %s", seen).isEqualTo(golden(mutant));
  }

  private static <M> ConformanceReport compare(MutantSet<M> set, String name) throws Exception {
    Protocol protocol = Catalog.load().protocol(set.binding().protocol());
    try (SpecFiles files = Catalog.load().extract(protocol);
        LoadedModel<M> model = LoadedModel.load(files, protocol.model("small"), set.binding())) {
      Cluster<M> cluster =
          set.mutants().stream()
              .filter(mutant -> mutant.id().equals(name))
              .findFirst()
              .map(Mutant::cluster)
              .map(faulty -> faulty.apply(model.constants()))
              .orElseGet(model::cluster);
      return model.compare(cluster, Budget.UNLIMITED, 1);
    }
  }

  private static String golden(String name) throws IOException {
    try (InputStream in = ConformanceTextTest.class.getResourceAsStream(name + ".txt")) {
      return in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
