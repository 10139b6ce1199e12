package dev.lockstep.tlc.engine.internal.exhaustive;

import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.engine.internal.TlcInternals;
import dev.lockstep.tlc.engine.internal.checking.ActionCoverage;
import dev.lockstep.tlc.engine.internal.exhaustive.CheckpointFolder.UnusableFolderException;
import dev.lockstep.tlc.engine.internal.exhaustive.CheckpointSession.Format;
import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tlc2.TLCGlobals;
import tlc2.tool.ModelChecker;
import tlc2.tool.Worker;
import tlc2.tool.liveness.ILiveCheck;
import tlc2.tool.queue.DiskStateQueue;

/**
 * Writes the checkpoints of a search by TLC, and recovers from a checkpoint. TLC itself writes and
 * reads the queue and the trace. This class also saves the data that TLC's own checkpoint would
 * lose, and keeps the workers suspended until everything is written. Decision 0020 gives the
 * reasons.
 */
final class Checkpointer {

  private static final String GRAPHS_FILE = "lockstep-graphs.chkpt";

  /** The name of the field in which TLC counts the initial states. */
  private static final String INITIAL_COUNT_FIELD = "numberOfInitialStates";

  /**
   * The size of the checkpoint file for a worker with an empty trace. The file holds two positions,
   * both 0: the end of the trace and the start of its last state.
   */
  private static final int EMPTY_TRACE_BYTES = 2 * Long.BYTES;

  /** Work that must succeed before each checkpoint, while the workers are suspended. */
  interface Preparation {
    void run() throws SpecException;
  }

  private record Counts(long initial, long generated, long distinct, int depth, int workers) {}

  private final CheckpointSession session;
  private final Optional<ActionCoverage> coverage;
  private final Optional<Counts> recovered;
  private final int workers;
  private volatile @Nullable CancellableChecker activeChecker;
  private volatile long generatedBefore;
  private volatile long lastCheckpointNanos;
  private volatile boolean requested;
  private volatile boolean writing;
  private Preparation preparation = () -> {};

  Checkpointer(
      LoadedSpec spec, CheckpointSession session, int wanted, Optional<ActionCoverage> coverage)
      throws SpecException {
    this.session = session;
    this.coverage = coverage;
    try {
      this.recovered = session.resumes(Format.TLC) ? Optional.of(restore()) : Optional.empty();
      // Each state refers to the worker whose trace contains it, so the number of workers cannot
      // shrink.
      this.workers = Math.max(wanted, recovered.map(Counts::workers).orElse(0));
      for (int id = recovered.map(Counts::workers).orElse(workers); id < workers; id++) {
        String name = spec.tool().getRootName() + "-" + id + ".chkpt";
        Files.write(directory().resolve(name), new byte[EMPTY_TRACE_BYTES]);
      }
    } catch (IOException e) {
      throw session.refuse(e);
    }
    if (recovered.isPresent()) {
      session.noteResumption(workers);
    }
  }

  private Counts restore() throws IOException {
    if (!session.hasSameStrings()) {
      throw new UnusableFolderException(
          "has a checkpoint in which TLC has numbered the strings in another way: recover with"
              + " the release of Lockstep that made it");
    }
    if (coverage.isPresent()) {
      session.restore(coverage.get());
    }
    return new Counts(
        session.storedNumber("initial"),
        session.storedNumber("generated"),
        session.storedNumber("distinct"),
        (int) session.storedNumber("depth"),
        (int) session.storedNumber("workers"));
  }

  Path directory() {
    return session.directory();
  }

  int workers() {
    return workers;
  }

  void prepareWith(Preparation work) {
    preparation = work;
  }

  boolean isRecovering() {
    return recovered.isPresent();
  }

  /**
   * Returns the number of states, other than initial states, that were generated before the
   * recovery. TLC does not restore this count.
   */
  long generatedBefore() {
    return generatedBefore;
  }

