package dev.lockstep.verification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.catalog.Catalog;
import dev.lockstep.catalog.Model;
import dev.lockstep.catalog.PinnedCheck;
import dev.lockstep.catalog.Protocol;
import dev.lockstep.catalog.SpecFiles;
import dev.lockstep.tlc.ModelChecker.Options;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.turns.ProtocolTest;
import dev.lockstep.turns.ProtocolTest.Having;
import dev.lockstep.turns.Sample;
import dev.lockstep.turns.Sizes;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The numbers of the catalog are facts. */
@Execution(ExecutionMode.CONCURRENT)
class PinnedModelsTest {

  @ProtocolTest(Having.SPEC)
  void every_model_is_as_pinned(String protocol, Sample sample) throws Exception {
    assertThat(areAsPinned(protocol, Sizes::isSmall, sample)).isPositive();
  }

  @ProtocolTest(Having.SPEC)
  @Tag("long")
  void every_large_model_is_as_pinned(String protocol, Sample sample) throws Exception {
    areAsPinned(protocol, model -> !Sizes.isSmall(model), sample);
  }

  /** Returns how many there are. */
  private static int areAsPinned(String name, Predicate<Model> which, Sample sample)
      throws Exception {
    Catalog catalog = Catalog.load();
    Protocol protocol = catalog.protocol(name);
    List<Model> models = sample.of(protocol.models().stream().filter(which).toList());
    try (SpecFiles files = catalog.extract(protocol)) {
      for (Model model : models) {
        PinnedCheck check = PinnedCheck.run(files, model, Options.deterministic());

        assertThat(check.differences()).as("%s %s", name, model.name()).isEmpty();
        assertThat(check.verdict()).as("%s %s", name, model.name()).isEqualTo(Verdict.HOLDS);
        assertThat(check.result().trace().isEmpty()).isEqualTo(model.verdict() == Verdict.HOLDS);
        assertThat(check.result().trace().stream().skip(1))
            .allSatisfy(step -> assertThat(step.action()).isPresent());
      }
    }
    return models.size();
  }
}
