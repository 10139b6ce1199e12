package dev.lockstep.tlc.engine.internal.exhaustive;

import dev.lockstep.evaluator.internal.search.SearchCheckpoints;
import dev.lockstep.evaluator.internal.search.SearchModel;
import dev.lockstep.evaluator.internal.search.SearchSnapshot;
import dev.lockstep.evaluator.internal.term.Purity;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.engine.internal.CheckSession;
import dev.lockstep.tlc.engine.internal.checking.ActionCoverage;
import dev.lockstep.tlc.engine.internal.compiler.ValueConverter;
import dev.lockstep.tlc.engine.internal.exhaustive.CheckpointFolder.UnusableFolderException;
import dev.lockstep.tlc.engine.internal.exhaustive.CheckpointSession.Format;
import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import dev.lockstep.tlc.engine.internal.interpreted.SideEffects;
import dev.lockstep.tlc.engine.internal.temporal.TemporalCheck;
import dev.lockstep.tlc.internal.ThreadStacks;
import dev.lockstep.tlc.internal.settings.CheckRequest.Flag;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tlc2.tool.TLCState;
import tlc2.value.impl.ModelValue;

/**
 * Schedules and writes the checkpoints of a search by Lockstep's engine. The workers pause only
 * while a {@link SearchSnapshot} is taken, and another thread writes it. This class is thread-safe.
 */
final class CompiledCheckpointer implements SearchCheckpoints {

  /**
   * The time until the next checkpoint is at least this many times the duration of the last one.
   * Checkpoints therefore take about 3 % of a run at most, whatever interval the user has chosen.
   */
  private static final int MIN_INTERVAL_FACTOR = 30;

  /** The value of {@link #BUILD} if the code of the engine cannot be identified. */
  private static final String UNKNOWN_BUILD = "unknown";

  // The keys of the metadata.
  private static final String BUILD = "build";
  private static final String VARIABLES = "variables";
  private static final String PROPERTIES = "safety properties";
  private static final String SEED = "seed";
  private static final String MILLIS = "milliseconds";
  private static final String NEXT_EARLY_CHECK = "next early check";

  private enum Phase {
    /** A new search has not computed its initial states yet. */
    STARTING,
    RESTORING,
    EXPLORING,
    /** The search has handed over its final snapshot, and waits to be cancelled. */
    HELD,
    ENDED
  }

  private final LoadedSpec spec;
  private final CheckpointSession session;
  private final Optional<ActionCoverage> coverage;
  private final boolean resumes;

  /** The metadata that is the same in all checkpoints of this run. */
  private final Map<String, String> constantFacts = new HashMap<>();

  private @Nullable ValueConverter values;
  private @Nullable TemporalCheck temporal;
  private Phase phase;
  private volatile boolean isDue;
  private boolean isStopping;
  private boolean isWriting;
  private long startNanos;
  private long lastCheckpointNanos;
  private long lastDurationNanos;

  CompiledCheckpointer(
      LoadedSpec spec, CheckpointSession session, Optional<ActionCoverage> coverage) {
    this.spec = spec;
    this.session = session;
    this.coverage = coverage;
    this.resumes = session.resumes(Format.LOCKSTEP);
    this.phase = resumes ? Phase.RESTORING : Phase.STARTING;
  }

  /** Throws an {@link EvaluationException} if the check resumes from a checkpoint of TLC. */
  void requireOwnFormat() {
    if (session.resumes(Format.TLC)) {
      throw EvaluationException.error("the checkpoint was written by TLC");
    }
  }

