package dev.lockstep.tlc.engine.internal.exhaustive;

import dev.lockstep.tlc.Search.Checkpoints;
import dev.lockstep.tlc.SearchResult.Kept;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.engine.internal.TlcInternals;
import dev.lockstep.tlc.engine.internal.checking.ActionCoverage;
import dev.lockstep.tlc.engine.internal.checking.ModelDigests;
import dev.lockstep.tlc.engine.internal.checking.StringTable;
import dev.lockstep.tlc.engine.internal.exhaustive.CheckpointFolder.UnusableFolderException;
import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import dev.lockstep.tlc.engine.internal.interpreted.SideEffects;
import dev.lockstep.tlc.engine.internal.loading.ConfigTokens;
import dev.lockstep.tlc.internal.BackgroundWork;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import tlc2.TLCGlobals;
import tlc2.tool.ModelChecker;
import tlc2.tool.Worker;
import tlc2.tool.liveness.ILiveCheck;
import tlc2.tool.queue.DiskStateQueue;
import tlc2.util.StatePoolWriter;

/**
 * Writes the checkpoints of a check, and recovers from a checkpoint. TLC itself writes and reads
 * the queue and the trace. This class also saves the data that TLC's own checkpoint would lose, and
 * keeps the workers suspended until everything is written. Decision 0020 gives the reasons.
 */
final class Checkpointer {

  private static final String FORMAT = "2";
  private static final String PART_KEY_PREFIX = "part ";
  private static final String STRINGS_FILE = "lockstep-strings.chkpt";
  private static final String GRAPHS_FILE = "lockstep-graphs.chkpt";
  private static final String COVERAGE_FILE = "lockstep-coverage.chkpt";

  /** The name of the field in which TLC counts the initial states. */
  private static final String INITIAL_COUNT_FIELD = "numberOfInitialStates";

  /**
   * The size of the checkpoint file for a worker with an empty trace. The file holds two positions,
   * both 0: the end of the trace and the start of its last state.
   */
  private static final int EMPTY_TRACE_BYTES = 2 * Long.BYTES;

  /**
   * How long a check that is being stopped waits for its workers to pause for a final checkpoint.
   */
  private static final int PAUSE_TIMEOUT_SECONDS = 30;

  private record Counts(long initial, long generated, long distinct, int depth, int workers) {}

  private final Checkpoints plan;
  private final CheckpointFolder folder;
  private final SortedMap<String, String> digests;
  private final Optional<ActionCoverage> coverage;
  private final Optional<Counts> recovered;
  private final int workers;
  private volatile @Nullable CancellableChecker activeChecker;
  private volatile OptionalLong saved = OptionalLong.empty();
  private volatile long generatedBefore;
  private volatile long lastCheckpointNanos;
  private volatile boolean requested;
  private volatile boolean writing;

  private Checkpointer(
      LoadedSpec spec,
      SpecSource source,
      Checkpoints plan,
      CheckpointFolder folder,
      int wanted,
      Optional<ActionCoverage> coverage)
      throws IOException {
    this.plan = plan;
    this.folder = folder;
    this.coverage = coverage;
    this.digests = ModelDigests.forCheckpoint(spec, source);
    this.recovered = plan.recover() ? Optional.of(restore(spec, source)) : Optional.empty();
    // Each state refers to the worker whose trace contains it, so the number of workers cannot
    // shrink.
    this.workers = Math.max(wanted, recovered.map(Counts::workers).orElse(0));
    for (int id = recovered.map(Counts::workers).orElse(workers); id < workers; id++) {
      String name = spec.tool().getRootName() + "-" + id + ".chkpt";
      Files.write(folder.workingDirectory().resolve(name), new byte[EMPTY_TRACE_BYTES]);
    }
    recovered.ifPresent(
        counts -> {
          saved = OptionalLong.of(counts.distinct());
          note(
              "recovering %,d distinct states, with %d worker%s",
              counts.distinct(), workers, workers == 1 ? "" : "s");
        });
  }

