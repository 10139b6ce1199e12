package dev.lockstep.evaluator.internal.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.evaluator.internal.value.Value;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FingerprintSetTest {

  private static final long SEED = Long.getLong("seed", 1);

  /**
   * Setting these bits in every fingerprint leaves only two segments in use, so that their files
   * grow long.
   */
  private static final long FEW_SEGMENTS = 0x3FE;

  @ParameterizedTest
  @ValueSource(longs = {200_000, 2_000_000, Long.MAX_VALUE})
  @Tag("ci")
  void set_agrees_with_a_hash_set(long memoryBytes, @TempDir Path folder) {
    Random random = new Random(SEED);
    Set<Long> expected = new HashSet<>();
    try (FingerprintSet set = new FingerprintSet(1, memoryBytes, folder)) {
      for (int i = 0; i < 60_000; i++) {
        long fingerprint = Value.mix(random.nextInt(40_000)) | FEW_SEGMENTS;
        assertThat(set.add(fingerprint)).as("seed %d", SEED).isEqualTo(expected.add(fingerprint));
      }
    }
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void fingerprints_clustered_at_the_ends_of_the_range_are_found_on_disk(@TempDir Path folder) {
    try (FingerprintSet set = new FingerprintSet(1, 100_000, folder)) {
      for (boolean isNew : List.of(true, false)) {
        for (long i = 0; i < 1000; i++) {
          assertThat(set.add(Long.MAX_VALUE - (i << 10))).isEqualTo(isNew);
          assertThat(set.add(Long.MIN_VALUE + (i << 10))).isEqualTo(isNew);
        }
      }
    }
  }

  @Test
  void each_fingerprint_is_new_to_exactly_one_thread(@TempDir Path folder) throws Exception {
    int count = 100_000;
    int news = 0;
    try (FingerprintSet set = new FingerprintSet(4, 500_000, folder);
        ExecutorService threads = Executors.newFixedThreadPool(4)) {
      Callable<Integer> addAll =
          () -> IntStream.rangeClosed(1, count).map(i -> set.add(Value.mix(i)) ? 1 : 0).sum();
      for (Future<Integer> result : threads.invokeAll(Collections.nCopies(4, addAll))) {
        news += result.get();
      }
    }
    assertThat(news).isEqualTo(count);
  }
}
