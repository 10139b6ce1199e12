package dev.lockstep.prover.internal.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TestShardTest {

  @ParameterizedTest
  @ValueSource(strings = {"a", "b", "c", "Timeout-guard", "AdvanceCommitIndex", "stale-leader"})
  void each_case_is_in_exactly_one_shard(String name) {
    assertThat(TestShard.parse("1/1").contains(name)).isTrue();
    assertThat(Stream.of("1/3", "2/3", "3/3").map(TestShard::parse))
        .filteredOn(shard -> shard.contains(name))
        .hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"0/3", "4/3", "1/0", "2", ""})
  void a_shard_that_does_not_exist_is_rejected(String text) {
    assertThatThrownBy(() -> TestShard.parse(text)).hasMessageContaining("names no shard");
  }
}
