package dev.lockstep.durable.jdbc;

import static dev.lockstep.durable.jdbc.DurableFixture.LONG;
import static dev.lockstep.durable.jdbc.DurableFixture.assertFails;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;

/** Runs an execution with one transactional step, and counts the attempts of that step. */
final class CountedStep {

  final AtomicInteger attempts = new AtomicInteger();

  Handle<String> start(DurableFixture fixture, InTransaction<String> action) {
    Durable durable =
        fixture.startRunning(
            (context, input) ->
                context.transact(
                    "book",
                    String.class,
                    connection -> {
                      attempts.incrementAndGet();
                      return action.run(connection);
                    }));
    return durable.run("e", "p", "", LONG);
  }

  void assertFailsOnce(Handle<String> handle, String why) {
    assertFails(handle)
        .withMessageContaining("step 1 (run \"book\") failed")
        .withMessageContaining(why);
    assertThat(attempts).hasValue(1);
  }
}
