package dev.lockstep.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.lockstep.tlc.Verdict;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@SuppressWarnings("UnsynchronizedOverridesSynchronized") // These are the planted bugs.
class RaceTest {
  private static final Design BUFFER = Design.of("race/Buffer.tla");
  private static final Design LATCH = Design.of("race/Latch.tla");

  /** A correct buffer, whose subclasses each have one bug. */
  static class Buffer {
    final int[] slots = new int[2];
    int size;

    @Action
    synchronized boolean offer(int item) {
      if (size == slots.length) {
        return false;
      }
      slots[size++] = item;
      wake();
      return true;
    }

    void wake() {
      notifyAll();
    }

    @Action
    synchronized @Nullable Integer poll() {
      return size == 0 ? null : remove();
    }

    @Action(blocks = true)
    synchronized int take() throws InterruptedException {
      while (size == 0) {
        wait();
      }
      return remove();
    }

    synchronized int remove() {
      int first = slots[0];
      slots[0] = slots[1];
      size--;
      return first;
    }

    @Query
    synchronized int size() {
      return size;
    }

    @Variable
    List<Integer> items() {
      List<Integer> items = new ArrayList<>();
      for (int i = 0; i < size; i++) {
        items.add(slots[i]);
      }
      return items;
    }
  }

  static final class CheckThenRemove extends Buffer {
    @Action
    @Override
    @Nullable Integer poll() {
      return size() == 0 ? null : remove();
    }
  }

  static final class WakesOnlyWhenEmpty extends Buffer {
    @Override
    void wake() {
      if (size == 1) {
        notify();
      }
    }
  }

  static final class UnguardedSize extends Buffer {
    @Query
    @Override
    int size() {
      return size;
    }
  }

  /** Gives the size a value for a moment with which reading it throws. */
  static final class FlickeringSize extends Buffer {
    volatile int shown;

    @Override
    synchronized int remove() {
      shown = -1;
      int first = super.remove();
      shown = size;
      return first;
    }

    @Override
    void wake() {
      shown = size;
      notifyAll();
    }

    @Query
    @Override
    int size() {
      int seen = shown;
      return seen * (seen + 1) / (seen + 1);
    }
  }

  static final class PollsTheNewest extends Buffer {
    @Override
    synchronized int remove() {
      return slots[--size];
    }
  }

  enum Client {
    A,
    B
  }

  /** A lock whose release is tested only where its holder calls it. */
  static class Latch {
    private final ReentrantLock guard = new ReentrantLock();

    @Variable(absent = "none")
    volatile @Nullable Client holder;

    @Action
    boolean acquire(Client client) {
      guard.lock();
      try {
        return takeIfFree(client);
      } finally {
        guard.unlock();
      }
    }

    boolean takeIfFree(Client client) {
      if (holder != null) {
        return false;
      }
      holder = client;
      return true;
    }

    @Action(onlyIfAllowed = true)
    void release(Client client) {
      // This also shows that each schedule gets its own constants of the enum.
      assertThat(holder).isSameAs(client).isIn(Client.A, Client.B);
      holder = null;
    }
  }

  static final class UnguardedLatch extends Latch {
    @Action
    @Override
    boolean acquire(Client client) {
      return takeIfFree(client);
    }
  }

  static final class SilentLatch {
    volatile int calls;

    @Action
    void acquire(String client) {
      calls = 1;
    }

    @Action
    void release(String client) {
      calls = 2;
    }
  }

  /** Publishes a pair through a plain field, so a reader may see it half built. */
  static final class UnsafePublication {
    int value;
    boolean isSet;

    void set() {
      value = 7;
      isSet = true;
    }

    int get() {
      return isSet ? value : -1;
    }
  }

  static final class CachedSquares {
    private final Map<Integer, Integer> known = new ConcurrentHashMap<>();

    int square(int number) {
      return known.computeIfAbsent(number, same -> same * same);
    }
  }

  static final class ForgetfulSquares {
    int square(int number) {
      return new CachedSquares().square(number);
    }
  }

  static final class LosesAnException extends Buffer {
    @Override
    void wake() {
      var _ = CompletableFuture.runAsync(() -> Integer.parseInt("x"), Runnable::run);
      notifyAll();
    }
  }

  @Test
  @Tag("ci")
  void an_unread_exception_keeps_a_race_from_holding_unless_it_is_declared() {
    Design tolerant = BUFFER.mayThrow(IllegalArgumentException.class);

    assertThat(BUFFER.driver(LosesAnException::new).schedules(100).race().reasonCode())
        .contains("unread-exception");
    tolerant.driver(LosesAnException::new).schedules(100).race().assertHolds();
  }

  @Test
  void a_correct_buffer_holds_with_its_blocking_calls() {
    Result result = BUFFER.strict().driver(Buffer::new).schedules(500).race();

    result.assertHolds();
    assertThat(result.toString()).contains("holds (500 schedules of ", "seed 0");
  }

  /** The scheduler removes the modifier of its method, on which its default UID depends. */
  static final class SerializableBuffer extends Buffer implements Serializable {
    @Action
    @Override
    synchronized boolean offer(int item) {
      return super.offer(item);
    }
  }

  @Test
  @Tag("ci")
  void a_serializable_driver_holds() {
    BUFFER.driver(SerializableBuffer::new).schedules(500).race().assertHolds();
  }

  @Test
  @Tag("ci")
  void a_failure_is_shrunk_and_shown_as_a_table_that_can_be_pasted() {
    Result result = BUFFER.race(CheckThenRemove::new);

    result.assertViolated();
    assertThat(result.toString())
        .containsPattern("before  Offer\\(\\d\\)\n +\\| thread 1 \\| thread 2 \\|\n +\\| Poll: ")
        .containsPattern("\\.race\\(\"Offer\\(\\d\\)\", \"Poll \\|\\| (Poll|Take)\"\\)")
        .contains("The interleaving, shrunk:", "begins Poll");
  }

