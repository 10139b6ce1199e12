package dev.lockstep.durable.jdbc;

import static dev.lockstep.durable.jdbc.DurableFixture.LONG;
import static dev.lockstep.durable.jdbc.DurableFixture.TIMEOUT;
import static dev.lockstep.durable.jdbc.DurableFixture.assertFails;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;

import dev.lockstep.durable.PromiseState;
import dev.lockstep.durable.TaskState;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests the kinds of steps that a program can take, and their results. */
@OnEachDatabase.On({Database.H2, Database.SQLITE, Database.POSTGRESQL})
class DurableTest extends OnEachDatabase {

  record Order(String item, int cents) {}

  record Receipt(String payment, String tracking) {}

  private final AtomicInteger charges = new AtomicInteger();
  private final AtomicInteger runs = new AtomicInteger();

  private Durable orders() {
    return fixture.start(
        fixture
            .builder()
            .program(
                "order",
                Order.class,
                Receipt.class,
                (context, order) -> {
                  runs.incrementAndGet();
                  String payment =
                      context.run(
                          "charge",
                          Retry.of(5, Duration.ofMillis(1)),
                          String.class,
                          () -> "paid-" + order.cents() + "-" + charges.incrementAndGet());
                  Call<String> shipped = context.call("ship", Duration.ofDays(3), String.class);
                  context.sleep("cool off", Duration.ofMillis(200));
                  return new Receipt(payment, shipped.await());
                }));
  }

  private static boolean isSuspended(Durable durable, String id, int steps) {
    Status status = durable.status(id);
    return status.taskState() == TaskState.SUSPENDED && status.steps().size() == steps;
  }

  @Test
  void a_program_runs_waits_and_ends() throws InterruptedException {
    Durable durable = orders();
    Handle<Receipt> handle = durable.run("order-17", "order", new Order("book", 1250), LONG);
    DurableFixture.until(() -> durable.status("order-17").steps().size() == 3);
    Outcome outcome = durable.resolve("order-17", "ship", "tracking-4711");

    assertThat(outcome.isNew()).isTrue();
    assertThat(outcome.value()).isEqualTo("\"tracking-4711\"");
    assertThat(handle.get(TIMEOUT)).isEqualTo(new Receipt("paid-1250-1", "tracking-4711"));
    assertThat(charges).hasValue(1);
    assertThat(runs).hasValueGreaterThan(1);
    Status status = handle.status();
    assertThat(status.taskState()).isEqualTo(TaskState.FULFILLED);
    assertThat(status.state()).isEqualTo(PromiseState.RESOLVED);
    assertThat(status.steps())
        .extracting(Status.Step::kind, Status.Step::name)
        .containsExactly(
            tuple("run", "charge"),
            tuple("call", "ship"),
            tuple("sleep", "cool off"),
            tuple("return", "return"));
    assertThat(fixture.problems).isEmpty();
  }

  /**
   * The execution is started again during a step and in a later millisecond, and must still
   * continue.
   */
  @Test
  void starting_a_running_execution_again_does_not_disturb_it() throws InterruptedException {
    CountDownLatch goOn = new CountDownLatch(1);
    Durable durable =
        fixture.start(
            fixture.runningStep(
                "wait",
                input -> {
                  runs.incrementAndGet();
                  goOn.await();
                  return input;
                }));
    Handle<String> handle = durable.run("o", "p", "done", LONG);
    DurableFixture.until(() -> runs.get() == 1);
    for (int i = 0; i < 5; i++) {
      Instant before = Instant.now();
      DurableFixture.until(() -> Instant.now().isAfter(before.plusMillis(2)));
      durable.run("o", "p", "done", LONG);
    }
    goOn.countDown();

    assertThat(handle.get(TIMEOUT)).isEqualTo("done");
    assertThat(runs).hasValue(1);
  }

  @Test
  void an_execution_that_is_started_twice_runs_once() throws InterruptedException {
    Durable durable = orders();
    Handle<Receipt> one = durable.run("o", "order", new Order("book", 1), LONG);
    Handle<Receipt> other = durable.run("o", "order", new Order("book", 1), LONG);
    DurableFixture.until(() -> isSuspended(durable, "o", 3));
    durable.resolve("o", "ship", "t");

    assertThat(one.get(TIMEOUT)).isEqualTo(other.get(TIMEOUT));
    assertThat(durable.<Receipt>handle("o").get(TIMEOUT).tracking()).isEqualTo("t");
    assertThat(charges).hasValue(1);
  }

