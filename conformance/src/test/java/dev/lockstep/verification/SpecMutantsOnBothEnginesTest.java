package dev.lockstep.verification;

import dev.lockstep.catalog.Catalog;
import dev.lockstep.catalog.Model;
import dev.lockstep.catalog.Protocol;
import dev.lockstep.catalog.SpecFiles;
import dev.lockstep.mutation.MutatedModule;
import dev.lockstep.mutation.MutationModel;
import dev.lockstep.mutation.MutationPlan;
import dev.lockstep.mutation.SpecMutant;
import dev.lockstep.testing.Level;
import dev.lockstep.testing.ProtocolTest;
import dev.lockstep.testing.ProtocolTest.Having;
import dev.lockstep.tlc.Configuration;
import dev.lockstep.tlc.Engine;
import dev.lockstep.tlc.ModelChecker.Options;
import dev.lockstep.tlc.ModelChecker.Result;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.tlc.internal.sessions.TrustedReduction;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Tests that both engines agree on the mutants of a spec. Mutants have violations and errors that
 * the pinned models lack.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("ci")
class SpecMutantsOnBothEnginesTest {

  /** The time limit for TLC, because a mutant can have infinitely many states of growing size. */
  private static final Duration BUDGET = Duration.ofSeconds(10);

  private static final String UNFINISHED = "unfinished";
  private static final String LASSO = "a lasso that violates ";

  @ProtocolTest(having = Having.SPEC, from = Level.LONG)
  void both_engines_give_the_same_result_for_each_mutant(String name, @TempDir Path folder)
      throws Exception {
    Catalog catalog = Catalog.load();
    Protocol protocol = catalog.protocol(name);
    // Below LONG, only the example protocol runs, and its smallest compared model would take a
    // minute.
    Model small =
        Level.current() == Level.LONG
            ? Level.QUICK.models(protocol).getFirst()
            : protocol.model("one-participant");
    Options unlimited = Options.deterministic().withFingerprintBytes(1 << 25);
    Options limited =
        unlimited.withBudget(BUDGET).withMaxStates(10_000 + 4 * small.total().orElseThrow());
    SoftAssertions softly = new SoftAssertions();
    int compared = 0;
    try (SpecFiles files = catalog.extract(protocol)) {
      MutationModel model = MutationModel.of(files, small);
      List<SpecMutant> mutants =
          MutationPlan.of(
                  List.of(model),
                  mutation -> MutationPlan.isOfProtocol(mutation, files.inherited()))
              .mutants();
      for (SpecMutant mutant : mutants) {
        Path directory = Files.createDirectory(folder.resolve(mutant.id()));
        MutatedModule.of(mutant).write(directory);
        SpecSource source = MutatedModule.in(directory, model.source());
        String expected = outcome(source, limited, Engine.TLC);
        if (!expected.equals(UNFINISHED)) {
          String actual = outcome(source, unlimited, Engine.AUTO);
          String title = "%s %s %s".formatted(name, small.name(), mutant);
          if (expected.startsWith(LASSO) && actual.startsWith(LASSO) && !actual.equals(expected)) {
            // If several properties are violated, the one that TLC reports depends on the time of
            // its check. So each engine must confirm the violation that the other has found.
            softly
                .assertThat(outcome(checkingOnly(source, actual), unlimited, Engine.TLC))
                .as(title)
                .isEqualTo(actual);
            actual = outcome(checkingOnly(source, expected), unlimited, Engine.AUTO);
          }
          softly.assertThat(actual).as(title).isEqualTo(expected);
          compared++;
        }
      }
      softly.assertThat(compared).as("mutants that TLC finished").isGreaterThan(mutants.size() / 2);
    }
    softly.assertAll();
  }

  private static SpecSource checkingOnly(SpecSource source, String lasso) throws SpecException {
    List<String> property = List.of(lasso.substring(LASSO.length()));
    Configuration changed =
        Configuration.of(source).checking(List.of(), property, /* deadlock= */ false);
    return new SpecSource(
        source.module(), source.directories(), source.configName(), changed.text());
  }

  private static String outcome(SpecSource source, Options options, Engine engine)
      throws InterruptedException {
    Result result;
    try {
      result = TrustedReduction.search(source, options, engine).result();
    } catch (SpecException e) {
      // TLC may append a second error, which occurs while it locates the first.
      return "error: " + String.valueOf(e.getMessage()).split("; ", 2)[0];
    }
    if (result.verdict() == Verdict.INCONCLUSIVE) {
      return UNFINISHED;
    }
    String verdict = result.verdict() + " " + result.property().orElse("");
    // TLC searches for lassos at timed intervals, and may not find the shortest.
    return result.loopsBackTo().isPresent()
        ? LASSO + result.property().orElse("")
        : "%s, %d states of %d, a trace of %d"
            .formatted(verdict, result.distinct(), result.generated(), result.trace().size());
  }
}
