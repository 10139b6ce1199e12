package dev.lockstep.durable.jdbc;

import static dev.lockstep.durable.jdbc.DurableFixture.LONG;
import static dev.lockstep.durable.jdbc.DurableFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.lockstep.durable.TaskState;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that an action with a timeout runs in its program's thread, and that an action that times
 * out is started no more often than its retry policy and its queue allow.
 */
class TimedAttemptTest {

  private static final Retry TWICE =
      Retry.of(2, Duration.ZERO).withAttemptTimeout(Duration.ofMillis(500));
  private static final String TIMEOUT_EXCEPTION = TimeoutException.class.getName();
  private static final ThreadLocal<String> TENANT = new ThreadLocal<>();

  private final DurableFixture fixture = new DurableFixture(Database.H2).recording();
  private final AtomicInteger begun = new AtomicInteger();
  private final Semaphore goOn = new Semaphore(0);
  private final List<Thread> threads = new CopyOnWriteArrayList<>();

  @AfterEach
  void close() {
    goOn.release(100);
    fixture.close();
  }

  private DurableBuilder trying(Callable<String> action) {
    return fixture.running(
        (context, input) -> {
          try {
            return context.run("charge", TWICE, String.class, action);
          } catch (StepFailedException e) {
            return String.valueOf(e.type());
          }
        });
  }

  private String ignoreInterrupts() {
    begun.incrementAndGet();
    goOn.acquireUninterruptibly();
    return "done";
  }

  @Test
  void an_action_has_the_thread_local_values_and_the_locks_of_its_program()
      throws InterruptedException {
    Object lock = new Object();
    Retry ample = Retry.none().withAttemptTimeout(TIMEOUT);
    Durable durable =
        fixture.startRunning(
            (context, input) -> {
              TENANT.set(input);
              synchronized (lock) {
                return context.run(
                    "a", ample, String.class, () -> TENANT.get() + Thread.holdsLock(lock));
              }
            });

    assertThat(durable.<String>run("e", "p", "acme ", LONG).get(TIMEOUT)).isEqualTo("acme true");
  }

  @Test
  @Tag("ci")
  void a_read_from_a_socket_is_ended_in_a_virtual_thread()
      throws IOException, InterruptedException {
    try (ServerSocket mute = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      Callable<String> read =
          () -> {
            begun.incrementAndGet();
            try (Socket socket = new Socket(mute.getInetAddress(), mute.getLocalPort())) {
              return "" + socket.getInputStream().read();
            }
          };
      Durable durable =
          fixture.start(trying(read).threads(Thread.ofVirtual().factory()).queue("bank", 1, "p"));

      assertThat(durable.<String>run("e", "p", "", LONG).get(TIMEOUT)).isEqualTo(TIMEOUT_EXCEPTION);
      assertThat(begun).hasValue(2);
      assertThat(fixture.problems).isEmpty();
    }
  }

  @Test
  @Tag("ci")
  void nothing_overtakes_an_attempt_that_ignores_its_interrupt() throws InterruptedException {
    Durable durable = fixture.start(trying(this::ignoreInterrupts));
    Handle<String> handle = durable.run("e", "p", "", LONG);

    for (int attempt = 1; attempt <= 2; attempt++) {
      int reports = attempt;
      DurableFixture.until(() -> fixture.problems.size() == reports);
      assertThatExceptionOfType(StillRunningException.class)
          .isThrownBy(() -> handle.get(Duration.ofMillis(100)));
      assertThat(begun).hasValue(attempt);
      goOn.release();
    }

    assertThat(handle.get(TIMEOUT)).isEqualTo(TIMEOUT_EXCEPTION);
    assertThat(durable.status("e").attempts()).isEqualTo(1);
    assertThat(fixture.problems)
        .hasSize(2)
        .allSatisfy(problem -> assertThat(problem).hasMessageContaining("ignores its interrupt"));
    SpecRuns.assertIsRun(durable, "e");
  }

