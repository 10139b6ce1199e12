package dev.lockstep.evaluator.internal.search;

import dev.lockstep.evaluator.internal.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Records the time that the workers need to expand each of the next few states. This class is
 * thread-safe.
 */
public final class ExpansionTimer {

  /** A state, with the time for generating and checking its successors. */
  @SuppressWarnings("ArrayRecordComponent") // States are arrays throughout; nothing compares these.
  public record Timing(Value[] state, long nanos) {}

  private static final int MIN_STATES = 8;
  private static final int MAX_STATES = 128;

  /** The total time after which {@link #MIN_STATES} are enough. */
  private static final long ENOUGH_NANOS = 100_000_000;

  private final LongSupplier clock;
  private final List<Timing> timings = new ArrayList<>();
  private long totalNanos;
  private volatile boolean isComplete;

  /** Creates a timer whose clock returns nanoseconds. Each thread may have its own time. */
  public ExpansionTimer(LongSupplier clock) {
    this.clock = clock;
  }

  /** Runs the expansion of a state, and records its time. */
  void time(Value[] state, Runnable expansion) {
    long start = clock.getAsLong();
    expansion.run();
    add(new Timing(state, clock.getAsLong() - start));
  }

  private synchronized void add(Timing timing) {
    timings.add(timing);
    totalNanos += timing.nanos();
    isComplete = timings.size() >= (totalNanos >= ENOUGH_NANOS ? MIN_STATES : MAX_STATES);
  }

  /** Returns whether enough states have been timed. */
  public boolean isComplete() {
    return isComplete;
  }

  /** Returns the timings so far. */
  public synchronized List<Timing> timings() {
    return List.copyOf(timings);
  }
}
