package dev.lockstep.benchmarks;

import dev.lockstep.parts.ReplicatedCounter;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.pekko.cluster.ddata.PNCounter;
import org.apache.pekko.cluster.ddata.SelfUniqueAddress;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * What it costs to increment a replicated counter and to merge two, beside the {@code PNCounter} of
 * Apache Pekko.
 */
@State(Scope.Thread)
public class ReplicatedCounterBenchmark extends CallBenchmark {

  /** Above the numbers of which Java or Scala keeps an object. */
  private static final long COUNT = 10_000;

  /** How many replicas have incremented and decremented. */
  @Param({"3", "30"})
  public int replicas;

  /** Whose class it is. */
  @Param({"lockstep", "pekko"})
  public String whose = "";

  @SuppressWarnings("NullAway.Init")
  private Pair<?> pair;

  /** The operations on counters of type {@code C}, for replicas that are given by their numbers. */
  private interface Library<C> {
    C zero(int replica);

    C increment(C counter, int replica, long by);

    C decrement(C counter, int replica, long by);

    C merge(C own, C other);

    /** Returns the counter as it is when it has been sent. */
    C sent(C counter);

    long value(C counter);
  }

  private static final class Lockstep implements Library<ReplicatedCounter> {
    @Override
    public ReplicatedCounter zero(int replica) {
      return ReplicatedCounter.of(ReplicaNames.lockstep(replica));
    }

    @Override
    public ReplicatedCounter increment(ReplicatedCounter counter, int replica, long by) {
      return counter.increment(by);
    }

    @Override
    public ReplicatedCounter decrement(ReplicatedCounter counter, int replica, long by) {
      return counter.decrement(by);
    }

    @Override
    public ReplicatedCounter merge(ReplicatedCounter own, ReplicatedCounter other) {
      return own.merge(other.state());
    }

    @Override
    public ReplicatedCounter sent(ReplicatedCounter counter) {
      return counter;
    }

    @Override
    public long value(ReplicatedCounter counter) {
      return counter.value();
    }
  }

  private record Pekko(List<SelfUniqueAddress> names) implements Library<PNCounter> {
    @Override
    public PNCounter zero(int replica) {
      return PNCounter.create();
    }

    @Override
    public PNCounter increment(PNCounter counter, int replica, long by) {
      return counter.increment(names.get(replica), by);
    }

    @Override
    public PNCounter decrement(PNCounter counter, int replica, long by) {
      return counter.decrement(names.get(replica), by);
    }

    @Override
    public PNCounter merge(PNCounter own, PNCounter other) {
      return own.merge(other);
    }

    @Override
    public PNCounter sent(PNCounter counter) {
      return counter.resetDelta();
    }

    @Override
    public long value(PNCounter counter) {
      return counter.getValue().longValueExact();
    }
  }

  /** The counters of two replicas, each of which has incremented and decremented on its own. */
  private static final class Pair<C> {
    private final Library<C> library;
    private final C one;
    private final C other;

    Pair(Library<C> library, int replicas) {
      this.library = library;
      this.one = changedBy(0, replicas);
      this.other = changedBy(1, replicas);
    }

    /**
     * Makes each counter anew, so that the two share nothing, as when one has come in a message.
     */
    private C changedBy(int replica, int replicas) {
      C counter = library.zero(replica);
      for (int writer = 0; writer < replicas; writer++) {
        counter = library.merge(counter, changed(library.zero(writer), writer));
      }
      return changed(counter, replica);
    }

    private C changed(C counter, int replica) {
      C more = library.increment(counter, replica, 2 * COUNT + replica);
      return library.sent(library.decrement(more, replica, COUNT));
    }

    C increment() {
      return library.increment(one, 0, 1);
    }

    C merge() {
      return library.merge(one, other);
    }

    List<Long> results() {
      return List.of(library.value(increment()), library.value(merge()));
    }
  }

  /** Creates the counters, after a look whether both libraries have the same results with them. */
  @Setup
  public void create() {
    Pair<?> ours = new Pair<>(new Lockstep(), replicas);
    Pair<?> theirs =
        new Pair<>(
            new Pekko(IntStream.range(0, replicas).mapToObj(ReplicaNames::pekko).toList()),
            replicas);
    if (!ours.results().equals(theirs.results())) {
      throw new IllegalStateException(
          "one has %s, the other %s".formatted(ours.results(), theirs.results()));
    }
    pair =
        switch (whose) {
          case "lockstep" -> ours;
          case "pekko" -> theirs;
          default -> throw new IllegalArgumentException("there is no counter of " + whose);
        };
  }

  /** Adds 1. */
  @Benchmark
  public Object increment() {
    return pair.increment();
  }

  /** Merges two counters that differ in the counts of two replicas. */
  @Benchmark
  public Object merge() {
    return pair.merge();
  }
}
