package dev.lockstep.verification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.catalog.Catalog;
import dev.lockstep.catalog.Model;
import dev.lockstep.catalog.PinnedCheck;
import dev.lockstep.catalog.Protocol;
import dev.lockstep.catalog.SpecFiles;
import dev.lockstep.testing.Level;
import dev.lockstep.testing.ProtocolTest;
import dev.lockstep.testing.ProtocolTest.Having;
import dev.lockstep.tlc.ModelChecker.Options;
import dev.lockstep.tlc.Verdict;
import java.util.List;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The numbers of the catalog are facts. */
@Execution(ExecutionMode.CONCURRENT)
class PinnedModelsTest {

  @ProtocolTest(having = Having.SPEC, from = Level.QUICK)
  void every_model_is_as_pinned(String name) throws Exception {
    Catalog catalog = Catalog.load();
    Protocol protocol = catalog.protocol(name);
    List<Model> models = Level.current().models(protocol);
    assertThat(models).isNotEmpty();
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
  }
}
