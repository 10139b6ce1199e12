package dev.lockstep.benchmarks;

import dev.lockstep.parts.HybridClock;
import dev.lockstep.parts.HybridStamp;
import java.util.concurrent.atomic.AtomicLong;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/**
 * What a stamp of a hybrid clock costs, beside the least that gives increasing numbers near the
 * time: the system's clock and an {@link AtomicLong}. All threads share one clock.
 */
@State(Scope.Benchmark)
public class HybridClockBenchmark extends CallBenchmark {

  private static final long MAX_OFFSET_MILLIS = 500;

  private final HybridClock clock =
      new HybridClock(
          System::currentTimeMillis, MAX_OFFSET_MILLIS, HybridStamp.EARLIEST, floor -> {});

  private final AtomicLong number = new AtomicLong();

  /** The stamp of an event. */
  @Benchmark
  public HybridStamp now() {
    return clock.now();
  }

  /** The stamp of a receipt. */
  @Benchmark
  public HybridStamp update() {
    return clock.update(HybridStamp.EARLIEST);
  }

  /** The time in milliseconds, with room for a count, or one more than the last number. */
  @Benchmark
  public long timeAndAtomicLong() {
    long time = System.currentTimeMillis() << 16;
    return number.updateAndGet(last -> Math.max(last + 1, time));
  }
}
