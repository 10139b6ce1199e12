package dev.lockstep.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.tlc.Engine;
import dev.lockstep.tlc.EngineResult;
import dev.lockstep.tlc.ModelChecker.Kind;
import dev.lockstep.tlc.ModelChecker.Options;
import dev.lockstep.tlc.ModelChecker.Result;
import dev.lockstep.tlc.ModelChecker.Violation;
import dev.lockstep.tlc.Search;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.TestSpecs;
import dev.lockstep.tlc.Verdict;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
final class PinnedCheckTest {

  @Test
  void counts_that_differ_from_the_pinned_ones_are_reported() {
    assertThat(PinnedCheck.differences(holds(), result(Verdict.HOLDS, Optional.empty()), true))
        .containsExactly(
            "1,234 distinct states, but 1,000 are pinned",
            "5,678 generated states, but 5,000 are pinned");
  }

  @Test
  void a_different_verdict_or_property_is_reported_without_the_counts() {
    Result violated =
        result(Verdict.VIOLATED, Optional.of(new Violation(Kind.INVARIANT, "TypeOK", "")));

    assertThat(PinnedCheck.differences(holds(), violated, true))
        .containsExactly("the check says violated (TypeOK), but the expected result is holds");
    assertThat(PinnedCheck.differences(twin("Other"), violated, true))
        .containsExactly(
            "the check says violated (TypeOK), but the expected result is violated (Other)");
  }

  @Test
  @Tag("ci")
  void two_workers_share_a_constant_whose_parts_refer_to_each_other() throws Exception {
    Catalog catalog = Catalog.load();
    Protocol protocol = catalog.protocol("global-snapshot");
    try (SpecFiles files = catalog.extract(protocol)) {
      Options options = Options.deterministic().withWorkers(2);

      assertThat(PinnedCheck.run(files, protocol.model("history"), options).verdict())
          .isEqualTo(Verdict.HOLDS);
    }
  }

  @Test
  void a_twin_that_is_refuted_as_expected_holds() {
    Result violated =
        result(Verdict.VIOLATED, Optional.of(new Violation(Kind.INVARIANT, "TypeOK", "")));
    List<String> differences = PinnedCheck.differences(twin("TypeOK"), violated, false);

    assertThat(differences).isEmpty();
    assertThat(new PinnedCheck(twin("TypeOK"), violated, differences).verdict())
        .isEqualTo(Verdict.HOLDS);
    assertThat(PinnedCheck.differences(twin("TypeOK"), violated, true)).hasSize(2);
  }

  @Test
  void an_inconclusive_check_is_not_compared_with_the_pinned_results() {
    Result early = result(Verdict.INCONCLUSIVE, Optional.empty());
    PinnedCheck check =
        new PinnedCheck(holds(), early, PinnedCheck.differences(holds(), early, true));

    assertThat(check.differences()).isEmpty();
    assertThat(check.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
  }

  @Test
  void tlc_repeats_the_check_if_the_counts_at_a_violation_differ_from_the_pinned_ones(
      @TempDir Path folder) throws Exception {
    String body = "VARIABLE x\nInit == x = 0\nNext == x' = 1\nZero == x = 0";
    SpecSource source = TestSpecs.sourceOf(folder, "M", body, "INIT Init NEXT Next INVARIANT Zero");

    EngineResult found =
        PinnedCheck.search(
            source, twin("Zero"), Options.deterministic(), Search.PLAIN, Engine.AUTO);

    assertThat(found.engine()).isEqualTo(Engine.TLC);
    assertThat(found.fallback().orElseThrow()).contains("pinned counts");
  }

  private static Model holds() {
    return model(Verdict.HOLDS, Optional.empty());
  }

  private static Model twin(String property) {
    return model(Verdict.VIOLATED, Optional.of(property));
  }

  private static Model model(Verdict verdict, Optional<String> property) {
    return new Model(
        "m",
        "M",
        "M.cfg",
        Model.Kind.HOLDS,
        "",
        Model.Time.CI,
        false,
        verdict,
        property,
        OptionalLong.of(1000),
        OptionalLong.of(5000));
  }

  private static Result result(Verdict verdict, Optional<Violation> violation) {
    return new Result(
        verdict, violation, List.of(), OptionalInt.empty(), "", 5678, 1234, 7, Duration.ZERO);
  }
}
