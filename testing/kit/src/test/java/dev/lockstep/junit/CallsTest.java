package dev.lockstep.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.api.Action;
import dev.lockstep.api.Design;
import dev.lockstep.api.Drive;
import dev.lockstep.api.Variable;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests {@link Calls}, and uses it to test the JDK's {@link ReentrantLock} against a spec. */
class CallsTest {

  @AutoClose private final Calls calls = new Calls();
  private final ReentrantLock lock = new ReentrantLock();

  static final class LockDriver {
    private final Calls calls = new Calls();
    private final ReentrantLock lock = new ReentrantLock(/* fair= */ true);

    @Action
    void lock(String user) {
      Drive.assume(!calls.returned().contains(user) && !calls.waiting().contains(user));
      calls.start(user, lock::lock);
    }

    @Action
    void unlock(String user) {
      Drive.assume(calls.returned().contains(user));
      calls.run(user, lock::unlock);
    }

    @Variable
    String holder() {
      return calls.returned().isEmpty() ? "nobody" : String.join(" ", calls.returned());
    }

    @Variable
    List<String> queue() {
      return calls.waiting();
    }
  }

  @Test
  @Tag("ci")
  void a_fair_lock_follows_its_spec() {
    Design.ofFile(Path.of("../../examples/waiting/Lock.tla"))
        .driver(LockDriver::new)
        .unsupported("TimeOut", "the JDK has no clock that a test could set")
        .run()
        .assertHolds();
  }

  @Test
  void timers_fire_in_order_at_their_virtual_times() {
    try (Calls timed = new Calls()) {
      Queue<Long> fired = new ConcurrentLinkedQueue<>();
      Runnable note = () -> fired.add(timed.clock().millis());
      ScheduledExecutorService scheduler = timed.scheduler();
      Future<?> once = scheduler.schedule(note, 5, TimeUnit.MILLISECONDS);
      Future<?> periodic = scheduler.scheduleWithFixedDelay(note, 0, 3, TimeUnit.MILLISECONDS);
      scheduler.schedule(note, 1, TimeUnit.MILLISECONDS).cancel(false);

      timed.advance(Duration.ofMillis(6));
      scheduler.close();
      timed.advance(Duration.ofMillis(6));

      assertThat(fired).containsExactly(0L, 3L, 5L, 6L);
      assertThat(once).isDone();
      assertThat(periodic).isCancelled();
    }
  }

  @Test
  void call_blocks_until_another_call_releases_it() {
    SynchronousQueue<String> queue = new SynchronousQueue<>();
    calls.start("taker", queue::take);
    assertThat(calls.waiting()).containsExactly("taker");
    calls.start("giver", () -> queue.offer("a letter"));
    assertThat(calls.returned()).containsExactly("taker", "giver");
    assertThat(calls.result("taker")).isEqualTo("a letter");
  }

  @Test
  void exception_of_a_call_is_its_result() {
    IllegalStateException reason = new IllegalStateException("closed");
    calls.start(
        "a",
        () -> {
          throw reason;
        });
    assertThat(calls.failed()).containsExactly("a");
    assertThat(calls.result("a")).isSameAs(reason);
    assertThatThrownBy(() -> calls.run("b", lock::unlock))
        .hasMessageContaining("b failed")
        .hasCauseInstanceOf(IllegalMonitorStateException.class);
    assertThatThrownBy(() -> calls.result("b")).hasMessageContaining("no call b; there are: [a]");
  }

  @Test
  void clock_moves_only_when_it_is_advanced() {
    Clock clock = calls.clock().withZone(ZoneId.of("Asia/Tokyo"));
    assertThat(clock.millis()).isZero();
    calls.advance(Duration.ofSeconds(3));
    assertThat(clock.millis()).isEqualTo(3000);
  }
}
