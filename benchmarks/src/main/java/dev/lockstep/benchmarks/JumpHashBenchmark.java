package dev.lockstep.benchmarks;

import com.google.common.hash.Hashing;
import dev.lockstep.parts.JumpHash;
import java.util.Random;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** What it costs to find the bucket of a key, beside Guava, which gives the same buckets. */
@State(Scope.Thread)
public class JumpHashBenchmark extends CallBenchmark {

  /** Whose function it is. */
  @Param({"lockstep", "guava"})
  public String whose = "";

  /** How many buckets there are. */
  @Param({"10", "100", "1000"})
  public int buckets;

  private final long[] hashes = new Random(1).longs(1 << 14).toArray();
  private int next;

  @SuppressWarnings("NullAway.Init")
  private Buckets function;

  private interface Buckets {
    int bucket(long hash, int buckets);
  }

  /** Chooses the function, after a look whether both say the same. */
  @Setup
  public void choose() {
    for (long hash : hashes) {
      if (JumpHash.bucket(hash, buckets) != Hashing.consistentHash(hash, buckets)) {
        throw new IllegalStateException("two buckets for " + hash);
      }
    }
    function =
        switch (whose) {
          case "lockstep" -> JumpHash::bucket;
          case "guava" -> Hashing::consistentHash;
          default -> throw new IllegalArgumentException("there is no function of " + whose);
        };
  }

  /** Finds the bucket of a key. */
  @Benchmark
  public int bucket() {
    return function.bucket(hashes[next++ % hashes.length], buckets);
  }
}
