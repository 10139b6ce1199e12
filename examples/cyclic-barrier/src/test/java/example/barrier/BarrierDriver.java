package example.barrier;

import dev.lockstep.api.Action;
import dev.lockstep.api.Variable;
import dev.lockstep.junit.Calls;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CyclicBarrier;

/** Takes the steps of Barrier.tla on a real barrier, with one thread for each party. */
class BarrierDriver {
  private final Calls calls = new Calls();
  private final Map<String, Thread> threads = new ConcurrentHashMap<>();
  private final CyclicBarrier barrier;

  BarrierDriver(CyclicBarrier barrier) {
    this.barrier = barrier;
  }

  @Action(onlyIfAllowed = true)
  void await(String party) {
    calls.start(
        party,
        () -> {
          threads.put(party, Thread.currentThread());
          return barrier.await();
        });
  }

  /** The action has no parameter. This one receives the party that it chooses with {@code \E}. */
  @Action(onlyIfAllowed = true)
  void interrupt(String party) {
    Objects.requireNonNull(threads.get(party)).interrupt();
  }

  @Action(onlyIfAllowed = true)
  void leave(String party) {
    calls.forget(party);
  }

  @Action(onlyIfAllowed = true)
  void reset() {
    barrier.reset();
  }

  @Variable
  String call(String party) {
    if (calls.waiting().contains(party)) {
      return "waiting";
    }
    if (calls.failed().contains(party)) {
      return "failed";
    }
    return calls.returned().contains(party) ? "returned" : "none";
  }

  @Variable
  boolean broken() {
    return barrier.isBroken();
  }
}