  /**
   * Interns the strings of the checkpoint, so that they get their previous numbers. This method
   * must be called before the spec is loaded.
   */
  static void prepare(Checkpoints plan) {
    if (plan.recover()) {
      try (DataInputStream in = read(CheckpointFolder.latestFile(plan.directory(), STRINGS_FILE))) {
        StringTable.internInOrder(StringTable.readAll(in));
      } catch (IOException e) {
        // The problem with the checkpoint is detected and reported when the checkpoint is opened.
      }
    }
  }

  /**
   * Locks the checkpoint directory until {@link #close} is called. This method must be called
   * before TLC evaluates anything.
   */
  static Checkpointer open(
      LoadedSpec spec,
      SpecSource source,
      Checkpoints plan,
      int workers,
      Optional<ActionCoverage> coverage)
      throws SpecException {
    if (!new ConfigTokens(source.config()).possible().isEmpty()) {
      throw new SpecException(
          source.configName(),
          0,
          0,
          "the results of _POSSIBLE cannot be saved in a checkpoint: check without _POSSIBLE or"
              + " without checkpoints",
          null);
    }
    SideEffects uses = new SideEffects(spec);
    uses.rejectIfPresent(
        uses.writes(),
        "whose registers cannot be saved in a checkpoint: check without checkpoints");
    // The check must not be abandoned: it has to release the directory, and each recovered run has
    // to get further than the previous one.
    BackgroundWork.preventAbandoning();
    try {
      CheckpointFolder folder = CheckpointFolder.open(plan.directory(), plan.recover());
      try {
        return new Checkpointer(spec, source, plan, folder, workers, coverage);
      } catch (IOException e) {
        folder.close();
        throw e;
      }
    } catch (IOException e) {
      String reason =
          e instanceof UnusableFolderException
              ? e.getMessage()
              : "cannot be used for checkpoints: " + e;
      throw new SpecException(plan.directory().toString(), 0, 0, "this path " + reason, e);
    }
  }

  private Counts restore(LoadedSpec spec, SpecSource source) throws IOException {
    Map<String, String> metadata = folder.metadata();
    if (!FORMAT.equals(metadata.get("format"))) {
      throw new UnusableFolderException(
          "has a checkpoint of another release of Lockstep: recover with that one");
    }
    Map<String, String> savedDigests = new TreeMap<>();
    metadata.forEach(
        (key, value) -> {
          if (key.startsWith(PART_KEY_PREFIX)) {
            savedDigests.put(key.substring(PART_KEY_PREFIX.length()), value);
          }
        });
    List<String> differences = ModelDigests.differencesFromCheckpoint(spec, source, savedDigests);
    if (!differences.isEmpty()) {
      throw new UnusableFolderException(
          "has a checkpoint of another model; what differs: %s. Recover with the original model, or begin anew"
              .formatted(String.join(", ", differences)));
    }
    folder.restore();
    try (DataInputStream in = read(STRINGS_FILE)) {
      if (!StringTable.internInOrder(StringTable.readAll(in))) {
        throw new UnusableFolderException(
            "has a checkpoint in which TLC has numbered the strings in another way: recover with"
                + " the release of Lockstep that made it");
      }
    }
    if (coverage.isPresent()) {
      if (!Files.exists(folder.workingDirectory().resolve(COVERAGE_FILE))) {
        throw new UnusableFolderException(
            "has a checkpoint without coverage: recover without it, too");
      }
      try (DataInputStream in = read(COVERAGE_FILE)) {
        coverage.get().read(in);
      }
    }
    return new Counts(
        number(metadata, "initial"),
        number(metadata, "generated"),
        number(metadata, "distinct"),
        (int) number(metadata, "depth"),
        (int) number(metadata, "workers"));
  }

  private static long number(Map<String, String> metadata, String name) {
    return Long.parseLong(Objects.requireNonNull(metadata.get(name)));
  }

  Path directory() {
    return folder.workingDirectory();
  }

