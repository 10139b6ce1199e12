package example;

import dev.lockstep.api.*;
import dev.lockstep.testbed.TestBed;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class LockTest {
  record LockDriver(Lock lock) {
    @Action
    Integer acquire(String client) {
      return lock.acquire(client);
    }

    @Action
    boolean release(String client) {
      return lock.release(client);
    }

    @Query
    int newest() {
      return lock.newest();
    }
  }

  static final Design LOCK = Design.of("Lock.tla");

  static LockDriver local() {
    return new LockDriver(new LocalLock());
  }

  @Test
  void oneAtATime() {
    LOCK.drive(LockTest::local).assertHolds();
  }

  @Test
  void withThreads() {
    LOCK.race(LockTest::local).assertHolds();
  }

  @Test
  void onHosts() throws Exception {
    service(LOCK).assertHolds();
  }

  static TestBed<Void> service(Design design) {
    return TestBed.ofHosts("lock")
        .hosts("n", 1, host -> host.main(LockServer.class))
        .clients(design, client -> new LockDriver(new RemoteLock(client.node())))
        .faultTime(Duration.ofSeconds(3))
        .seed(1)
        .runs(10);
  }

  @Test
  void withoutTla() throws Exception {
    Design model = Design.like(LocalLock::new);
    model.race(LockTest::local).assertHolds();
    service(model).assertHolds();
  }
}
