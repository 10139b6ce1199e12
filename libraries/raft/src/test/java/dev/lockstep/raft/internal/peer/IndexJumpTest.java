package dev.lockstep.raft.internal.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.core.NodeId;
import dev.lockstep.raft.CommandIndex;
import dev.lockstep.raft.internal.wire.ClusterMember;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class IndexJumpTest {

  @Test
  void the_latest_clock_leaves_room_for_many_tokens() throws IOException {
    long index = target("2090-01-01T00:00:00Z", 10) + 1_000_000_000_000L;

    assertThat(new CommandIndex(index, 999_999).toLong()).isPositive();
  }

  @Test
  void a_clock_that_is_behind_still_gives_a_long_jump() throws IOException {
    long earlier = target("2080-01-01T00:00:00Z", 10);

    assertThat(target("2030-01-01T00:00:00Z", earlier)).isEqualTo(earlier + 1_000_000_000);
    assertThat(target("2025-01-01T00:00:30Z", 10)).isEqualTo(1_000_000_010);
  }

  @Test
  void an_impossible_clock_is_refused() {
    assertThatThrownBy(() -> target("1970-01-01T00:00:00Z", 10))
        .hasMessageContaining("set the clock");
    assertThatThrownBy(() -> target("2100-01-01T00:00:00Z", 10))
        .hasMessageContaining("set the clock");
  }

  private static long target(String now, long lastIndex) throws IOException {
    NodeId name = new NodeId("a");
    long disk = IndexJump.newDiskId(Instant.parse(now), new SplittableRandom(1));
    List<ClusterMember> founders =
        ClusterMember.founders(Map.of(name, "127.0.0.1:7001"), name, disk);
    return IndexJump.target(
        DiskIdentity.restored("shop", name, disk, founders, "origin", lastIndex));
  }
}
