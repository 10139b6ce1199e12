package dev.lockstep.raft.internal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Simulates whole nodes under random faults. A failure names its seed, and {@code -Dseed=N} starts
 * with that seed.
 */
final class NodeSimulationTest {

  private static final long FIRST = Long.getLong("seed", 1);

  @Test
  @Tag("ci")
  void random_faults_break_no_property() {
    run(40);
  }

  @Test
  @Tag("long")
  void ten_thousand_seeds_break_no_property() {
    run(10_000);
  }

  @Test
  void a_seed_gives_the_same_run_each_time() {
    for (long seed = FIRST; seed < FIRST + 2; seed++) {
      assertThat(RandomFaultRun.of(seed, PlantedFault.NONE))
          .as("seed %s", seed)
          .isEqualTo(RandomFaultRun.of(seed, PlantedFault.NONE));
    }
  }

  @ParameterizedTest
  @Tag("long")
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  void a_planted_fault_breaks_its_property(PlantedFault fault) {
    assertThat(LongStream.rangeClosed(1, 500).anyMatch(seed -> breaks(seed, fault))).isTrue();
  }

  private static boolean breaks(long seed, PlantedFault fault) {
    try {
      RandomFaultRun.of(seed, fault);
      return false;
    } catch (AssertionError e) {
      return String.valueOf(e.getMessage())
          .startsWith("seed " + seed + ": " + fault.property + ":");
    }
  }

  private static void run(int seeds) {
    RandomFaultRun.Summary all =
        LongStream.range(FIRST, FIRST + seeds)
            .mapToObj(seed -> RandomFaultRun.of(seed, PlantedFault.NONE))
            .reduce(RandomFaultRun.Summary::plus)
            .orElseThrow();
    System.out.println(seeds + " seeds from " + FIRST + ": " + all);
    assertThat(all.commands()).isGreaterThan(50L * seeds);
    assertThat(all.followerReads()).isGreaterThan(5L * seeds);
    assertThat(all.terms()).isGreaterThan(2L * seeds);
    assertThat(all.crashes()).isGreaterThan(seeds);
    assertThat(all.lostAfterSending()).isGreaterThan(seeds / 8);
    assertThat(all.backups()).isGreaterThan(seeds / 2);
    assertThat(all.changes()).isGreaterThan(seeds / 2);
    assertThat(all.moves()).isGreaterThan(seeds / 4);
    assertThat(all.snapshotsSent()).isGreaterThan(seeds / 2);
  }
}
