package example.barrier;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.api.Design;
import dev.lockstep.api.Drive;
import dev.lockstep.tlc.Verdict;
import java.util.concurrent.CyclicBarrier;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class BarrierTest {
  private static final Design BARRIER = Design.of("Barrier.tla");

  /** No method opens the barrier or turns a party away. Both happen within other calls. */
  private static Drive driver(Supplier<CyclicBarrier> barriers) {
    return BARRIER.driver(() -> new BarrierDriver(barriers.get())).internal("Open", "TurnAway");
  }

  @Test
  void the_barrier_of_the_jdk_follows_the_spec() {
    driver(() -> new CyclicBarrier(3)).run().assertHolds();
  }

  @Test
  void a_barrier_that_opens_for_two_of_three_parties_is_found() {
    driver(() -> new CyclicBarrier(2)).run().assertViolated();
  }

  /** The spec does not say when the barrier must open, so a barrier that waits breaks no rule. */
  @Test
  void a_barrier_that_waits_for_a_fourth_party_does_not_hold() {
    assertEquals(Verdict.INCONCLUSIVE, driver(() -> new CyclicBarrier(4)).run().verdict());
  }

  @Test
  void a_barrier_that_stays_broken_is_found() {
    class NeverReset extends CyclicBarrier {
      NeverReset() {
        super(3);
      }

      @Override
      public void reset() {}
    }
    driver(NeverReset::new).run().assertViolated();
  }
}
