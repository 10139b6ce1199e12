package dev.lockstep.raft.internal.node;

import dev.lockstep.raft.internal.runtime.NodeSettings;
import dev.lockstep.raft.internal.runtime.TaskRunner;
import dev.lockstep.raft.internal.wire.CallResult;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The results that the state machine has produced and that have not left this process yet. Their
 * size is bounded by back-pressure, in three stages:
 *
 * <ol>
 *   <li>The further requests of a client wait while that client has a window of unsent results.
 *   <li>All queries wait while the total is close to the limit.
 *   <li>The state machine's thread waits while the total exceeds the limit. This stage is needed
 *       because a single committed batch of commands can have results of any total size.
 * </ol>
 *
 * <p>The last two stages delay all clients, so a client that causes them for too long is
 * disconnected if others are waiting. The methods run on the event loop unless their comments say
 * otherwise.
 */
final class ResultBacklog {

  private static final Logger LOG = LoggerFactory.getLogger(ResultBacklog.class);
  private static final long MAX_BYTES = 48 << 20;

  /** Queries stop below the limit, so that their results never make a command wait. */
  private static final long MAX_BYTES_FOR_QUERIES = MAX_BYTES - 2L * CallResult.MAX_BYTES;

  private static final int MAX_STALLED_TICKS = 3 * NodeSettings.TICKS_PER_TIMEOUT;
  private static final int MAX_DELAY_TICKS = 10 * NodeSettings.TICKS_PER_TIMEOUT;
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

  private final NodeSettings settings;
  private final TaskRunner tasks;
  private final AtomicLong bytes = new AtomicLong();
  private final Set<ClientConnection> sending = new LinkedHashSet<>();
  private boolean isPollScheduled;
  private int delayTicks;

  ResultBacklog(NodeSettings settings, TaskRunner tasks) {
    this.settings = settings;
    this.tasks = tasks;
  }

  /** Returns the size of unsent results at which the requests of their client wait. */
  int windowBytes() {
    return settings.limits().windowBytes();
  }

  /** Returns whether queries have to wait. Any thread may call this method. */
  boolean isAlmostFull() {
    return bytes.get() > MAX_BYTES_FOR_QUERIES;
  }

  /** Returns whether the state machine has to wait. Any thread may call this method. */
  boolean isFull() {
    return bytes.get() > MAX_BYTES;
  }

  /** Counts a new result. The state machine's thread calls this method. */
  void add(int size) {
    bytes.addAndGet(size);
  }

  /** Blocks the state machine's thread while the limit is exceeded and the node is running. */
  void awaitRoom() {
    while (isFull() && !tasks.isStopped()) {
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  /** Records that a result was passed to a client's connection. */
  void onQueued(ClientConnection caller) {
    sending.add(caller);
    if (!isPollScheduled && bytes.get() >= windowBytes()) {
      poll();
    }
  }

  /** Advances the time, given a test of whether others are waiting for the state machine. */
  void tick(BooleanSupplier othersWait) {
    releaseSentBytes();
    boolean delaysOthers = isAlmostFull() && (delayTicks > 0 || othersWait.getAsBoolean());
    delayTicks = delaysOthers ? delayTicks + 1 : 0;
    for (ClientConnection caller : sending) {
      boolean isStalled = caller.countStalledTick() > MAX_STALLED_TICKS;
      boolean isTooSlow = delayTicks > MAX_DELAY_TICKS && caller.unsentBytes() > MAX_BYTES / 2;
      if (delaysOthers && (isStalled || isTooSlow)) {
        LOG.warn(
            "{} closes the connection of a client that reads its results too slowly",
            settings.name());
        caller.close();
      }
    }
  }

  /** Keeps the counts up to date for as long as they are high enough to delay a request. */
  private void poll() {
    releaseSentBytes();
    isPollScheduled = bytes.get() >= windowBytes();
    if (isPollScheduled) {
      tasks.schedule(POLL_NANOS, this::poll);
    }
  }

  private void releaseSentBytes() {
    sending.forEach(caller -> bytes.addAndGet(-caller.releaseSentBytes()));
    sending.removeIf(caller -> !caller.hasQueuedResults());
  }
}