  /** Starts an execution whose first attempt hangs, in a process with one slot. */
  private Durable startHanging() throws InterruptedException {
    Callable<String> hang =
        () -> {
          threads.add(Thread.currentThread());
          return ignoreInterrupts();
        };
    Durable durable =
        fixture.start(
            trying(hang)
                .program("echo", String.class, String.class, (context, input) -> input)
                .lease(Duration.ofSeconds(3))
                .concurrency(1));
    durable.run("e", "p", "", LONG);
    DurableFixture.until(goOn::hasQueuedThreads);
    return durable;
  }

  private void assertFreesTheSlot(Durable durable) throws InterruptedException {
    assertThat(durable.<String>run("next", "echo", "x", LONG).get(TIMEOUT)).isEqualTo("x");
    goOn.release();
    assertThat(threads.getFirst().join(TIMEOUT)).isTrue();
    assertThat(durable.status("e").steps()).isEmpty();
    SpecRuns.assertIsRun(durable, "e");
  }

  @Test
  @Tag("ci")
  void a_cancel_frees_the_slot() throws InterruptedException {
    Durable durable = startHanging();

    durable.cancel("e");

    assertFreesTheSlot(durable);
  }

  @Test
  @Tag("ci")
  void a_halt_by_another_process_frees_the_slot() throws InterruptedException {
    Durable durable = startHanging();

    fixture.start(fixture.builder().concurrency(0)).halt("e", "to look at it");

    assertFreesTheSlot(durable);
  }

  @Test
  @Tag("long")
  void close_interrupts_a_transactional_step_and_records_no_failure() throws InterruptedException {
    InTransaction<String> waiting =
        connection -> {
          goOn.acquire();
          return "done";
        };
    Durable durable =
        fixture.startRunning((context, input) -> context.transact("book", String.class, waiting));
    durable.run("e", "p", "", LONG);
    DurableFixture.until(goOn::hasQueuedThreads);

    durable.close();

    Durable other = fixture.start(fixture.builder().concurrency(0));
    assertThat(other.status("e").taskState()).isEqualTo(TaskState.PENDING);
    assertThat(other.status("e").steps()).isEmpty();
    SpecRuns.assertIsRun(other, "e");
  }

  @Test
  @Tag("ci")
  void close_waits_for_the_step_and_then_gives_the_execution_back() throws InterruptedException {
    Durable durable = startHanging();
    Durable other = fixture.start(fixture.builder().concurrency(0));

    Thread closing = Thread.ofPlatform().start(durable::close);

    DurableFixture.until(
        () -> fixture.problems.stream().anyMatch(e -> e.toString().contains("close() waits")));
    assertThat(closing.join(Duration.ofMillis(100))).isFalse();
    assertThat(other.status("e").taskState()).isEqualTo(TaskState.ACQUIRED);
    goOn.release();
    assertThat(closing.join(TIMEOUT)).isTrue();
    assertThat(other.status("e").taskState()).isEqualTo(TaskState.PENDING);
    assertThat(other.status("e").steps()).isEmpty();
    SpecRuns.assertIsRun(other, "e");
  }

  @Test
  @Tag("ci")
  void an_action_that_ignores_its_interrupt_keeps_its_slot_in_a_queue()
      throws InterruptedException {
    Durable durable = fixture.start(trying(this::ignoreInterrupts).queue("bank", 1, "p"));
    Handle<String> late = durable.run("e", "p", "", LONG);
    DurableFixture.until(() -> !fixture.problems.isEmpty());
    assertThat(fixture.problems.peek()).hasMessageContaining("keeps its slot");
    Durable other = fixture.start(trying(this::ignoreInterrupts).queue("bank", 1, "p"));
    Handle<String> next = other.run("next", "p", "", LONG);

    assertThatExceptionOfType(StillRunningException.class)
        .isThrownBy(() -> next.get(Duration.ofMillis(200)));
    assertThat(next.status().taskState()).isEqualTo(TaskState.PENDING);
    assertThat(begun).hasValue(1);
    goOn.release(3);
    assertThat(late.get(TIMEOUT)).isEqualTo("done");
    assertThat(next.get(TIMEOUT)).isEqualTo("done");
  }
}