  /**
   * Prepares the checkpoints of a search, and returns whether it will have any.
   *
   * @throws EvaluationException if only TLC can write checkpoints of this model
   */
  boolean prepare(
      SearchModel model, ValueConverter converter, @Nullable TemporalCheck check, int workers)
      throws SpecException {
    Optional<String> obstacle = obstacle(model, /* isTemporal= */ check != null);
    if (obstacle.isPresent() && session.isOptional()) {
      CheckpointSession.warnOfNoCheckpoints(
          spec, "only LOCKSTEP_ENGINE=tlc supports " + obstacle.get());
      return false;
    } else if (obstacle.isPresent()) {
      throw EvaluationException.unsupported(obstacle.get());
    }
    values = converter;
    temporal = check;
    constantFacts.put(BUILD, build());
    constantFacts.put(VARIABLES, variables());
    constantFacts.put(SEED, String.valueOf(CheckSession.request().seed().orElse(0)));
    constantFacts.put(
        PROPERTIES,
        Stream.of(model.invariants(), model.impliedInits(), model.impliedActions())
            .map(formulas -> String.valueOf(formulas.size()))
            .collect(Collectors.joining(" ")));
    if (resumes) {
      try {
        restore();
      } catch (IOException e) {
        throw session.refuse(e);
      }
      session.noteResumption(workers);
    }
    return true;
  }

  /** Returns the feature of a model whose journal a checkpoint would need, if there is one. */
  private static Optional<String> obstacle(SearchModel model, boolean isTemporal) {
    Purity purity = model.terms().purity();
    if (purity == Purity.READS) {
      return Optional.of("checkpoints of a model that reads statistics, files or random values");
    } else if (model.view() != null && model.view().isImpure()) {
      return Optional.of("checkpoints of a model whose view prints or reads the level");
    } else if (isTemporal && purity != Purity.PURE) {
      return Optional.of(
          "checkpoints of a model with temporal properties that prints or reads the level");
    }
    return Optional.empty();
  }

  /** Returns a text that differs whenever the fingerprints or the labels of steps may differ. */
  private static String build() {
    List<Flag> flags =
        Stream.of(Flag.NESTED_INVARIANTS, Flag.LIVENESS_UP_TO_VIEW)
            .filter(CheckSession.request()::has)
            .toList();
    return EngineDigest.compute().map(digest -> digest + " " + flags).orElse(UNKNOWN_BUILD);
  }

  /** Returns the names of the variables in the order in which a state holds them. */
  private static String variables() {
    return Stream.of(TLCState.Empty.getVars())
        .map(variable -> variable.getName())
        .sorted(Comparator.comparingInt(name -> name.getVarLoc()))
        .map(String::valueOf)
        .collect(Collectors.joining(" "));
  }

  private void restore() throws IOException {
    if (!isUnchanged(PROPERTIES)) {
      throw new UnusableFolderException(
          "has a checkpoint whose states were checked for other properties: recover with the verb"
              + " (check or tlc) and the release that made it");
    }
    if (!isUnchanged(SEED) && new SideEffects(spec).draws().isPresent()) {
      throw new UnusableFolderException(
          "has a checkpoint of a model with random constants: recover with -seed "
              + session.stored(SEED));
    }
    if (coverage.isPresent()) {
      session.restore(coverage.get());
    }
    if (temporal != null) {
      temporal.schedule().resumeAt(session.storedNumber(NEXT_EARLY_CHECK));
    }
  }

  private boolean isUnchanged(String fact) {
    return session.stored(fact).equals(constantFacts.get(fact));
  }

  /** Returns the exception for a checkpoint whose states the model does not lead to. */
  SpecException mismatch() {
    return session.refuse(
        new UnusableFolderException(
            "has a checkpoint whose states this model does not lead to: recover with the release of"
                + " Lockstep, the environment variables and the input files that made it, or begin"
                + " anew"));
  }

  /** Returns the time that the earlier runs have searched. */
  Duration earlierTime() {
    return Duration.ofMillis(resumes ? session.storedNumber(MILLIS) : 0);
  }

  boolean resumes() {
    return resumes;
  }

  synchronized boolean isRestoring() {
    return phase == Phase.RESTORING;
  }

  @Override
  public Path directory() {
    return session.directory();
  }

  @Override
  public Start start() {
    if (!resumes) {
      return Start.NEW;
    }
    boolean isSameBuild = isUnchanged(BUILD) && !session.stored(BUILD).equals(UNKNOWN_BUILD);
    return isSameBuild && isUnchanged(VARIABLES) && session.hasSameStrings()
        ? Start.RESUME
        : Start.MIGRATE;
  }

  @Override
  public Value string(String text) {
    return Objects.requireNonNull(values).string(text);
  }

