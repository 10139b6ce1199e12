package dev.lockstep.scheduler.internal.runtime;

import dev.lockstep.scheduler.internal.jdk.JdkAccess;
import dev.lockstep.scheduler.internal.run.RunResult.Ending;
import dev.lockstep.scheduler.internal.run.StackTraces;
import dev.lockstep.scheduler.internal.runtime.SimulatedThread.State;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds deadlocks, and describes which thread waits for which. */
@SuppressWarnings("ReferenceEquality") // The scheduler compares objects by identity.
final class WaitGraph {
  private static final int MAX_SHOWN_THREADS = 20;

  private final Scheduler scheduler;
  private final List<SimulatedThread> live;

  WaitGraph(Scheduler scheduler) {
    this.scheduler = scheduler;
    live = scheduler.threads.live();
  }

  /** Ends a run in which no thread is ready and no time-out is pending. */
  void endStuckRun() {
    for (SimulatedThread thread : live) {
      if (thread.pinnedStack != null && thread.state == State.RUNNABLE) {
        scheduler.run.end(
            Ending.ESCAPED,
            thread.name()
                + " waits inside a static initialiser, a class loader or native code, where"
                + " the scheduler cannot resume it."
                + StackTraces.format(thread.stack()));
      }
    }
    scheduler.run.end(
        Ending.DEADLOCK, "Deadlock: no thread can continue." + describeWaitingThreads());
  }

  /** Ends a run that periodic tasks or polling would keep going for ever. */
  void endHungRun() {
    scheduler.run.end(
        Ending.DEADLOCK,
        "The test hangs: it has not ended after "
            + scheduler.run.options.maxNanos() / 1_000_000_000
            + " s of virtual time, nor does it within the limit of steps."
            + describeWaitingThreads());
  }

  /**
   * Ends the run if some threads have waited for each other's locks for the given time, even though
   * others can still run.
   */
  void endIfLocksFormCycle(long minNanos) {
    for (SimulatedThread first : live) {
      SimulatedThread next = first;
      for (int i = 0;
          i < live.size() && next != null && next.deadlineNanos == SimulatedThread.NO_DEADLINE;
          i++) {
        next = scheduler.threads.find(lockOwner(next));
        if (next == first && scheduler.clock.nowNanos() - first.waitingSinceNanos >= minNanos) {
          scheduler.run.end(
              Ending.DEADLOCK,
              "Deadlock: threads wait for each other's locks." + describeWaitingThreads());
          return;
        }
      }
    }
  }

  String describeWaitingThreads() {
    return live.stream()
        .filter(thread -> thread.state != State.RUNNABLE && !JdkAccess.awaitsTask(thread.stack()))
        .limit(MAX_SHOWN_THREADS)
        .map(this::describe)
        .collect(Collectors.joining());
  }

  /** Describes the threads of a group, beginning with those that wait for a lock or hold it. */
  List<String> describeThreads(SimulatedGroup group) {
    List<@Nullable Thread> owners = live.stream().map(WaitGraph::lockOwner).toList();
    return live.stream()
        .filter(thread -> thread.group == group && !JdkAccess.awaitsTask(thread.stack()))
        .sorted(
            Comparator.comparing(
                thread -> lockOwner(thread) == null && !owners.contains(thread.thread)))
        .map(this::describe)
        .toList();
  }

  String describe(SimulatedThread thread) {
    Thread owner = lockOwner(thread);
    return "\n  "
        + thread.name()
        + " "
        + activity(thread)
        + (owner == null ? "" : ", held by " + name(owner))
        + StackTraces.format(thread.stack());
  }

  private String activity(SimulatedThread thread) {
    if (thread.state == State.RUNNABLE || thread.state == State.STALLED) {
      return "is running";
    }
    if (thread.monitor == null) {
      Object blocker = LockSupport.getBlocker(thread.thread);
      if (blocker == null) {
        return thread.state == State.PARKED ? "is parked" : "sleeps";
      }
      return "waits for a "
          + (blocker instanceof Condition
              ? "Condition"
              : blocker.getClass().getNestHost().getSimpleName());
    }
    Object object = thread.monitor.object;
    String type = object instanceof Class<?> ? object.toString() : object.getClass().getName();
    if (thread.state == State.BLOCKED) {
      return "waits for the monitor of " + type;
    }
    return object instanceof Thread joined && joined != thread.thread
        ? "waits for " + name(joined) + " to end"
        : "waits to be notified on " + type;
  }

  private String name(Thread thread) {
    SimulatedThread simulated = scheduler.threads.find(thread);
    return simulated == null ? thread.getName() + ", which has ended" : simulated.name();
  }

  private static @Nullable Thread lockOwner(SimulatedThread thread) {
    if (thread.state == State.BLOCKED && thread.monitor != null && thread.monitor.owner != null) {
      return thread.monitor.owner.thread;
    }
    return thread.state == State.PARKED
            && LockSupport.getBlocker(thread.thread) instanceof AbstractOwnableSynchronizer lock
        ? JdkAccess.owner(lock)
        : null;
  }
}