  /**
   * Completes the recovery, if any, and starts the timer for checkpoints. This method is called
   * after TLC has computed its initial states or has recovered, and before its workers start.
   */
  void begin(CancellableChecker checker, List<Worker> threads, ILiveCheck liveness)
      throws IOException {
    if (!(checker.theStateQueue instanceof DiskStateQueue)) {
      throw new IOException("TLC is configured to use a queue other than its default disk queue");
    }
    if (recovered.isPresent()) {
      Counts counts = recovered.get();
      if (checker.theFPSet.size() < counts.distinct()) {
        // TLC stops reading the traces at the first worker that has found no state, so read them
        // all again.
        for (Worker worker : threads) {
          Worker.Enumerator trace = worker.elements();
          while (trace.hasMoreFP()) {
            checker.theFPSet.put(trace.nextFP());
          }
          trace.close();
        }
      }
      if (checker.theFPSet.size() != counts.distinct()) {
        throw new IOException(
            "it has recovered %d of %d states"
                .formatted(checker.theFPSet.size(), counts.distinct()));
      }
      // TLC counts all recovered states as initial states, and a spec can query that count.
      TlcInternals.set(ModelChecker.class, INITIAL_COUNT_FIELD, checker, counts.initial());
      generatedBefore = counts.generated() - counts.initial();
      TlcInternals.call(
          TlcInternals.method(Worker.class, "setLevel", int.class),
          threads.getFirst(),
          counts.depth());
      try (DataInputStream in = session.read(GRAPHS_FILE)) {
        CheckpointGraphs.read(liveness, in);
      }
    }
    lastCheckpointNanos = System.nanoTime();
    activeChecker = checker;
  }

  /** Requests a checkpoint if one is due. The monitoring thread calls this method periodically. */
  void requestIfDue() {
    CancellableChecker checker = activeChecker;
    if (checker != null
        && System.nanoTime() - lastCheckpointNanos >= session.interval().toNanos()) {
      request(checker);
    }
  }

  /**
   * Requests a checkpoint and waits until it is written. Gives up if TLC is not exploring states,
   * or if a worker does not finish its current state in time.
   */
  void checkpointNow() throws InterruptedException {
    CancellableChecker checker = activeChecker;
    long before = lastCheckpointNanos;
    long start = System.nanoTime();
    while (checker != null
        && activeChecker != null
        && lastCheckpointNanos == before
        && checker.isExploring()) {
      if (!writing
          && lastCheckpointNanos == before
          && System.nanoTime() - start > CheckpointSession.PAUSE_TIMEOUT.toNanos()) {
        session.noteSlowState();
        return;
      }
      request(checker);
      Thread.sleep(5);
    }
  }

  private void request(CancellableChecker checker) {
    if (!requested) {
      requested = true;
      TLCGlobals.forceChkpt();
    }
    checker.wake();
  }

  /**
   * Writes a checkpoint. TLC's main loop calls this method while all workers are suspended. A
   * failure does not end the check.
   */
  void save(CancellableChecker checker, ILiveCheck liveness) {
    writing = true;
    try {
      preparation.run();
      write(checker, liveness);
    } catch (IOException | SpecException | RuntimeException e) {
      // TLC throws an unchecked exception for a state whose level does not fit into a short.
      session.abandon(e, List.of(GRAPHS_FILE));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      lastCheckpointNanos = System.nanoTime();
      requested = false;
      writing = false;
    }
  }

  private void write(CancellableChecker checker, ILiveCheck liveness)
      throws IOException, InterruptedException {
    // TLC does not wait for the part of the queue that is still being written to disk.
    checker.queueWriter().awaitWritten();
    checker.theStateQueue.beginChkpt();
    checker.trace.beginChkpt();
    liveness.beginChkpt();
    checker.theStateQueue.commitChkpt();
    checker.trace.commitChkpt();
    liveness.commitChkpt();
    try (DataOutputStream out = session.replace(GRAPHS_FILE)) {
      CheckpointGraphs.write(liveness, out);
    }
    session.commit(
        Format.TLC,
        Map.of(
            "initial", TlcInternals.get(ModelChecker.class, INITIAL_COUNT_FIELD, checker),
            "generated", checker.getStatesGenerated(),
            "depth", checker.getProgress(),
            "workers", workers),
        session.passed(),
        Map.of(),
        coverage.map(ActionCoverage::toBytes).orElse(null),
        checker.getDistinctStatesGenerated(),
        checker.getStateQueueSize());
  }

  /** Notes that the search has ended. */
  void end() {
    activeChecker = null;
  }
}
