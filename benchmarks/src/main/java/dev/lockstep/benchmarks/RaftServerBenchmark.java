package dev.lockstep.benchmarks;

import java.time.Duration;
import java.util.List;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * How long three servers in one process take for a request, from the leader that is asked to the
 * state machine that applied it, beside MicroRaft. All run in one thread and in virtual time, send
 * each other objects, and save nothing.
 */
@State(Scope.Thread)
@Warmup(iterations = 6, time = 1)
public class RaftServerBenchmark extends CallBenchmark {

  private static final int REQUESTS = 1_000;

  /** Whose servers they are. */
  @Param({"lockstep", "microraft"})
  public String whose = "";

  /** How many requests are open at a time. */
  @Param({"1", "100"})
  public int open;

  private long last;
  private long sum;

  @SuppressWarnings("NullAway.Init")
  private AddingCluster cluster;

  /** Starts the servers, and looks whether all of them apply what the leader is asked for. */
  @Setup
  public void start() {
    cluster =
        switch (whose) {
          case "lockstep" -> new LockstepCluster();
          case "microraft" -> new MicroRaftCluster();
          default -> throw new IllegalArgumentException("there are no servers of " + whose);
        };
    request();
    cluster.pass(Duration.ofSeconds(10));
    if (!cluster.sums().equals(List.of(sum, sum, sum))) {
      throw new IllegalStateException("sums of " + cluster.sums() + " in the place of " + sum);
    }
  }

  /** Has numbers added, and waits for each group of them until the leader has applied it. */
  @Benchmark
  @OperationsPerInvocation(REQUESTS)
  public long request() {
    for (int asked = 0; asked < REQUESTS; asked += open) {
      for (int n = 0; n < open; n++) {
        sum += ++last;
        cluster.add(last);
      }
      cluster.workOff();
      if (cluster.sum() != sum) {
        throw new IllegalStateException("a sum of " + cluster.sum() + " in the place of " + sum);
      }
    }
    cluster.pass(Duration.ofMillis(1));
    return sum;
  }
}
