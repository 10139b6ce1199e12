package dev.lockstep.harness.internal;

import dev.lockstep.harness.internal.WorldExpansion.Source;
import dev.lockstep.kit.internal.Tasks;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.TimeLimit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * A pool of threads that expand worlds, that is, compute the steps from states of the cluster. Work
 * is submitted in batches, and the results are returned in submission order. While the caller
 * merges one batch, the workers expand the following ones.
 *
 * <p>Only one thread may call the methods of this class.
 */
final class ExpansionPool<M> implements AutoCloseable {

  private static final int MAX_BATCH_SIZE = 128;

  /**
   * The number of batches in progress per thread, which keeps threads from waiting for each other.
   */
  private static final int BATCHES_PER_THREAD = 4;

  private final StepMatcher<M> matcher;
  private final int threads;
  private final ExecutorService workers;
  private final Deque<Batch<M>> batches = new ArrayDeque<>();
  private long waiting;

  private record Batch<M>(int size, Future<List<WorldExpansion<M>>> result) {}

  ExpansionPool(StepMatcher<M> matcher, int threads) {
    this.matcher = matcher;
    this.threads = threads;
    this.workers = Executors.newFixedThreadPool(threads);
  }

  /** Returns whether there is a batch whose result has not been taken yet. */
  boolean hasWork() {
    return !batches.isEmpty();
  }

  /** Returns the number of submitted worlds whose result has not been taken yet. */
  long waiting() {
    return waiting;
  }

  /**
   * Submits worlds from the head of {@code queue} until all threads have enough work.
   *
   * @param limit the maximum number of worlds in progress, including those that were submitted
   *     earlier
   */
  void feed(ArrayDeque<Source<M>> queue, long limit, boolean withSpec) throws SpecException {
    int maxBatches = threads == 1 ? 1 : threads * BATCHES_PER_THREAD;
    while (batches.size() < maxBatches && !queue.isEmpty() && waiting < limit) {
      int fair = Math.clamp(queue.size() / (threads * BATCHES_PER_THREAD), 1, MAX_BATCH_SIZE);
      int size = (int) Math.min(Math.min(fair, queue.size()), limit - waiting);
      List<Source<M>> sources = new ArrayList<>(size);
      while (sources.size() < size) {
        sources.add(queue.remove());
      }
      batches.add(new Batch<>(size, start(sources, withSpec)));
      waiting += size;
    }
  }

  /** Starts a batch. With one thread the caller expands it, because a handover would use two. */
  private Future<List<WorldExpansion<M>>> start(List<Source<M>> sources, boolean withSpec)
      throws SpecException {
    return threads == 1
        ? CompletableFuture.completedFuture(matcher.expand(sources, withSpec))
        : workers.submit(() -> expandInWorker(sources, withSpec));
  }

  /** Expands a batch within one endless limit, in which each query's own limit is cheap to open. */
  private List<WorldExpansion<M>> expandInWorker(List<Source<M>> sources, boolean withSpec)
      throws SpecException {
    return TimeLimit.untilEnded().run(() -> matcher.expand(sources, withSpec)).orElseThrow();
  }

  /** Waits for the oldest batch and returns its results. */
  List<WorldExpansion<M>> next() throws SpecException {
    Batch<M> first = batches.remove();
    waiting -= first.size();
    try {
      return first.result().get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof SpecException spec) {
        throw spec;
      }
      throw Tasks.unchecked(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while comparing", e);
    }
  }

  /** Cancels unfinished work. */
  @Override
  public void close() {
    workers.shutdownNow();
    workers.close();
  }
}