  int workers() {
    return workers;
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
      try (DataInputStream in = read(GRAPHS_FILE)) {
        CheckpointGraphs.read(liveness, in);
      }
    }
    lastCheckpointNanos = System.nanoTime();
    activeChecker = checker;
  }

  /** Requests a checkpoint if one is due. The monitoring thread calls this method periodically. */
  void requestIfDue() {
    CancellableChecker checker = activeChecker;
    if (checker != null && System.nanoTime() - lastCheckpointNanos >= plan.every().toNanos()) {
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
          && System.nanoTime() - start > TimeUnit.SECONDS.toNanos(PAUSE_TIMEOUT_SECONDS)) {
        note(
            "no new checkpoint could be written: the steps from one state take more than %d s",
            PAUSE_TIMEOUT_SECONDS);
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
      write(checker, liveness);
      saved = OptionalLong.of(checker.getDistinctStatesGenerated());
      note(
          "checkpoint of %,d distinct states, %,d queued",
          checker.getDistinctStatesGenerated(), checker.getStateQueueSize());
    } catch (IOException e) {
      note("no new checkpoint could be written: %s", e);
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
    ((StatePoolWriter) TlcInternals.get(DiskStateQueue.class, "writer", checker.theStateQueue))
        .ensureWritten();
    checker.theStateQueue.beginChkpt();
    checker.trace.beginChkpt();
    liveness.beginChkpt();
    checker.theStateQueue.commitChkpt();
    checker.trace.commitChkpt();
    liveness.commitChkpt();
    try (DataOutputStream out = replace(STRINGS_FILE)) {
      StringTable.write(StringTable.all(), out);
    }
    try (DataOutputStream out = replace(GRAPHS_FILE)) {
      CheckpointGraphs.write(liveness, out);
    }
    // If this run collects no coverage, the counts of an earlier run must not survive, because they
    // would be too low.
    Files.deleteIfExists(folder.workingDirectory().resolve(COVERAGE_FILE));
    if (coverage.isPresent()) {
      try (DataOutputStream out = replace(COVERAGE_FILE)) {
        coverage.get().write(out);
      }
    }
    Map<String, String> metadata = new TreeMap<>();
    digests.forEach((part, digest) -> metadata.put(PART_KEY_PREFIX + part, digest));
    metadata.put("format", FORMAT);
    metadata.put(
        "initial",
        String.valueOf(TlcInternals.get(ModelChecker.class, INITIAL_COUNT_FIELD, checker)));
    metadata.put("generated", String.valueOf(checker.getStatesGenerated()));
    metadata.put("distinct", String.valueOf(checker.getDistinctStatesGenerated()));
    metadata.put("depth", String.valueOf(checker.getProgress()));
    metadata.put("workers", String.valueOf(workers));
    folder.commit(metadata);
  }

  /**
   * Releases the checkpoint directory.
   *
   * @param decided whether the check has a verdict, in which case its checkpoint is deleted
   */
  void close(boolean decided) {
    activeChecker = null;
    try (folder) {
      if (decided) {
        saved = OptionalLong.empty();
        folder.deleteCheckpoints();
      }
    } catch (IOException e) {
      note("not all files could be deleted: %s", e);
    }
  }

  Kept statistics() {
    OptionalLong from = recovered.stream().mapToLong(Counts::distinct).findAny();
    return new Kept(plan.directory(), from, saved);
  }

  private DataInputStream read(String name) throws IOException {
    return read(folder.workingDirectory().resolve(name));
  }

  private static DataInputStream read(Path file) throws IOException {
    return new DataInputStream(new BufferedInputStream(Files.newInputStream(file)));
  }

  /**
   * Opens a new file instead of overwriting the existing one, which is hard-linked into the latest
   * checkpoint.
   */
  private DataOutputStream replace(String name) throws IOException {
    Path file = folder.workingDirectory().resolve(name);
    Files.deleteIfExists(file);
    return new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file)));
  }

  @SuppressWarnings("AnnotateFormatMethod") // This module does not depend on the annotation.
  private void note(String format, Object... arguments) {
    plan.notes().accept(plan.directory() + ": " + String.format(Locale.ROOT, format, arguments));
  }
}
