package dev.lockstep.tlc.engine;

import dev.lockstep.tlc.CheckWorker;
import dev.lockstep.tlc.engine.internal.distributed.DistributedWorker;

/**
 * The entry point of a {@link DistributedWorker}.
 *
 * @hidden only kept for compatibility
 */
public final class WorkerRun extends DistributedWorker {

  private WorkerRun(CheckWorker.Job job) {
    super(job);
  }

  /** Returns a worker that has not been started. */
  public static CheckWorker.Run load(CheckWorker.Job job) {
    return new WorkerRun(job);
  }
}
