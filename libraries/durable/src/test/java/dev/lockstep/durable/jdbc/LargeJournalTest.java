package dev.lockstep.durable.jdbc;

import static dev.lockstep.durable.jdbc.DurableFixture.LONG;
import static dev.lockstep.durable.jdbc.DurableFixture.TIMEOUT;
import static dev.lockstep.durable.jdbc.DurableFixture.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.durable.TaskState;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that reading a large journal blocks neither its own execution nor others. */
class LargeJournalTest extends OnEachDatabase {

  private static final String LARGE = "x".repeat(50_000);

  private static String program(Context context, String input) {
    if (input.equals("small")) {
      context.sleep("pause", Duration.ofMillis(30));
      return input;
    }
    String page = context.run("page", String.class, () -> input.equals("step") ? LARGE : "");
    String first = context.call("first", LONG, String.class).await();
    return input + page + first + context.call("second", LONG, String.class).await();
  }

  @ParameterizedTest
  @ValueSource(strings = {"input", "step", "answer"})
  @Tag("ci")
  void a_large_value_is_read_without_the_lock_while_other_executions_run(String large)
      throws InterruptedException {
    try (Durable first = fixture.running(LargeJournalTest::program).start()) {
      first.run("e", "p", large.equals("input") ? LARGE : large, LONG);
      until(() -> first.status("e").taskState() == TaskState.SUSPENDED);
    }
    Durable client = fixture.start(fixture.running(LargeJournalTest::program).concurrency(0));
    client.resolve("e", "first", large.equals("answer") ? LARGE : "");
    CountDownLatch isReading = new CountDownLatch(1);
    CountDownLatch mayRead = new CountDownLatch(1);
    JdbcProxies.Callback stall =
        () -> {
          if (Thread.currentThread().getName().endsWith(" reads e")) {
            isReading.countDown();
            mayRead.await();
          }
        };
    DataSource slow =
        JdbcProxies.source(() -> JdbcProxies.before("close", fixture.pool.getConnection(), stall));
    Durable durable = fixture.start(fixture.running(slow, LargeJournalTest::program));
    try {
      until(() -> isReading.getCount() == 0);
      assertThat(durable.<String>run("s", "p", "small", LONG).get(TIMEOUT)).isEqualTo("small");
      // This change comes after the journal was read, and must not be missed.
      client.resolve("e", "second", "!");
    } finally {
      mayRead.countDown();
    }

    assertThat(durable.<String>handle("e").get(TIMEOUT)).endsWith(LARGE + "!");
    assertThat(fixture.problems).isEmpty();
  }
}