  @Test
  void a_step_that_throws_is_tried_again_and_then_its_failure_is_recorded()
      throws InterruptedException {
    AtomicInteger attempts = new AtomicInteger();
    Durable durable =
        fixture.startRunning(
            (context, input) -> {
              String third =
                  context.run(
                      "flaky",
                      Retry.of(3, Duration.ofMillis(1)),
                      String.class,
                      () -> {
                        if (attempts.incrementAndGet() < 3) {
                          throw new IOException("not yet");
                        }
                        return "third";
                      });
              try {
                context.run(
                    "hopeless",
                    String.class,
                    () -> {
                      attempts.incrementAndGet();
                      throw new IOException("never");
                    });
              } catch (StepFailedException e) {
                context.sleep("so that there is a replay", Duration.ofMillis(5));
                return third + ", " + e.step() + ", " + e.type() + ", " + e.reason();
              }
              return "";
            });
    Handle<String> handle = durable.run("e", "p", "x", LONG);

    assertThat(handle.get(TIMEOUT)).isEqualTo("third, hopeless, java.io.IOException, never");
    assertThat(attempts).hasValue(4);
  }

  @Test
  void a_program_that_throws_ends_as_failed() throws InterruptedException {
    Durable durable =
        fixture.start(
            fixture
                .builder()
                .program(
                    "p",
                    String.class,
                    Void.class,
                    (context, input) -> {
                      throw new IllegalStateException("no " + input);
                    }));
    Handle<Void> handle = durable.run("e", "p", "way", LONG);

    assertFails(handle)
        .withMessage("execution \"e\" failed: java.lang.IllegalStateException: no way");
  }

  @Test
  void a_call_is_rejected_or_times_out_and_the_program_goes_on() throws InterruptedException {
    Durable durable =
        fixture.start(
            fixture
                .builder()
                .program(
                    "p",
                    String.class,
                    List.class,
                    (context, input) -> {
                      Call<String> asked = context.call("ask", LONG, String.class);
                      Call<String> late = context.call("late", Duration.ofMillis(40), String.class);
                      return List.of(word(late), word(asked));
                    }));
    Handle<List<String>> handle = durable.run("e", "p", "", LONG);
    DurableFixture.until(() -> durable.status("e").steps().size() == 2);
    durable.reject("e", "ask", "nobody is in");

    assertThat(handle.get(TIMEOUT))
        .containsExactly(
            "late timed out", "execution \"e\", step 1 (call \"ask\") failed: nobody is in");
    Outcome again = durable.resolve("e", "ask", "yes");
    assertThat(again.isNew()).isFalse();
    assertThat(again.state()).isEqualTo(PromiseState.REJECTED);
    assertThat(durable.resolve("e", "late", "yes").state()).isEqualTo(PromiseState.TIMED_OUT);
  }

  private static String word(Call<String> call) {
    try {
      return call.await();
    } catch (StepTimedOutException e) {
      return e.step() + " timed out";
    } catch (StepFailedException e) {
      return String.valueOf(e.getMessage());
    }
  }

  @Test
  void an_execution_ends_only_when_all_of_its_calls_are_settled() throws InterruptedException {
    Durable durable =
        fixture.startRunning(
            (context, input) -> {
              Call<String> one = context.call("one", LONG, String.class);
              Call<String> two = context.call("two", LONG, String.class);
              return one.equals(two) ? "same" : "done";
            });
    Handle<String> handle = durable.run("e", "p", "", LONG);
    DurableFixture.until(() -> isSuspended(durable, "e", 3));
    durable.resolve("e", "two", "");
    DurableFixture.until(() -> isSuspended(durable, "e", 3));
    assertThatExceptionOfType(StillRunningException.class)
        .isThrownBy(() -> handle.get(Duration.ofMillis(1)))
        .withMessageContaining("execution \"e\" has not ended after PT0.001S")
        .withMessageContaining("it waits for one of its steps: call \"one\"; ask again later");
    durable.resolve("e", "one", "");

    assertThat(handle.get(TIMEOUT)).isEqualTo("done");
  }

