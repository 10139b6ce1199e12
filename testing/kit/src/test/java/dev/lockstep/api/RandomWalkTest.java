package dev.lockstep.api;

import static dev.lockstep.api.TokensDriver.TOKENS;
import static dev.lockstep.api.TokensDriver.replayOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.tlc.Verdict;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests what random walks find, and what they claim if they pass. */
@Tag("ci")
class RandomWalkTest {
  static class ComparesBoxes extends TokensDriver {
    @Override
    @SuppressWarnings({"BoxedPrimitiveEquality", "ReferenceEquality"})
    boolean release(String client, Long given) {
      Long newest = token.get();
      return given == newest && holders.remove(client);
    }
  }

  @Test
  @Tag("long")
  void the_defaults_find_a_long_that_is_compared_by_identity() {
    TOKENS.drive(ComparesBoxes::new).assertHolds();
    Result result = TOKENS.walk(ComparesBoxes::new);
    assertThat(result.toString())
        .contains("(seed 0)")
        .containsPattern("refuses a step that the spec allows: Release\\(., 128\\)");
    TOKENS.driver(ComparesBoxes::new).replay(replayOf(result)).assertViolated();
    TOKENS.driver(TokensDriver::new).replay(replayOf(result)).assertHolds();
  }

  static class Pipe {
    @Variable Long sent = 0L;
    @Variable Long acked = 0L;
    @Variable boolean open = true;

    @Action
    void send() {
      sent += open ? 1 : 0;
    }

    @Action
    void ack() {
      acked += acked < sent ? 1 : 0;
    }

    @Action
    @SuppressWarnings({"BoxedPrimitiveEquality", "ReferenceEquality"})
    void close() {
      open &= acked != sent;
    }

    @Action
    void reconnect() {
      sent = 0L;
      acked = 0L;
      open = true;
    }
  }

  @Test
  @Tag("long")
  void an_action_that_forces_a_reset_is_tried_with_large_counters() {
    Result result = Design.of("typed/Pipe.tla").driver(Pipe::new).seed(1).walk();
    result.assertViolated();
    assertThat(replayOf(result)).endsWith("Close");
  }

  @Test
  void a_failure_is_shrunk() {
    Result result =
        TOKENS.walk(
            () ->
                new TokensDriver() {
                  @Override
                  long newest() {
                    return token.get() % 6;
                  }
                });
    assertThat(replayOf(result)).hasSize(12);
  }

  @Test
  void forbidden_steps_are_tried() {
    Drive drive =
        TOKENS
            .driver(
                () ->
                    new TokensDriver() {
                      @Override
                      void lower() {
                        token.decrementAndGet();
                      }
                    })
            .steps(1_000);
    assertThat(replayOf(drive.walk())).containsExactly("Lower");
    drive.withoutForbiddenSteps().walk().assertHolds();
  }

  @Test
  void the_seed_determines_the_walks() {
    Drive drive = TOKENS.strict().driver(TokensDriver::new).steps(1_000);
    assertThat(counts(drive.seed(1)))
        .isEqualTo(counts(drive.seed(1)))
        .isNotEqualTo(counts(drive.seed(2)));
  }

  private static List<String> counts(Drive drive) {
    Result result = drive.walk();
    result.assertHolds();
    assertThat(result.toString()).contains("other runs were not tested");
    return result.toString().lines().filter(line -> line.endsWith(" steps")).toList();
  }

  @Test
  void an_invariant_is_binding_only_within_the_bounds() {
    TOKENS.withInvariants("Tiny").walk(TokensDriver::new).assertViolated();
    Drive drive = TOKENS.withInvariants("Bounded").driver(TokensDriver::new).steps(3_000);
    Result beyond = drive.walk();
    assertThat(beyond.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
    assertThat(beyond.toString()).contains("Bounded", "withinBounds()");
    Result inside = drive.withinBounds().walk();
    inside.assertHolds();
    assertThat(inside.warnings()).isEmpty();
  }

  static class Gauge {
    @Variable int count;

    @Action
    void add() {
      count++;
    }

    @Query
    int get() {
      return count;
    }
  }

  @Test
  void a_result_that_only_the_bounds_exclude_is_no_violation() {
    Result result = Design.of("typed/Gauge.tla").driver(Gauge::new).steps(1_000).walk();
    result.assertHolds();
    assertThat(result.warnings()).singleElement().asString().contains("enlarge the set");
  }

  @Test
  void walks_that_exceed_the_time_limit_are_inconclusive() {
    assertThat(TOKENS.withTimeLimit(Duration.ofNanos(1)).walk(TokensDriver::new).verdict())
        .isEqualTo(Verdict.INCONCLUSIVE);
  }

  static class Busy {
    @Action
    boolean touch(int key) {
      return false;
    }
  }

  @Test
  void a_walk_without_steps_and_an_unfinished_replay_are_inconclusive() {
    assertThat(TOKENS.driver(TokensDriver::new).steps(0).walk().verdict())
        .isEqualTo(Verdict.INCONCLUSIVE);
    Result replay =
        Design.of("typed/Lru.tla")
            .driver(Busy::new)
            .mayRefuse("Touch", "it is busy")
            .replay("Touch(1)", "Touch(2)");
    assertThat(replay.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
  }
}
