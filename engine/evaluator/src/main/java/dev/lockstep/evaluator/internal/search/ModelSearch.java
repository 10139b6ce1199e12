package dev.lockstep.evaluator.internal.search;

import dev.lockstep.evaluator.internal.code.Evaluator;
import dev.lockstep.evaluator.internal.store.SerialProfile;
import dev.lockstep.evaluator.internal.store.SerialProfile.Part;
import dev.lockstep.evaluator.internal.store.StateBlock;
import dev.lockstep.evaluator.internal.store.StateStack;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Value;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * A single search of a model. It is breadth first unless its {@link SearchControl} says otherwise.
 *
 * <p>With one worker, the search visits states in TLC's order, and produces the same counterexample
 * and counts as TLC. With several workers, each level is finished before the next begins, so
 * counterexamples are still as short as possible.
 *
 * <p>Any thread may call {@link #progress} and {@link #cancel}. The constructors create terms, and
 * terms may be created by only one thread at a time.
 */
public final class ModelSearch {

  /** The number of states that a depth-first search expands between two calls of the observers. */
  private static final int DEPTH_FIRST_ROUND = 1024;

  private final SearchModel model;
  private final SplitModel split;
  private final SearchOptions options;
  private final SearchObserver.@Nullable Factory observers;
  private final LevelScheduler scheduler;
  private final SearchStores stores;
  private final @Nullable SearchCheckpoints checkpoints;
  private final @Nullable SearchLogs logs;
  private final Job job = new Job();
  private final WorkerPool pool = new WorkerPool(job);
  private final List<SearchWorker> workers = new CopyOnWriteArrayList<>();
  private SearchControl control = SearchControl.DEFAULT;
  private List<SearchProbe> probes = List.of();

  /** The violations that the search has passed, and has not reported to its control yet. */
  private final Queue<SearchFinding> passed = new ConcurrentLinkedQueue<>();

  private volatile @Nullable ExpansionTimer timer;
  private @Nullable RunRebuilder runs;
  private boolean hasRun;
  private boolean hasInitialWarning;

  /** The counts after all initial states were generated, or null until then. */
  private @Nullable SearchProgress initial;

  /** The depth of the states that are being expanded. */
  private int level;

  /** The greatest level of the states that were known when the current level began. */
  private int depth = 1;

  /** The number of distinct states that were known when the current level began. */
  private long statesUpToLevel;

  /** Creates a search that has checkpoints, unless they are null. It must be breadth first. */
  public ModelSearch(
      SearchModel model,
      SearchOptions options,
      SearchObserver.@Nullable Factory observers,
      @Nullable SearchCheckpoints checkpoints) {
    this(
        model,
        options.fitToMemory(),
        observers,
        checkpoints,
        new LevelScheduler(options.fitToMemory().workers()));
  }

  ModelSearch(
      SearchModel model,
      SearchOptions options,
      SearchObserver.@Nullable Factory observers,
      @Nullable SearchCheckpoints checkpoints,
      LevelScheduler scheduler) {
    this.model = model;
    this.split = SplitModel.of(model);
    this.options = options;
    this.observers = observers;
    this.scheduler = scheduler;
    this.checkpoints = checkpoints;
    this.logs = checkpoints == null ? null : SearchLogs.in(checkpoints.directory());
    this.stores = SearchStores.of(model.variables(), options, logs);
  }

  /**
   * Runs the search, with the calling thread as the first worker. All other threads have ended and
   * all temporary files are deleted when this method returns.
   *
   * @throws IllegalStateException if this search has already run, or if a worker died of an
   *     unexpected exception
   * @throws SearchCheckpoints.MismatchException if the checkpoint does not fit the model
   */
  public SearchOutcome run(SearchControl control) {
    if (hasRun) {
      throw new IllegalStateException("this search has run before");
    }
    hasRun = true;
    model.terms().journal().clear();
    this.control = control;
    pool.enter();
    long start = SerialProfile.now();
    try (stores;
        logs) {
      boolean isComplete = exploreAndJoin();
      Throwable failure = pool.failure();
      if (isCancelled()) {
        return new SearchOutcome.Cancelled();
      }
      reportPassed();
      if (failure != null) {
        return failure instanceof SearchFinding finding ? explain(finding) : outcomeOf(failure);
      }
      if (control.hasExited() && progress().queued() > 0) {
        return new SearchOutcome.Exited();
      }
      return isComplete ? new SearchOutcome.Complete() : new SearchOutcome.Stopped();
    } finally {
      pool.leave();
      SerialProfile.add(Part.SEARCH, start);
    }
  }

  /**
   * Requests that the search stop soon, even in the middle of an evaluation. This method may be
   * called before the search has started.
   */
  public void cancel() {
    pool.cancel();
  }

  /**
   * Ends the search with an outcome that was found in another way, unless it has one already. Any
   * thread may call this method.
   */
  public void endWith(SearchOutcome outcome) {
    pool.fail(new OutsideFinding(outcome));
  }

  /** Makes the workers evaluate probes. The search must not have started. */
  public void probeWith(List<SearchProbe> formulas) {
    probes = List.copyOf(formulas);
  }

  /** Makes the workers time their next expansions. Any thread may call this method. */
  public void timeWith(ExpansionTimer timer) {
    this.timer = timer;
  }

  /** Returns the current counts. They are exact once {@link #run} has returned. */
  public synchronized SearchProgress progress() {
    long expanded = stores.counts().sum(WorkerCounters.EXPANDED);
    long distinct = stores.counts().sum(WorkerCounters.DISTINCT);
    long generated = stores.counts().sum(WorkerCounters.GENERATED);
    return new SearchProgress(
        generated,
        distinct,
        // TLC enqueues an initial state before it checks the state, and a successor afterwards.
        initial == null ? distinct : Math.max(0, stores.queue().added() - expanded),
        depth(distinct),
        initial == null ? generated : initial.generated(),
        initial == null ? distinct : initial.distinct());
  }

  private int depth(long distinct) {
    return distinct > statesUpToLevel ? Math.max(depth, level + 1) : depth;
  }

  /**
   * Returns a sample of the expanded states. Every prefix of the list is spread evenly over the
   * search.
   */
  public List<SampledState> sample() {
    return stores.sample().smallest();
  }

  /**
   * Returns the first few states that raised a warning while their successors were computed or
   * checked.
   */
  public List<Value[]> warnedStates() {
    return stores.sample().warnedStates();
  }

  /** Returns whether a warning was raised while the initial states were computed or checked. */
  public boolean hasInitialWarning() {
    return hasInitialWarning;
  }

  /**
   * Returns the states whose successors are currently being generated, and so have not been checked
   * yet. Any thread may call this method, but the result is reliable only while the search makes no
   * progress.
   */
  public List<Value[]> unfinishedStates() {
    List<Value[]> states = new ArrayList<>();
    for (SearchWorker worker : workers) {
      Value[] state = worker.unfinishedState();
      if (state != null) {
        states.add(state);
      }
    }
    return states;
  }

  private boolean isCancelled() {
    return pool.isCancelled() || Thread.currentThread().isInterrupted();
  }

  private boolean exploreAndJoin() {
    try {
      return !pool.isStopped() && explore();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } catch (RuntimeException | Error e) {
      pool.fail(e);
      return false;
    } finally {
      endCheckpoints();
      SearchPosition.setCurrent(null);
      pool.join();
      workers.clear();
      stores.dropStates();
    }
  }

  /** Explores the model, and returns whether all states were explored. */
  private boolean explore() throws InterruptedException {
    SearchWorker worker;
    if (checkpoints == null || checkpoints.start() == SearchCheckpoints.Start.NEW) {
      if (logs != null && observers != null) {
        observers.recordIn(logs.graph());
      }
      worker = job.newWorker(0);
      addInitialStates(worker);
      reportPassed();
      control.initialStatesComputed();
      startCheckpoints();
    } else {
      boolean isMigrated = resume(checkpoints);
      worker = job.newWorker(0);
      startCheckpoints();
      if (isMigrated) {
        saveCheckpoint();
      }
      if (stores.queue().remaining() > 0 && !expandLevel(worker)) {
        return false;
      }
    }
    if (!(control.isDepthFirst() ? exploreDepthFirst(worker) : exploreByLevels(worker))) {
      return false;
    }
    if (stores.counts().sum(WorkerCounters.EXPANDED)
        != stores.counts().sum(WorkerCounters.DISTINCT)) {
      throw new IllegalStateException("not every state was expanded exactly once: " + progress());
    }
    return true;
  }

  private boolean exploreDepthFirst(SearchWorker worker) {
    StateStack stack = new StateStack(stores.queue(), worker.queue());
    stack.pushQueued(1);
    for (long expanded = 0; !stack.isEmpty(); expanded++) {
      EvaluationException.throwIfInterrupted();
      boolean endsRound = expanded > 0 && expanded % DEPTH_FIRST_ROUND == 0;
      if (isEnding()
          || (observers != null && endsRound && !observers.continuesAfterLevel(expanded))) {
        return false;
      }
      StateStack.Entry top = stack.pop();
      beginLevel(top.level());
      expand(worker, top.block());
      reportPassed();
      stack.pushQueued(top.level() + 1);
    }
    return !pool.isStopped();
  }

  private boolean exploreByLevels(SearchWorker worker) throws InterruptedException {
    while (stores.queue().advance()) {
      if (observers != null && level > 0 && !observers.continuesAfterLevel(statesUpToLevel)) {
        return false;
      }
      beginLevel(level + 1);
      if (!expandLevel(worker)) {
        return false;
      }
    }
    return true;
  }

  /** Expands the rest of the current level, and returns whether the search goes on. */
  private boolean expandLevel(SearchWorker worker) throws InterruptedException {
    do {
      long size = stores.queue().remaining();
      long start = SerialProfile.now();
      if (options.workers() == 1 || size == 1) {
        expandAlone(worker);
      } else {
        expandWithHelpers(worker);
        reportPassed();
      }
      long nanos = SerialProfile.now() - start;
      SerialProfile.addNanos(Part.LEVELS, nanos);
      SerialProfile.addNanos(Part.NARROW_LEVELS, LevelScheduler.serialNanos(size, nanos));
      if (pool.isStopped() || (control.hasExited() && progress().queued() > 0)) {
        return false;
      }
      worker.queue().flush();
      if (isCheckpointDue()) {
        saveCheckpoint();
      }
    } while (stores.queue().remaining() > 0);
    return true;
  }

  /** Restores a checkpoint, and returns whether its fingerprints had to be recomputed. */
  private boolean resume(SearchCheckpoints from) {
    try {
      SearchCursor cursor = SearchResumption.readCursor(from);
      SearchProgress saved = cursor.progress();
      WorkerCounters counts = stores.counts();
      counts.add(WorkerCounters.GENERATED, saved.initialGenerated());
      counts.add(WorkerCounters.DISTINCT, saved.initialDistinct());
      control.initialStatesComputed();
      synchronized (this) {
        initial = progress();
        counts.add(WorkerCounters.GENERATED, saved.generated() - saved.initialGenerated());
        counts.add(WorkerCounters.DISTINCT, saved.distinct() - saved.initialDistinct());
        counts.add(WorkerCounters.EXPANDED, saved.distinct() - saved.queued());
        stores.queue().countEarlier(saved.distinct());
        depth = saved.depth();
        level = cursor.level();
        statesUpToLevel = cursor.statesUpToLevel();
      }
      hasInitialWarning = cursor.hasInitialWarning();
      return new SearchResumption(
              split, options, from, stores, Objects.requireNonNull(logs), observers)
          .restore();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the checkpoint: " + e, e);
    }
  }

  private void startCheckpoints() {
    if (checkpoints != null) {
      checkpoints.explorationStarted();
    }
  }

  private void endCheckpoints() {
    if (checkpoints != null) {
      checkpoints.explorationEnded();
    }
  }

  private boolean isCheckpointDue() {
    return checkpoints != null && checkpoints.isDue();
  }

  /**
   * Hands a snapshot to the checkpoints. A search without further states makes none, so that a
   * resumed search always has steps of its own for the cross-checks.
   */
  private void saveCheckpoint() throws InterruptedException {
    SearchProgress now = progress();
    if (checkpoints == null || logs == null || now.queued() == 0) {
      return;
    }
    long start = SerialProfile.now();
    if (observers != null) {
      observers.flush();
    }
    SearchCursor cursor = new SearchCursor(now, level, statesUpToLevel, hasInitialWarning);
    checkpoints.save(new SearchSnapshot(model.variables(), cursor, stores, logs));
    SerialProfile.add(Part.CHECKPOINTS, start);
  }

  private boolean isEnding() {
    return pool.isStopped() || control.hasExited();
  }

  private void addInitialStates(SearchWorker worker) {
    Evaluator evaluator = new Evaluator(model.terms(), options.workerBytes() / 4);
    StepObserver.Factory steps = model.steps();
    try {
      worker.addInitialStates(
          steps == null
              ? evaluator.relation(model.init())
              : evaluator.relation(model.init(), steps::initialCandidate));
    } finally {
      hasInitialWarning = worker.takeWarning() || evaluator.takeWarning();
    }
    synchronized (this) {
      initial = progress();
    }
  }

  private synchronized void beginLevel(int next) {
    long distinct = stores.counts().sum(WorkerCounters.DISTINCT);
    depth = depth(distinct);
    level = next;
    statesUpToLevel = distinct;
  }

  private void expandAlone(SearchWorker worker) {
    for (StateBlock block; (block = take(worker, Integer.MAX_VALUE)) != null; ) {
      boolean pauses = expand(worker, block);
      reportPassed();
      if (pauses) {
        return;
      }
    }
  }

  private void expandWithHelpers(SearchWorker worker) throws InterruptedException {
    int requested = 0;
    for (StateBlock block; (block = takePortion(worker)) != null; ) {
      int helpers = scheduler.helpersFor(stores.queue().remaining());
      if (helpers > requested) {
        requested = helpers;
        pool.request(helpers);
      }
      long start = System.nanoTime();
      if (expand(worker, block)) {
        break;
      }
      scheduler.record(block.size(), System.nanoTime() - start);
    }
    if (requested > 0) {
      pool.awaitHelpers();
    }
  }

  private @Nullable StateBlock takePortion(SearchWorker worker) {
    return take(worker, scheduler.statesToTake(stores.queue().remaining()));
  }

  private @Nullable StateBlock take(SearchWorker worker, int states) {
    EvaluationException.throwIfInterrupted();
    return isEnding() ? null : worker.queue().take(states);
  }

  /**
   * Expands the states of a block, and returns whether the worker has to pause for a checkpoint. In
   * that case, the rest of the block goes back to the queue.
   */
  private boolean expand(SearchWorker worker, StateBlock block) {
    for (int i = block.from(); i < block.to() && !isEnding(); i++) {
      ExpansionTimer current = timer;
      if (current == null || current.isComplete()) {
        expand(worker, block, i);
      } else {
        int index = i;
        int offset = i * model.variables();
        current.time(
            Arrays.copyOfRange(block.values(), offset, offset + model.variables()),
            () -> expand(worker, block, index));
      }
      if (isCheckpointDue()) {
        if (i + 1 < block.to()) {
          worker.queue().putBack(block.slice(i + 1, block.to()));
        }
        return true;
      }
    }
    return false;
  }

  private void expand(SearchWorker worker, StateBlock block, int index) {
    worker.expand(
        block.values(),
        index * model.variables(),
        block.fingerprint(index),
        block.number(index),
        level);
  }

  private void reportPassed() {
    if (passed.isEmpty()) {
      return;
    }

    SearchPosition position = SearchPosition.current();
    SearchPosition.setCurrent(null);
    try {
      for (SearchFinding finding; !isCancelled() && (finding = passed.poll()) != null; ) {
        control.violated((SearchOutcome.Violated) finding.outcome(runTo(finding.state())));
      }
    } finally {
      SearchPosition.setCurrent(position);
    }
  }

  private SearchOutcome explain(SearchFinding finding) {
    try {
      return finding.outcome(runTo(finding.state()));
    } catch (EvaluationException | UncheckedIOException | VirtualMachineError e) {
      return isCancelled() ? new SearchOutcome.Cancelled() : outcomeOf(e);
    }
  }

  private List<Value[]> runTo(long state) {
    if (state == SearchFinding.NO_STATE) {
      return List.of();
    }
    if (runs == null) {
      runs = new RunRebuilder(model, stores.log(), options.workerBytes());
    }
    return runs.runTo(state);
  }

  private static SearchOutcome outcomeOf(Throwable failure) {
    if (failure instanceof OutsideFinding finding) {
      return finding.outcome;
    }
    if (failure instanceof EvaluationException || failure instanceof StackOverflowError) {
      return SearchFinding.failed(failure, List.of());
    }
    if (failure instanceof SearchCheckpoints.MismatchException mismatch) {
      throw mismatch;
    }
    if (failure instanceof OutOfMemoryError) {
      return new SearchOutcome.Exhausted(
          SearchOutcome.Resource.MEMORY, String.valueOf(failure.getMessage()));
    }
    if (failure instanceof UncheckedIOException) {
      return new SearchOutcome.Exhausted(
          SearchOutcome.Resource.DISK, String.valueOf(failure.getMessage()));
    }
    throw new IllegalStateException("a worker of the search failed: " + failure, failure);
  }

  /** Stops the workers as a finding of their own does, without interrupting a checkpoint. */
  private static final class OutsideFinding extends RuntimeException {
    private final SearchOutcome outcome;

    OutsideFinding(SearchOutcome outcome) {
      super(null, null, false, false);
      this.outcome = outcome;
    }
  }

  private final class Job implements WorkerPool.Job {
    @Override
    public SearchWorker newWorker(int id) {
      SearchWorker worker = new SearchWorker(id, split, options.workerBytes(), stores, observers);
      if (control.continuesAfterViolation()) {
        worker.continueAfterViolations(passed);
      }
      worker.probeWith(probes);
      workers.add(worker);
      return worker;
    }

    @Override
    public void help(SearchWorker worker) {
      for (StateBlock block; (block = takePortion(worker)) != null; ) {
        if (expand(worker, block)) {
          break;
        }
      }
      if (!pool.isStopped()) {
        worker.queue().flush();
      }
    }
  }
}
