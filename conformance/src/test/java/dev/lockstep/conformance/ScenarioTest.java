package dev.lockstep.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.catalog.internal.Catalog;
import dev.lockstep.catalog.internal.Model;
import dev.lockstep.catalog.internal.Protocol;
import dev.lockstep.catalog.internal.SpecFiles;
import dev.lockstep.harness.internal.LoadedModel;
import dev.lockstep.harness.internal.Replay;
import dev.lockstep.harness.internal.Replay.Stage;
import dev.lockstep.kit.internal.Budget;
import dev.lockstep.mutants.internal.Mutant;
import dev.lockstep.mutants.internal.MutantSet;
import dev.lockstep.testing.Level;
import dev.lockstep.testing.ProtocolTest;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.trace.internal.Scenario;
import dev.lockstep.trace.internal.TraceException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ScenarioTest {

  /**
   * The number of mutants to use. A few are enough, because the test is about replaying, and not
   * about the mutants.
   */
  private static final int MUTANTS = 2;

  private static final Budget BUDGET = new Budget(10_000, Duration.ofMinutes(5));

  private final Map<String, List<LoadedModel<?>>> loaded = new HashMap<>();
  private final List<SpecFiles> opened = new ArrayList<>();

  @TempDir Path folder;

  @ProtocolTest(from = Level.LONG)
  @Tag("ci")
  void the_path_to_a_divergence_can_be_written_read_and_replayed(String protocol) throws Exception {
    MutantSet<?> set = MutantSet.of(protocol).orElseThrow();
    assertThat(replayed(set, MUTANTS)).isEqualTo(MUTANTS);
    if (Level.current() == Level.LONG) {
      assertThat(replayed(set, set.mutants().size())).isGreaterThan(MUTANTS);
    }
  }

  /**
   * Returns how many of the first {@code mutants} mutants diverged from the spec and were replayed.
   */
  private <M> int replayed(MutantSet<M> set, int mutants) throws Exception {
    int replayed = 0;
    for (Mutant<M> mutant : set.mutants().subList(0, mutants)) {
      for (LoadedModel<M> model : this.<M>models(set.binding())) {
        Cluster<M> wrong = model.restrict(mutant.cluster().apply(model.constants()));
        Optional<Divergence> divergence = model.compare(wrong, BUDGET, 2).comparison().divergence();
        if (divergence.isPresent()) {
          replayed(model, wrong, divergence.get());
          replayed++;
          break;
        }
      }
    }
    return replayed;
  }

  /** Returns the compared models of a protocol in the order of the catalog, and caches them. */
  @SuppressWarnings("unchecked") // the models of a protocol use its message type
  private <M> List<LoadedModel<M>> models(Binding<M> binding) throws SpecException {
    List<LoadedModel<?>> known = loaded.get(binding.protocol());
    if (known == null) {
      Protocol protocol = Catalog.load().protocol(binding.protocol());
      known = new ArrayList<>();
      loaded.put(binding.protocol(), known);
      SpecFiles files = Catalog.load().extract(protocol);
      opened.add(files);
      for (Model model : protocol.compared()) {
        known.add(LoadedModel.load(files, model, binding));
      }
    }
    return (List<LoadedModel<M>>) (List<?>) known;
  }

  @AfterAll
  void close() {
    loaded.values().forEach(models -> models.forEach(LoadedModel::close));
    opened.forEach(SpecFiles::close);
  }

  private <M> void replayed(LoadedModel<M> model, Cluster<M> wrong, Divergence divergence)
      throws Exception {
    Path file = folder.resolve("scenario.ndjson");
    model.scenario(divergence).write(file);
    Scenario scenario = Scenario.read(file);
    assertThat(scenario.events()).hasSize(divergence.length());

    List<Stage> stages = stages(model.replay(wrong, scenario));
    Stage last = stages.getLast();
    assertThat(last.same()).isFalse();
    assertThat(stages.subList(0, stages.size() - 1)).allMatch(Stage::same);
    if (divergence.action().isPresent()) {
      assertThat(last.number()).isEqualTo(divergence.length());
      assertThat(last.action()).isEqualTo(divergence.action().get().toString());
    }
    if (divergence.kind() != Divergence.Kind.NO_SUCH_STATE) {
      assertThat(last.code()).isEqualTo(divergence.observed());
      assertThat(last.falseConjunct()).isEqualTo(divergence.falseConjunct());
    }

    Replay<M> right = model.replay(model.cluster(), scenario);
    assertThat(stages(right)).allMatch(Stage::same);
    assertThat(right.verdict()).isEqualTo(Verdict.HOLDS);
  }

  private static <M> List<Stage> stages(Replay<M> replay) throws Exception {
    List<Stage> stages = new ArrayList<>();
    for (Optional<Stage> stage = replay.next(); stage.isPresent(); stage = replay.next()) {
      stages.add(stage.get());
    }
    return stages;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"node\":\"rm1\"}",
        "{\"action\":\"RMPrepare\"}",
        "{\"action\":\"RMPrepare\",\"args\":[null]}",
        "{\"steps\":[{\"action\":\"TMPrepare\",\"args\":[]},{\"action\":\"TMCrash\",\"args\":[]}]}"
      })
  void an_event_that_does_not_identify_one_step_is_rejected_with_its_line(String event)
      throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("log.ndjson"),
            "{\"lockstep-trace\":1,\"spec\":\"TwoPhaseCommit\",\"constants\":{}}\n" + event + "\n");
    assertThatThrownBy(() -> Scenario.read(file))
        .isInstanceOfSatisfying(TraceException.class, e -> assertThat(e.line()).isEqualTo(2))
        .hasMessageContaining("names one action with all its arguments");
  }

  @Test
  void a_file_that_is_not_a_log_is_rejected() throws Exception {
    Path empty = Files.writeString(folder.resolve("empty.ndjson"), "");
    assertThatThrownBy(() -> Scenario.read(empty)).isInstanceOf(TraceException.class);
    Path text = Files.writeString(folder.resolve("text.ndjson"), "hello\n");
    assertThatThrownBy(() -> Scenario.read(text)).isInstanceOf(TraceException.class);
  }
}