  @Test
  void a_step_in_a_transaction_is_done_once_or_not_at_all() throws InterruptedException {
    fixture.execute("CREATE TABLE account (id INTEGER PRIMARY KEY, cents INTEGER)");
    Durable durable =
        fixture.startRunning(
            (context, input) -> {
              int first = context.transact("open", Integer.class, c -> insert(c, 1));
              try {
                context.transact("twice", Integer.class, c -> insert(c, 2) + insert(c, 1));
              } catch (StepFailedException e) {
                context.sleep("so that there is a replay", Duration.ofMillis(5));
                int third = context.transact("other", Integer.class, c -> insert(c, 3));
                return first + " " + third + " " + e.type();
              }
              return "";
            });

    assertThat(durable.<String>run("e", "p", "", LONG).get(TIMEOUT))
        .startsWith("1 1 ")
        .endsWith("Exception");
    // The failed step has left no row behind.
    fixture.execute("INSERT INTO account VALUES (2, 0)");
  }

  private static int insert(Connection connection, int id) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return statement.executeUpdate("INSERT INTO account VALUES (" + id + ", 100)");
    }
  }

  @Test
  void an_execution_ends_at_its_deadline() throws InterruptedException {
    Durable durable = orders();
    Handle<Receipt> handle = durable.run("e", "order", new Order("book", 1), Duration.ofMillis(60));

    assertThatExceptionOfType(ExecutionTimedOutException.class)
        .isThrownBy(() -> handle.get(TIMEOUT))
        .withMessageContaining("had not ended by its deadline");
  }

  @Test
  void a_program_that_catches_the_lost_error_cannot_take_further_steps()
      throws InterruptedException {
    AtomicInteger swallowed = new AtomicInteger();
    Durable durable =
        fixture.startRunning(
            (context, input) -> {
              Call<String> call = context.call("ask", LONG, String.class);
              try {
                return call.await();
              } catch (ExecutionLostError e) {
                swallowed.incrementAndGet();
                return context.run("never", String.class, () -> "wrong");
              }
            });
    Handle<String> handle = durable.run("e", "p", "", LONG);
    DurableFixture.until(() -> swallowed.get() == 1 && isSuspended(durable, "e", 1));
    durable.resolve("e", "ask", "right");

    assertThat(handle.get(TIMEOUT)).isEqualTo("right");
    assertThat(durable.status("e").steps()).hasSize(2);
  }

  @Test
  void a_call_that_is_settled_before_the_program_waits_causes_no_replay()
      throws InterruptedException {
    CountDownLatch begun = new CountDownLatch(1);
    CountDownLatch settled = new CountDownLatch(1);
    Durable durable =
        fixture.startRunning(
            (context, input) -> {
              Call<String> call = context.call("ask", LONG, String.class);
              runs.incrementAndGet();
              begun.countDown();
              settled.await();
              return call.await();
            });
    Handle<String> handle = durable.run("e", "p", "", LONG);
    begun.await();
    durable.resolve("e", "ask", "already");
    settled.countDown();

    assertThat(handle.get(TIMEOUT)).isEqualTo("already");
    assertThat(runs).hasValue(1);
    assertThat(durable.status("e").attempts()).isEqualTo(1);
  }

  @Test
  void another_process_finishes_the_executions_of_a_closed_one() throws InterruptedException {
    CountDownLatch begun = new CountDownLatch(1);
    Durable first =
        fixture
            .running(
                (context, input) -> {
                  context.run("one", Integer.class, charges::incrementAndGet);
                  return context.run(
                      "two",
                      String.class,
                      () -> {
                        begun.countDown();
                        // Only an interrupt ends this wait.
                        new CountDownLatch(1).await();
                        return "interrupted";
                      });
                })
            .start();
    first.run("e", "p", "", LONG);
    begun.await();
    first.close();
    Durable second =
        fixture.startRunning(
            (context, input) -> {
              context.run("one", Integer.class, charges::incrementAndGet);
              return context.run("two", String.class, () -> "second");
            });

    assertThat(second.<String>handle("e").get(TIMEOUT)).isEqualTo("second");
    assertThat(charges).hasValue(1);
    assertThat(second.status("e").attempts()).isEqualTo(2);
    assertThat(second.name()).isNotEqualTo(first.name());
  }
}
