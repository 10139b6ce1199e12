package dev.lockstep.evaluator.internal.search;

import dev.lockstep.evaluator.internal.code.Evaluator;
import dev.lockstep.evaluator.internal.store.StateBlock;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Value;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * A single breadth-first search of a model.
 *
 * <p>With one worker, the search visits states in TLC's order, and produces the same counterexample
 * and counts as TLC. With several workers, each level is finished before the next begins, so
 * counterexamples are still as short as possible.
 *
 * <p>Any thread may call {@link #progress} and {@link #cancel}. The constructors create terms, and
 * terms may be created by only one thread at a time.
 */
public final class ModelSearch {

  private final SearchModel model;
  private final SplitModel split;
  private final SearchOptions options;
  private final SearchObserver.@Nullable Factory observers;
  private final LevelScheduler scheduler;
  private final SearchStores stores;
  private final Job job = new Job();
  private final WorkerPool pool = new WorkerPool(job);
  private final List<SearchWorker> workers = new CopyOnWriteArrayList<>();
  private boolean hasRun;
  private boolean hasInitialWarning;

  /** The counts after all initial states were generated, or null until then. */
  private @Nullable SearchProgress initial;

  /** The depth of the states that are being expanded. */
  private int level;

  /** The total number of states in the current level and all earlier levels. */
  private long statesUpToLevel;

  public ModelSearch(SearchModel model, SearchOptions options) {
    this(model, options, null);
  }

  public ModelSearch(
      SearchModel model, SearchOptions options, SearchObserver.@Nullable Factory observers) {
    this(
        model,
        options.fitToMemory(),
        observers,
        new LevelScheduler(options.fitToMemory().workers()));
  }

  ModelSearch(
      SearchModel model,
      SearchOptions options,
      SearchObserver.@Nullable Factory observers,
      LevelScheduler scheduler) {
    this.model = model;
    this.split = SplitModel.of(model);
    this.options = options;
    this.observers = observers;
    this.scheduler = scheduler;
    this.stores = SearchStores.of(model.variables(), options);
  }

  /**
   * Runs the search, with the calling thread as the first worker. All other threads have ended and
   * all temporary files are deleted when this method returns.
   *
   * @throws IllegalStateException if this search has already run, or if a worker died of an
   *     unexpected exception
   */
  public SearchOutcome run() {
    if (hasRun) {
      throw new IllegalStateException("this search has run before");
    }
    hasRun = true;
    pool.enter();
    try (stores) {
      boolean isComplete = exploreAndJoin();
      Throwable failure = pool.failure();
      if (isCancelled()) {
        return new SearchOutcome.Cancelled();
      }
      if (failure != null) {
        return failure instanceof SearchFinding finding ? explain(finding) : outcomeOf(failure);
      }
      return isComplete ? new SearchOutcome.Complete() : new SearchOutcome.Stopped();
    } finally {
      pool.leave();
    }
  }

  /**
   * Requests that the search stop soon, even in the middle of an evaluation. This method may be
   * called before the search has started.
   */
  public void cancel() {
    pool.cancel();
  }

  /** Returns the current counts. They are exact once {@link #run} has returned. */
  public synchronized SearchProgress progress() {
    long expanded = stores.counts().sum(WorkerCounters.EXPANDED);
    long distinct = stores.counts().sum(WorkerCounters.DISTINCT);
    long generated = stores.counts().sum(WorkerCounters.GENERATED);
    return new SearchProgress(
        generated,
        distinct,
        Math.max(0, distinct - expanded),
        Math.max(1, distinct > statesUpToLevel ? level + 1 : level),
        initial == null ? generated : initial.generated(),
        initial == null ? distinct : initial.distinct());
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
      SearchPosition.setCurrent(null);
      pool.join();
      workers.clear();
      stores.dropStates();
    }
  }

  /** Explores the model level by level, and returns whether all states were explored. */
  private boolean explore() throws InterruptedException {
    SearchWorker worker = job.newWorker(0);
    addInitialStates(worker);
    while (stores.queue().advance()) {
      if (observers != null && level > 0 && !observers.continuesAfterLevel(statesUpToLevel)) {
        return false;
      }
      long size = stores.queue().remaining();
      beginLevel(size);
      if (options.workers() == 1 || size == 1) {
        expandAlone(worker);
      } else {
        expandWithHelpers(worker);
      }
      if (pool.isStopped()) {
        return false;
      }
      worker.queue().flush();
    }
    if (stores.counts().sum(WorkerCounters.EXPANDED)
        != stores.counts().sum(WorkerCounters.DISTINCT)) {
      throw new IllegalStateException("not every state was expanded exactly once: " + progress());
    }
    return true;
  }

  private void addInitialStates(SearchWorker worker) {
    Evaluator evaluator = new Evaluator(model.terms(), options.workerBytes() / 4);
    try {
      worker.addInitialStates(evaluator.relation(model.init()));
    } finally {
      hasInitialWarning = worker.takeWarning() || evaluator.takeWarning();
    }
    synchronized (this) {
      initial = progress();
    }
  }

  private synchronized void beginLevel(long size) {
    level++;
    statesUpToLevel += size;
  }

  private void expandAlone(SearchWorker worker) {
    for (StateBlock block; (block = take(worker, Integer.MAX_VALUE)) != null; ) {
      expand(worker, block);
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
      expand(worker, block);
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
    return pool.isStopped() ? null : worker.queue().take(states);
  }

  private void expand(SearchWorker worker, StateBlock block) {
    for (int i = block.from(); i < block.to() && !pool.isStopped(); i++) {
      worker.expand(
          block.values(), i * model.variables(), block.fingerprint(i), block.number(i), level);
    }
  }

  private SearchOutcome explain(SearchFinding finding) {
    try {
      return finding.outcome(
          finding.state() == SearchFinding.NO_STATE ? List.of() : runTo(finding.state()));
    } catch (EvaluationException | UncheckedIOException | VirtualMachineError e) {
      return isCancelled() ? new SearchOutcome.Cancelled() : outcomeOf(e);
    }
  }

  private List<Value[]> runTo(long state) {
    return new RunRebuilder(model, stores.log(), options.workerBytes()).runTo(state);
  }

  private static SearchOutcome outcomeOf(Throwable failure) {
    if (failure instanceof EvaluationException || failure instanceof StackOverflowError) {
      return SearchFinding.failed(failure, List.of());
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

  private final class Job implements WorkerPool.Job {
    @Override
    public SearchWorker newWorker(int id) {
      SearchWorker worker = new SearchWorker(id, split, options.workerBytes(), stores, observers);
      workers.add(worker);
      return worker;
    }

    @Override
    public void help(SearchWorker worker) {
      for (StateBlock block; (block = takePortion(worker)) != null; ) {
        expand(worker, block);
      }
      if (!pool.isStopped()) {
        worker.queue().flush();
      }
    }
  }
}
