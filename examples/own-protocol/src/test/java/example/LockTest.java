package example;

import dev.lockstep.api.*;
import dev.lockstep.recorder.TraceLog;
import java.util.*;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class LockTest {
  static final Design LOCK = Design.of("Lock.tla");

  @Test
  void specHolds() {
    LOCK.with("Client", "a", "b", "c").check().assertHolds();
  }

  @Test
  void codeFollows() {
    LOCK.drive(Lock::new).assertHolds();
  }

  @Test
  void longWalks() {
    LOCK.walk(Lock::new).assertHolds();
  }

  @RegisterExtension final Recording run = LOCK.recording();

  @Test
  void underLoad() {
    Lock lock = new Lock();
    List.of("a", "b").parallelStream()
        .forEach(
            c -> {
              for (int i = 0; i < 500; i++) use(lock, c, run.log());
            });
  }

  static void use(Lock lock, String c, TraceLog log) {
    if (log.begin("Acquire", c).endIf(lock.acquire(c))) {
      long t = log.begin("Newest").returned(lock.newest());
      log.begin("Release", c, t).endIf(lock.release(c, t));
    }
  }

  @Test
  void proved() {
    LOCK.prove("TypeOK", "Exclusive").assertHolds();
  }

  @Test
  void handsOver() {
    Design.of("Handoff.tla").driver(Handoff::new).internal("Grant").run().assertHolds();
  }
}
