package dev.lockstep.tlc;

import dev.lockstep.tlc.CheckWorker.Job;
import dev.lockstep.tlc.ModelChecker.Options;
import dev.lockstep.tlc.internal.settings.CheckRequest;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** Runs distributed checks on loopback, with one worker in this JVM. */
public final class DistributedRuns {

  /** Runs the worker of a check. */
  interface Worker {
    void work(Job job) throws Exception;
  }

  private DistributedRuns() {}

  /** Checks a model with a worker that has two threads. */
  public static EngineResult check(SpecSource source, Engine engine)
      throws SpecException, InterruptedException {
    return check(source, engine, CheckWorker::work);
  }

  static EngineResult check(SpecSource source, Engine engine, Worker worker)
      throws SpecException, InterruptedException {
    return check(source, CheckRequest.builder().engine(engine), worker);
  }

  static EngineResult check(SpecSource source, CheckRequest.Builder request, Worker worker)
      throws SpecException, InterruptedException {
    AtomicBoolean isOver = new AtomicBoolean();
    CompletableFuture<Exception> failure = new CompletableFuture<>();
    Search search =
        new Search.Distributed(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            address ->
                start(
                    worker,
                    new Job(address, 2, List.of(), Duration.ZERO, note -> {}, isOver::get),
                    failure),
            note -> {});
    Options options =
        Options.deterministic().withFingerprintBytes(1 << 20).withStop(failure::isDone);
    try {
      EngineResult found = TestSpecs.search(source, request.options(options).search(search));
      if (failure.isDone() && found.result().verdict() == Verdict.INCONCLUSIVE) {
        throw new AssertionError("the worker has failed", failure.join());
      }
      return found;
    } finally {
      isOver.set(true);
    }
  }

  private static void start(Worker worker, Job job, CompletableFuture<Exception> failure) {
    // The check waits for the threads of its own group, so the worker belongs to another group.
    Thread.ofPlatform()
        .daemon()
        .group(Thread.currentThread().getThreadGroup().getParent())
        .start(
            () -> {
              try {
                worker.work(job);
              } catch (Exception e) {
                failure.complete(e);
              }
            });
  }
}
