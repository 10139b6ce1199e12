package dev.lockstep.tlc.engine.internal.exhaustive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.tlc.engine.internal.exhaustive.PacePolicy.Cost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PacePolicyTest {

  /** Polls a search for an hour, and returns the times of the comparisons in milliseconds. */
  private static long[] comparisons(long statesPerSecond) {
    PacePolicy policy = new PacePolicy();
    return LongStream.iterate(0, millis -> millis < 3_600_000, millis -> millis + 250)
        .filter(
            millis ->
                policy.startsComparison(Duration.ofMillis(millis), millis * statesPerSecond / 1000))
        .toArray();
  }

  private static Cost cost(long lockstepMicros, long tlcMicros) {
    return new Cost(Duration.ofNanos(1000 * lockstepMicros), Duration.ofNanos(1000 * tlcMicros));
  }

  @Test
  void a_fast_search_is_never_compared() {
    assertThat(comparisons(2000)).isEmpty();
  }

  @Test
  void a_slow_search_is_compared_only_while_little_work_would_be_lost() {
    assertThat(comparisons(100)).containsExactly(500, 1000, 2000, 4000, 8000, 16_000, 32_000);
    assertThat(PacePolicy.isTooLate(Duration.ofMinutes(1))).isTrue();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "TLC is twice as fast,                       2000, 1000,   2000,   1000, true",
    "TLC is less than twice as fast,             2000, 1001,   2000,   1001, false",
    "TLC is slower in its first state,           9000,  100,   9000,  20000, true",
    "the search is slow only by the wall clock,   200,   10,    200,     10, false",
    "one state fills a cache of the search,      2000, 3000, 900000,   3000, false",
    "one state is very slow in TLC,              9000,  100,   9000, 900000, false",
    "the JVM does not measure processor time,       0,    0,      0,      0, false"
  })
  void tlc_takes_over_only_if_it_is_faster_in_total_and_in_most_states(
      String situation,
      long lockstep,
      long tlc,
      long firstLockstep,
      long firstTlc,
      boolean takesOver) {
    List<Cost> costs = new ArrayList<>(Collections.nCopies(7, cost(lockstep, tlc)));
    costs.addFirst(cost(firstLockstep, firstTlc));

    assertThat(PacePolicy.prefersTlc(costs)).as(situation).isEqualTo(takesOver);
  }

  @Test
  void an_unfinished_comparison_keeps_the_search() {
    assertThat(PacePolicy.prefersTlc(List.of())).isFalse();
  }
}
