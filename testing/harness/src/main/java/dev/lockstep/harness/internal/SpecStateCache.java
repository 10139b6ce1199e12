package dev.lockstep.harness.internal;

import dev.lockstep.conformance.World;
import dev.lockstep.tlc.internal.spec.SpecState;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Converts worlds (states of the code) to states of the spec, and caches the results. The cache
 * keeps the last two worlds of each thread. A thread evaluates all properties for one step before
 * it moves to the next step, so each world of a run is converted only once.
 *
 * <p>This class is thread-safe.
 */
final class SpecStateCache<M> {

  /**
   * The number of cache slots, which is more than the usual number of threads. Threads that share a
   * slot are only slower.
   */
  private static final int SLOTS = 32;

  private final WorldEncoder<M> view;
  private final AtomicReferenceArray<@Nullable LastTwo<M>> slots =
      new AtomicReferenceArray<>(SLOTS);

  private record Entry<M>(World<M> world, SpecState state) {

    // an equal world that is another object is converted again
    @SuppressWarnings("ReferenceEquality")
    boolean is(World<M> other) {
      return world == other;
    }
  }

  private record LastTwo<M>(Entry<M> last, Entry<M> earlier) {}

  SpecStateCache(WorldEncoder<M> view) {
    this.view = view;
  }

  SpecState stateOf(World<M> world) {
    int slot = (int) (Thread.currentThread().threadId() % SLOTS);
    LastTwo<M> recent = slots.get(slot);
    if (recent != null && recent.last().is(world)) {
      return recent.last().state();
    }
    Entry<M> seen =
        recent != null && recent.earlier().is(world)
            ? recent.earlier()
            : new Entry<>(world, view.state(world));
    slots.set(slot, new LastTwo<>(seen, recent == null ? seen : recent.last()));
    return seen.state();
  }
}
