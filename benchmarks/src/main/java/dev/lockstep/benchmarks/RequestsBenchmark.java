package dev.lockstep.benchmarks;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.lockstep.parts.DeduplicationWindow;
import dev.lockstep.parts.IdempotentHandler;
import dev.lockstep.parts.IdempotentHandler.Outcome.Answered;
import dev.lockstep.parts.RecentRequests;
import java.time.Duration;
import java.util.UUID;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * What it costs to have a request take effect once, beside a cache of those that were seen, made
 * with Caffeine. Both remember the same number of latest requests.
 */
@State(Scope.Thread)
public class RequestsBenchmark extends CallBenchmark {

  /** Which class is measured, or what stands in its place. */
  @Param({"IdempotentHandler", "DeduplicationWindow"})
  public String part = "";

  /** Whose class remembers the requests. */
  @Param({"lockstep", "caffeine"})
  public String whose = "";

  /** How many requests are remembered. */
  @Param({"1000", "100000"})
  public int remembered;

  private long last;
  private int random;
  private long effects;

  @SuppressWarnings("NullAway.Init")
  private Requests requests;

  private record Payment(long cents) {}

  private record Receipt(long cents) {}

  private interface Requests {
    /** Has a request take effect, unless it had, and returns what its client is told. */
    Object handle(long number);
  }

  /** Creates what handles requests, after a look whether each has its effect once. */
  @Setup
  public void start() {
    requests = requests();
    while (last < 3L * remembered) {
      fresh();
      if (last > remembered) {
        repeated();
      }
    }
    if (effects != last) {
      throw new IllegalStateException(effects + " effects of " + last + " requests");
    }
  }

  private Requests requests() {
    return switch (part + " of " + whose) {
      case "IdempotentHandler of lockstep" -> {
        IdempotentHandler<UUID, Payment, Receipt> handler =
            new IdempotentHandler<>(
                new RecentRequests<>(remembered, key -> key.getMostSignificantBits() >>> 16),
                this::pay);
        yield number ->
            ((Answered<Receipt>) handler.handle(key(number), new Payment(number))).response();
      }
      case "IdempotentHandler of caffeine" -> {
        Cache<UUID, Receipt> seen = cache();
        yield number -> seen.get(key(number), key -> pay(new Payment(number)));
      }
      case "DeduplicationWindow of lockstep" -> {
        DeduplicationWindow window = new DeduplicationWindow(remembered);
        yield number -> {
          boolean isNew = window.register(number) == DeduplicationWindow.Verdict.NEW;
          return isNew ? pay(new Payment(number)) : "repeated";
        };
      }
      case "DeduplicationWindow of caffeine" -> {
        Cache<Long, Boolean> seen = cache();
        yield number -> {
          boolean isNew = seen.asMap().putIfAbsent(number, true) == null;
          return isNew ? pay(new Payment(number)) : "repeated";
        };
      }
      default -> throw new IllegalArgumentException("there is no " + part + " of " + whose);
    };
  }

  /** Forgets each request when as many others as are to be remembered have come after it. */
  private <K, V> Cache<K, V> cache() {
    return Caffeine.newBuilder()
        .expireAfterWrite(Duration.ofMillis(remembered))
        .ticker(() -> Duration.ofMillis(last).toNanos())
        .executor(Runnable::run)
        .build();
  }

  /** Returns a UUID of version 7, with the number in the place of the time. */
  private static UUID key(long number) {
    return new UUID(
        (number << 16) | 0x7000, ((number * 0x9E3779B97F4A7C15L) >>> 2) | Long.MIN_VALUE);
  }

  private Receipt pay(Payment payment) {
    effects++;
    return new Receipt(payment.cents());
  }

  /** Handles a request that comes for the first time. */
  @Benchmark
  public Object fresh() {
    return requests.handle(++last);
  }

  /** Handles one of the requests that are remembered once more. */
  @Benchmark
  public Object repeated() {
    random = random * 1_664_525 + 1_013_904_223;
    return requests.handle(last - (random >>> 8) % remembered);
  }
}
