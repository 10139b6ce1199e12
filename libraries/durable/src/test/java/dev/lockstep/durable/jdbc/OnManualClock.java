package dev.lockstep.durable.jdbc;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.BeforeEach;

/** Base class of the tests of leases, which move the database's clock themselves. */
abstract class OnManualClock extends OnEachDatabase {

  /** The lease, measured by the test's manual clock so that it cannot expire on a busy machine. */
  static final Duration LEASE = Duration.ofMillis(300);

  @SuppressWarnings("NullAway.Init")
  DurableFixture.ManualClock clock;

  @BeforeEach
  void createClock() {
    clock = fixture.new ManualClock();
  }

  /** Repeatedly lets most of a lease pass, and waits each time until the lease is renewed. */
  void assertIsRenewed(String id, int times) throws InterruptedException {
    for (int i = 0; i < times; i++) {
      long before = leaseOf(id);
      clock.move(LEASE.multipliedBy(2).dividedBy(3));
      DurableFixture.until(() -> leaseOf(id) > before);
    }
  }

  private long leaseOf(String id) {
    return Long.parseLong(
        fixture.text("SELECT lease_until FROM durable_execution WHERE id = '" + id + "'"));
  }

  DurableBuilder waitingFor(CountDownLatch goOn) {
    return fixture.runningStep(
        "wait",
        input -> {
          goOn.await();
          return input;
        });
  }
}
