package dev.lockstep.durable.jdbc;

import static dev.lockstep.durable.jdbc.Fixture.LONG;
import static dev.lockstep.durable.jdbc.Fixture.MUCH_PATIENCE;
import static dev.lockstep.durable.jdbc.Fixture.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.lockstep.durable.TaskState;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** An action that does not end in time is started no more often than its retry and queue allow. */
class TimedAttemptTest {

  private static final Retry TWICE = Retry.of(2, Duration.ZERO).within(Duration.ofMillis(500));
  private static final String TIMEOUT = TimeoutException.class.getName();

  private final Fixture fixture = new Fixture(Database.H2);
  private final AtomicInteger begun = new AtomicInteger();
  private final Semaphore goOn = new Semaphore(0);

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
  void a_read_from_a_socket_is_ended() throws IOException, InterruptedException {
    try (ServerSocket mute = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      Callable<String> read =
          () -> {
            begun.incrementAndGet();
            try (Socket socket = new Socket(mute.getInetAddress(), mute.getLocalPort())) {
              return "" + socket.getInputStream().read();
            }
          };
      Durable durable = fixture.start(trying(read).queue("bank", 1, "p"));

      assertThat(durable.<String>run("e", "p", "", LONG).get(PATIENCE)).isEqualTo(TIMEOUT);
      assertThat(begun).hasValue(2);
      assertThat(fixture.problems).isEmpty();
    }
  }

  @Test
  void the_program_goes_on_without_an_action_that_ignores_its_interrupt()
      throws InterruptedException {
    Durable durable = fixture.start(trying(this::ignoreInterrupts));

    assertThat(durable.<String>run("e", "p", "", LONG).get(PATIENCE)).isEqualTo(TIMEOUT);
    assertThat(begun).hasValue(2);
    assertThat(fixture.problems)
        .hasSize(2)
        .allSatisfy(problem -> assertThat(problem).hasMessageContaining("ignores its interrupt"));
  }

  @Test
  void such_an_action_keeps_its_place_in_a_queue() throws InterruptedException {
    Durable durable = fixture.start(trying(this::ignoreInterrupts).queue("bank", 1, "p"));
    assertThat(durable.<String>run("e", "p", "", LONG).get(MUCH_PATIENCE)).isEqualTo(TIMEOUT);
    Handle<String> next = durable.run("next", "p", "", LONG);

    assertThatExceptionOfType(StillRunningException.class)
        .isThrownBy(() -> next.get(Duration.ofMillis(200)));
    assertThat(next.status().taskState()).isEqualTo(TaskState.PENDING);
    assertThat(begun).hasValue(1);
    goOn.release(2);
    assertThat(next.get(PATIENCE)).isEqualTo("done");
  }

  @Test
  void a_thread_that_cannot_be_made_is_not_what_came_of_the_step() throws InterruptedException {
    AtomicInteger threads = new AtomicInteger();
    Durable durable =
        fixture.start(
            trying(() -> "done")
                .lease(Duration.ofSeconds(1))
                .threads(
                    work -> {
                      if (threads.incrementAndGet() == 2) {
                        throw new OutOfMemoryError("unable to create native thread");
                      }
                      return Thread.ofPlatform().daemon().unstarted(work);
                    }));

    assertThat(durable.<String>run("e", "p", "", LONG).get(PATIENCE)).isEqualTo("done");
    assertThat(fixture.problems.peek()).hasMessageContaining("the run broke off");
  }
}
