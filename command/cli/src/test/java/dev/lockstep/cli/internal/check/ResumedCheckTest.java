package dev.lockstep.cli.internal.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.catalog.Catalog;
import dev.lockstep.catalog.Model;
import dev.lockstep.catalog.PinnedCheck;
import dev.lockstep.cli.CommandRun;
import dev.lockstep.cli.internal.output.TerminalInfo;
import dev.lockstep.tlc.Engine;
import dev.lockstep.tlc.EngineResult;
import dev.lockstep.tlc.ModelChecker;
import dev.lockstep.tlc.ModelChecker.Options;
import dev.lockstep.tlc.Search;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.Verdict;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the end of a check that has resumed from a checkpoint. */
@Tag("ci")
class ResumedCheckTest {

  @TempDir private Path directory;

  private Path module;
  private Path folder;
  private SpecSource source;

  @BeforeEach
  void createCheckpoint() throws Exception {
    module =
        Files.writeString(
            directory.resolve("Tree.tla"),
            """
            ---- MODULE Tree ----
            EXTENDS Naturals
            VARIABLE x
            Init == x = 0
            Next == \\E i \\in 0..1 : x' = 2 * x + i
            Small == x < 5000
            ====
            """);
    Path config =
        Files.writeString(directory.resolve("Tree.cfg"), "INIT Init NEXT Next INVARIANT Small");
    source = SpecSource.ofFiles(module, config, List.of());
    folder = directory.resolve("states");
    long memory = Options.deterministic().fingerprintBytes();
    Options options =
        new Options(
            1, Optional.empty(), OptionalLong.of(9), memory, progress -> {}, Duration.ofMillis(1));
    do {
      ModelChecker.search(source, options, search(/* recover= */ false), Engine.AUTO);
    } while (!Files.exists(folder.resolve("checkpoint-1")));
  }

  private Search search(boolean recover) {
    return new Search.Exhaustive(
        false,
        Optional.of(new Search.Checkpoints(folder, Duration.ofDays(1), recover, note -> {})));
  }

  @Test
  void the_checkpoint_is_deleted_only_if_the_verdict_could_be_printed() throws Exception {
    List<String> words =
        List.of("check", "--spec=" + module, "--recover=" + folder, "--format=json");
    Writer broken = Writer.nullWriter();
    broken.close();

    CommandRun.RUNNER.run(
        TerminalInfo.NONE, new PrintWriter(broken), new PrintWriter(Writer.nullWriter()), words);

    assertThat(folder.resolve("checkpoint-1")).exists();
    CommandRun.of(words).assertViolated();
    assertThat(folder.toFile().list()).containsExactly("lockstep.lock");
  }

  @Test
  void tlc_repeats_a_resumed_check_that_does_not_end_at_the_pinned_violation() throws Exception {
    Model other = Catalog.load().protocol("two-phase-commit").model("probe-blocked");

    EngineResult found =
        PinnedCheck.search(
            source, other, Options.deterministic(), search(/* recover= */ true), Engine.AUTO);

    assertThat(found.engine()).isEqualTo(Engine.TLC);
    assertThat(found.result().verdict()).isEqualTo(Verdict.VIOLATED);
  }
}
