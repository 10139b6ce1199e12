package dev.lockstep.benchmarks.raft;

import java.io.Closeable;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/** A client of three servers that replicate a map. */
public interface Service extends Closeable {

  /** Starts the servers, and returns when they have a leader. */
  interface Starter {
    /** Adds the processes to these. */
    Service start(Servers servers) throws IOException, InterruptedException;
  }

  /**
   * Writes a key of eight bytes and the value after it. Completes when a majority has synced it.
   */
  CompletableFuture<?> write(byte[] keyAndValue);
}
