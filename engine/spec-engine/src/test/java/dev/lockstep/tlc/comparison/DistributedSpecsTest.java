package dev.lockstep.tlc.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.tlc.DistributedRuns;
import dev.lockstep.tlc.Engine;
import dev.lockstep.tlc.EngineResult;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.Verdict;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a distributed check with Lockstep's evaluator agrees with a local check by TLC on
 * random specs. If a spec has several faults, the two may find different ones.
 */
@Tag("long")
class DistributedSpecsTest {

  @Test
  void specs_have_the_verdict_and_the_counts_that_tlc_finds(@TempDir Path folder) throws Exception {
    ComparisonResults findings =
        SeededComparisonRunner.compare("distributed", 40, folder, DistributedSpecsTest::compare);

    if (!SeededComparisonRunner.isReplay()) {
      assertThat(findings.shareOf("HOLDS")).isGreaterThan(0.1);
    }
  }

  private static void compare(long seed, Path folder, ComparisonResults findings) throws Exception {
    SpecSource source = RandomSpec.write(SeededComparisonRunner.random(seed), folder);
    ComparableOutcome expected = ComparableOutcome.check(source, Engine.TLC, 1).outcome();
    try {
      EngineResult found = DistributedRuns.check(source, Engine.AUTO);
      Verdict verdict = found.result().verdict();
      List<Long> counts = List.of(found.result().distinct(), found.result().generated());
      if (expected.isFailure()
          ? verdict != Verdict.VIOLATED
          : verdict != Verdict.HOLDS || !counts.equals(expected.counts())) {
        findings.recordDifference("%s, but for TLC %s".formatted(found, expected));
      } else if (found.fallback().isPresent()) {
        findings.recordFallback(found.fallback().get(), "seed " + seed);
      } else {
        findings.recordAgreement(verdict.name());
      }
    } catch (SpecException e) {
      String message = String.valueOf(e.getMessage());
      if (message.contains("on one machine")) {
        findings.recordAgreement("REJECTED");
      } else if (expected.isFailure()) {
        findings.recordAgreement(ComparableOutcome.ERROR);
      } else {
        findings.recordDifference("%s, but for TLC %s".formatted(message, expected));
      }
    }
  }
}