  @Override
  public Value modelValue(String name) {
    return Objects.requireNonNull(values).fromTlc(ModelValue.make(name));
  }

  @Override
  public int storedIndex(int variable) {
    return List.of(session.stored(VARIABLES).split(" ", -1))
        .indexOf(variables().split(" ", -1)[variable]);
  }

  @Override
  public void discard(List<String> files) throws IOException {
    session.note("another build or verb has written the checkpoint: recomputing its fingerprints");
    session.discard(files);
  }

  @Override
  public synchronized void explorationStarted() {
    phase = Phase.EXPLORING;
    startNanos = System.nanoTime();
    lastCheckpointNanos = startNanos;
    isDue = isStopping;
    notifyAll();
  }

  @Override
  public boolean isDue() {
    return isDue;
  }

  /** Requests a checkpoint if one is due. The monitoring thread calls this method periodically. */
  synchronized void requestIfDue() {
    Duration since = Duration.ofNanos(System.nanoTime() - lastCheckpointNanos);
    if (phase == Phase.EXPLORING
        && !isWriting
        && since.compareTo(session.interval()) >= 0
        && since.toNanos() >= MIN_INTERVAL_FACTOR * lastDurationNanos) {
      isDue = true;
    }
  }

  /**
   * Requests a final checkpoint and waits until it is written. The caller must then cancel the
   * search. Gives up if the search is not exploring states, or if a worker does not finish its
   * current state in time.
   */
  synchronized void checkpointAndHold() throws InterruptedException {
    if (phase == Phase.STARTING) {
      return;
    }
    isStopping = true;
    while (phase == Phase.RESTORING || isWriting) {
      wait();
    }
    isDue = phase == Phase.EXPLORING;
    long deadline = System.nanoTime() + CheckpointSession.PAUSE_TIMEOUT.toNanos();
    while (phase == Phase.EXPLORING && deadline - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
    }
    if (phase == Phase.EXPLORING) {
      session.noteSlowState();
    }
    while (isWriting) {
      wait();
    }
  }

  @Override
  public synchronized void save(SearchSnapshot snapshot) throws InterruptedException {
    long start = System.nanoTime();
    Map<String, Object> facts = new HashMap<>(constantFacts);
    facts.put(MILLIS, earlierTime().plusNanos(start - startNanos).toMillis());
    facts.put(NEXT_EARLY_CHECK, temporal == null ? 0 : temporal.schedule().nextCheck());
    byte[] counts = coverage.map(ActionCoverage::toBytes).orElse(null);
    PassedViolations passed = session.passed();
    Thread.ofPlatform()
        .daemon()
        .stackSize(ThreadStacks.bytes())
        .name("lockstep-checkpoint")
        .start(() -> write(snapshot, facts, passed, counts, start));
    isWriting = true;
    isDue = false;
    if (isStopping) {
      phase = Phase.HELD;
      notifyAll();
      while (phase == Phase.HELD) {
        wait();
      }
    }
  }

  /** Writes a checkpoint. A failure does not end the check. */
  private void write(
      SearchSnapshot snapshot,
      Map<String, Object> facts,
      PassedViolations passed,
      byte @Nullable [] counts,
      long start) {
    try (snapshot) {
      snapshot.write(directory());
      session.commit(
          Format.LOCKSTEP,
          facts,
          passed,
          snapshot.logLengths(),
          counts,
          snapshot.progress().distinct(),
          snapshot.progress().queued());
    } catch (IOException | OutOfMemoryError e) {
      session.abandon(e, SearchSnapshot.FILES);
    } finally {
      synchronized (this) {
        lastCheckpointNanos = System.nanoTime();
        lastDurationNanos = lastCheckpointNanos - start;
        isWriting = false;
        notifyAll();
      }
    }
  }

  @Override
  public synchronized void explorationEnded() {
    phase = Phase.ENDED;
    isDue = false;
    notifyAll();
  }

  /** Ends the checkpoints, and waits until the directory is no longer being written. */
  synchronized void finish() {
    explorationEnded();
    temporal = null;
    boolean wasInterrupted = false;
    while (isWriting) {
      try {
        wait();
      } catch (InterruptedException e) {
        wasInterrupted = true;
      }
    }
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
