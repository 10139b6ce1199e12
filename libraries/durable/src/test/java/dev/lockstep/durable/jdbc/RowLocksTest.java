package dev.lockstep.durable.jdbc;

import static dev.lockstep.durable.jdbc.DurableFixture.LONG;
import static dev.lockstep.durable.jdbc.DurableFixture.TIMEOUT;
import static dev.lockstep.durable.jdbc.DurableFixture.execute;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.durable.TaskState;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the databases in which one transaction can write while another is open. */
@OnEachDatabase.On({Database.H2, Database.POSTGRESQL})
class RowLocksTest extends OnManualClock {

  /** Runs {@code action} while another transaction holds the lock of an execution. */
  private void whileLocked(String id, JdbcProxies.Callback action) throws Exception {
    fixture.whileLocked(
        "UPDATE durable_execution SET problem = 'none' WHERE id = '" + id + "'", action);
  }

  /** Children wait for their parents' locks, so waiting in the other direction could deadlock. */
  @Test
  void a_parent_does_not_wait_for_an_execution_that_has_the_id_of_its_child() throws Exception {
    Durable durable = ChildExecutionsTest.startWithParentProgram(fixture);
    durable.run("h/child", "waits", "", LONG);
    DurableFixture.until(() -> durable.status("h/child").taskState() == TaskState.SUSPENDED);
    whileLocked(
        "h/child",
        () -> {
          durable.run("h", "parent", "waits", LONG);
          assertThat(durable.<String>handle("h").get(TIMEOUT))
              .contains("give the child another name");
        });
    assertThat(fixture.problems).isEmpty();
  }

  @Test
  void a_child_does_not_wait_for_a_later_execution_that_has_the_id_of_its_parent()
      throws Exception {
    Durable durable = ChildExecutionsTest.startWithParentProgram(fixture);
    durable.run("g", "parent", "waits", LONG);
    DurableFixture.until(() -> durable.status("g").taskState() == TaskState.SUSPENDED);
    durable.cancel("g");
    assertThat(durable.deleteEnded(Duration.ZERO)).isEqualTo(1);
    durable.run("g", "waits", "", LONG);
    DurableFixture.until(() -> durable.status("g").taskState() == TaskState.SUSPENDED);
    whileLocked(
        "g",
        () -> {
          durable.resolve("g/child", "never", "late");
          assertThat(durable.<String>handle("g/child").get(TIMEOUT)).isEqualTo("late");
        });
    assertThat(fixture.problems).isEmpty();
  }

  @Test
  void a_lock_on_one_execution_does_not_make_other_leases_expire() throws Exception {
    CountDownLatch goOn = new CountDownLatch(1);
    Durable durable = fixture.start(clock.of(waitingFor(goOn).lease(LEASE)));
    Handle<String> locked = durable.run("locked", "p", "locked", LONG);
    Handle<String> free = durable.run("free", "p", "free", LONG);
    fixture.whileLocked(
        "SELECT id FROM durable_execution WHERE id = 'locked' FOR UPDATE",
        () -> assertIsRenewed("free", 2));
    goOn.countDown();

    assertThat(free.get(TIMEOUT)).isEqualTo("free");
    assertThat(free.status().attempts()).isEqualTo(1);
    assertThat(locked.get(TIMEOUT)).isEqualTo("locked");
  }

  /**
   * The worker must record the loss of an execution that another process keeps locked for a long
   * time.
   */
  @Test
  @Tag("ci")
  void a_worker_that_has_lost_a_locked_execution_keeps_its_other_leases()
      throws InterruptedException {
    CountDownLatch locked = new CountDownLatch(1);
    CountDownLatch goOn = new CountDownLatch(1);
    Durable first =
        fixture.start(
            clock.of(waitingFor(goOn).lease(LEASE).polling(LONG).withoutListening().recording()));
    first.run("lost", "p", "", LONG);
    Handle<String> kept = first.run("kept", "p", "kept", LONG);
    Durable second =
        fixture.start(
            clock.of(
                fixture.running(
                    (context, input) ->
                        context.transact(
                            "wait",
                            String.class,
                            connection -> {
                              locked.countDown();
                              goOn.await();
                              return "";
                            }))));
    DurableFixture.until(
        () -> {
          try {
            fixture.execute(
                "UPDATE durable_execution SET lease_until = 0, due_at = 0 WHERE id = 'lost' AND"
                    + (" worker = '" + first.name() + "'"));
          } catch (AssertionError e) {
            // The second process may have locked the row since the last check.
            if (locked.getCount() > 0) {
              throw e;
            }
          }
          return locked.getCount() == 0;
        });
    assertIsRenewed("kept", 4);
    goOn.countDown();

    assertThat(kept.get(TIMEOUT)).isEqualTo("kept");
    assertThat(kept.status().attempts()).isEqualTo(1);
    assertThat(second.<String>handle("lost").get(TIMEOUT)).isEmpty();
  }

  private DurableBuilder program(String first) {
    return fixture.running(
        (context, input) -> {
          String one = context.run(first, String.class, () -> first);
          context.sleep("nap", Duration.ofMillis(300));
          return one;
        });
  }

  /** The test holds the lock like a process that stalls within a transaction. */
  @Test
  @Tag("ci")
  void a_lock_on_one_execution_does_not_block_others() throws Exception {
    Durable durable = fixture.start(program("old"));
    Handle<String> locked = durable.run("locked", "p", "", LONG);
    fixture.whileLocked(
        "SELECT id FROM durable_execution WHERE id = 'locked' FOR UPDATE",
        () -> assertThat(durable.<String>run("free", "p", "", LONG).get(TIMEOUT)).isEqualTo("old"));
    assertThat(locked.get(TIMEOUT)).isEqualTo("old");
  }

  @Test
  void an_action_that_ignores_a_conflict_is_repeated_and_takes_effect_once() throws Exception {
    fixture.execute(
        "CREATE TABLE account (id INT PRIMARY KEY, n INT)",
        "INSERT INTO account VALUES (1, 0), (2, 0), (3, 0)");
    DataSource pool =
        fixture.hikari(
            fixture.url, config -> config.setTransactionIsolation("TRANSACTION_REPEATABLE_READ"));
    AtomicInteger attempts = new AtomicInteger();
    InTransaction<String> action =
        connection -> {
          execute(connection, "SELECT * FROM account", "UPDATE account SET n = n + 1 WHERE id = 1");
          if (attempts.incrementAndGet() == 1) {
            fixture.execute("UPDATE account SET n = 1000 WHERE id = 2");
          }
          try {
            execute(connection, "UPDATE account SET n = n + 10 WHERE id = 2");
          } catch (SQLException e) {
            assertThat(e.getSQLState()).isEqualTo("40001");
          }
          execute(connection, "UPDATE account SET n = n + 100 WHERE id = 3");
          return "done";
        };
    Durable durable =
        fixture.start(
            fixture.running(
                pool, (context, input) -> context.transact("book", String.class, action)));

    assertThat(durable.run("e", "p", "", LONG).get(TIMEOUT)).isEqualTo("done");
    assertThat(fixture.text("SELECT SUM(n) FROM account")).isEqualTo("1111");
  }
}