  @Test
  @Tag("ci")
  void a_pasted_scenario_fails_until_the_bug_is_fixed() {
    String[] scenario = {"Offer(2)", "Poll || Take", "Size"};

    BUFFER.driver(CheckThenRemove::new).race(scenario).assertViolated();
    BUFFER.driver(Buffer::new).schedules(200).race(scenario).assertHolds();
  }

  @Test
  @Tag("ci")
  void a_call_that_stays_blocked_while_the_spec_allows_it_is_violated() {
    Result result = BUFFER.race(WakesOnlyWhenEmpty::new);

    result.assertViolated();
    assertThat(result.toString())
        .contains("Take: blocked", "thread 3", "waits to be notified", "RaceTest$Buffer.take");
  }

  @Test
  @Tag("ci")
  void an_exception_is_shown_with_its_stack() {
    Result result = BUFFER.race(FlickeringSize::new);

    result.assertViolated();
    assertThat(result.toString())
        .contains("Size: threw ArithmeticException", "/ by zero", "at " + getClass().getName())
        .doesNotContain("at dev.lockstep.race");
  }

  @Test
  @Tag("ci")
  void a_bug_that_needs_no_threads_is_shrunk_to_calls_in_a_row() {
    Result result = BUFFER.race(PollsTheNewest::new);

    result.assertViolated();
    assertThat(result.toString())
        .contains("\"||\"", "fail without any threads")
        .doesNotContain("thread 1");
  }

  @Test
  @Tag("ci")
  void a_driver_that_blocks_also_serves_a_drive() {
    BUFFER.drive(Buffer::new).assertHolds();
  }

  @Test
  @Tag("ci")
  void the_actions_of_one_thread_never_overlap() {
    Drive single = BUFFER.driver(CheckThenRemove::new).schedules(1_500);

    single.oneThread("Poll", "Take").race().assertHolds();
    assertThatIllegalArgumentException()
        .isThrownBy(() -> single.schedules(50).oneThread("Pol").race())
        .withMessageContaining("did you mean Poll?");
  }

  @Test
  @Tag("ci")
  void a_call_is_made_only_where_it_is_allowed_if_its_method_says_so() {
    Result result = LATCH.driver(Latch::new).schedules(1_000).race();

    result.assertHolds();
    assertThat(result.toString()).contains("never called at once: Release || Release\n");
    LATCH.race(UnguardedLatch::new).assertViolated();
    assertThatIllegalArgumentException()
        .isThrownBy(() -> LATCH.driver(Latch::new).race("Acquire(a) || Release(a)"))
        .withMessageContaining("Release(a) must be made only where the spec allows it");
  }

  @Test
  @Tag("ci")
  void a_driver_can_be_told_the_constants() {
    Result result =
        BUFFER
            .driver(setup -> setup.number("Capacity") == 2 ? new CheckThenRemove() : null)
            .race("Offer(1)", "Poll || Poll");

    result.assertViolated();
  }

  @Test
  @Tag("ci")
  void a_harmless_data_race_holds_and_a_stale_read_is_violated() {
    Result harmless = BUFFER.driver(UnguardedSize::new).schedules(500).race();
    Result stale = Design.likeItself().driver(UnsafePublication::new).schedules(300).race();

    harmless.assertHolds();
    assertThat(harmless.warningCodes()).containsOnly("data-race");
    assertThat(harmless.toString()).contains("with stale reads").doesNotContain("after writes");
    stale.assertViolated();
    assertThat(stale.toString()).contains("get: 0");
  }

  @Test
  @Tag("ci")
  void a_race_that_compares_nothing_or_has_no_overlap_does_not_hold() {
    Result silent = LATCH.driver(SilentLatch::new).schedules(100).race();
    Result serial = BUFFER.driver(Buffer::new).race("Offer(1); Poll ||");

    assertThat(silent.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
    assertThat(silent.toString()).contains("nothing was compared");
    assertThat(serial.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
    assertThat(serial.toString()).contains("no two calls have overlapped");
  }

  @Test
  @Tag("ci")
  void threads_that_share_nothing_do_not_hold_but_a_cache_does() {
    Result unshared = Design.likeItself().driver(ForgetfulSquares::new).schedules(200).race();

    assertThat(unshared.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
    assertThat(unshared.toString()).contains("always had the same outcome");
    Design.likeItself().driver(CachedSquares::new).schedules(200).race().assertHolds();
  }

  @Test
  @Tag("ci")
  void a_factory_must_create_new_drivers() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> BUFFER.race(() -> "the same object"))
        .withMessageContaining("must return a new object");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Design.likeItself().race(() -> List.of().getFirst()))
        .withMessageContaining("could not be created");
  }

  @Test
  void a_factory_that_cannot_be_copied_is_refused() {
    Supplier<Buffer> plain = Buffer::new;

    assertThatIllegalArgumentException()
        .isThrownBy(() -> BUFFER.driver(plain).race())
        .withMessageContaining("is not a Drive.Factory");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> BUFFER.race(() -> toString().isEmpty() ? null : new Buffer()))
        .withMessageContaining("captures an object of the class " + getClass().getName());
  }

  @Test
  @Tag("ci")
  void a_malformed_scenario_is_refused() {
    Drive buffer = BUFFER.driver(Buffer::new);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> buffer.race("Offer(1)", "Poll"))
        .withMessageContaining("separate the calls of threads with ||");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> buffer.race("Offer(1) || Pop"))
        .withMessageContaining("no method for Pop");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> buffer.race("Offer || Poll(1)"))
        .withMessageContaining("the method for Offer receives 1 argument");
  }
}
