package dev.lockstep.evaluator.internal.search;

import dev.lockstep.evaluator.internal.store.FingerprintSet;
import dev.lockstep.evaluator.internal.store.PredecessorLog;
import dev.lockstep.evaluator.internal.store.StateQueue;
import org.jspecify.annotations.Nullable;

/** The data structures that all workers of a search share. */
record SearchStores(
    FingerprintSet seen,
    StateQueue queue,
    PredecessorLog log,
    WorkerCounters counts,
    StateSample sample)
    implements AutoCloseable {

  static SearchStores of(int variables, SearchOptions options, @Nullable SearchLogs logs) {
    PredecessorLog log =
        logs == null
            ? new PredecessorLog(options.logBytes(), options.folder())
            : new PredecessorLog(logs.origins(), logs.fingerprints());
    return new SearchStores(
        new FingerprintSet(options.workers(), options.fingerprintBytes(), options.folder()),
        new StateQueue(variables, options.workers(), options.queueBytes(), options.folder(), log),
        log,
        new WorkerCounters(options.workers()),
        new StateSample(variables, options.sampleBytes()));
  }

  /** Frees the fingerprint set and the queue, which are not needed to build a counterexample. */
  void dropStates() {
    seen.close();
    queue.close();
  }

  @Override
  public void close() {
    dropStates();
    log.close();
  }
}
