package dev.lockstep.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.catalog.internal.Catalog;
import dev.lockstep.catalog.internal.SpecFiles;
import dev.lockstep.catalog.internal.WalkModel;
import dev.lockstep.harness.internal.Bindings;
import dev.lockstep.harness.internal.LoadedModel;
import dev.lockstep.harness.internal.WalkResult;
import dev.lockstep.mutants.internal.Mutant;
import dev.lockstep.mutants.internal.MutantSet;
import dev.lockstep.testing.Level;
import dev.lockstep.testing.ProtocolTest;
import dev.lockstep.testing.Selection;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Execution(ExecutionMode.CONCURRENT)
class WalkTest {

  private static final long SEED = Long.getLong("seed", 1);

  @ProtocolTest(sampleFrom = Level.CI, from = Level.LONG)
  void the_code_follows_random_behaviours_that_keep_the_properties(String name) throws Exception {
    Catalog catalog = Catalog.load();
    try (SpecFiles files = catalog.extract(catalog.protocol(name))) {
      assertThat(files.walks()).anyMatch(walk -> walk.model().conform());
      for (WalkModel whole : walks(name, files)) {
        WalkModel walk =
            Level.current() == Level.LONG
                ? whole
                : new WalkModel(whole.model(), Math.min(whole.depth(), 30), 3);
        String title = walk.model().name() + " with seed " + SEED;

        WalkResult report =
            WalkResult.search(
                files, walk, SEED, LoadedModel.follower(files, walk, Bindings.of(name)));

        assertThat(report.found().violation()).as(title).isEmpty();
        // Whether a state takes too long depends on the machine, and not on the model.
        assertThat(report.found().assessment().warningTexts())
            .as(title)
            .filteredOn(warning -> !warning.contains("take too long"))
            .noneMatch(warning -> warning.contains("does not check the temporal property"));
        assertThat(report.difference()).as(title).isEmpty();
        assertThat(report.behaviours()).as(title).isEqualTo(walk.behaviours());
        assertThat(report.comparedSteps() > 0).as(title).isEqualTo(walk.model().conform());
      }
    }
  }

  /** Returns the walks of this build. Most protocols leave those without code to the long build. */
  private static List<WalkModel> walks(String name, SpecFiles files) {
    boolean all = Selection.current().protocols(Level.LONG).contains(name);
    return files.walks().stream().filter(walk -> all || walk.model().conform()).toList();
  }

  @ParameterizedTest
  @CsvSource({"never-asks, the code does not take it", "restart-without-log, in the code and"})
  @Tag("ci")
  void wrong_code_is_found(String mutant, String words) throws Exception {
    Catalog catalog = Catalog.load();
    try (SpecFiles files = catalog.extract(catalog.protocol("two-phase-commit"))) {
      Binding<?> wrong = with(Bindings.of("two-phase-commit").orElseThrow(), mutant);
      WalkModel walk = files.walks().getFirst();

      WalkResult report =
          WalkResult.search(
              files, walk, SEED, LoadedModel.follower(files, walk, Optional.of(wrong)));

      assertThat(report.difference().orElse("")).as("seed %d", SEED).contains(", step ", words);
    }
  }

  @SuppressWarnings("unchecked") // a protocol and its mutants have the same message type
  private static <M> Binding<M> with(Binding<M> right, String id) {
    Mutant<M> mutant =
        (Mutant<M>) MutantSet.of(right.protocol()).orElseThrow().mutant(id).orElseThrow();
    return new Binding<>() {
      @Override
      public String protocol() {
        return right.protocol();
      }

      @Override
      public Cluster<M> cluster(Constants constants) {
        return mutant.cluster().apply(constants);
      }

      @Override
      public SequencedMap<String, Function<World<M>, Object>> variables() {
        return right.variables();
      }
    };
  }
}
