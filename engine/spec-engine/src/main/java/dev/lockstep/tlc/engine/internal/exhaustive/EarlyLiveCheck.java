package dev.lockstep.tlc.engine.internal.exhaustive;

import dev.lockstep.tlc.engine.internal.CheckSession;
import dev.lockstep.tlc.engine.internal.checking.ViolatedProperties;
import dev.lockstep.tlc.engine.internal.temporal.EarlyCheckSchedule;
import dev.lockstep.tlc.internal.settings.CheckListener;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;
import tlc2.output.EC;
import tlc2.tool.impl.Tool;
import tlc2.tool.liveness.ILiveCheck;

/**
 * A wrapper of TLC's liveness check that searches for a loop at the points of the {@link
 * EarlyCheckSchedule}, and when the check is cancelled. TLC's own early checks depend on the clock,
 * and are turned off. The wrapper is a proxy because the interface differs between releases of TLC.
 */
final class EarlyLiveCheck implements InvocationHandler {

  private final ILiveCheck check;
  private final CancellableChecker checker;
  private final EarlyCheckSchedule schedule = new EarlyCheckSchedule();
  private final CheckListener listener = CheckSession.request().listener();

  /** Workers share this lock while they extend the graph. A search for a loop holds it alone. */
  private final ReadWriteLock graphLock = new ReentrantReadWriteLock();

  /** Whether a finite run shows each violation of the temporal properties. */
  private final boolean isFinite;

  private long expanded;

  /** Whether a predicate could not be evaluated, which leaves the graph half updated. */
  private volatile boolean hasFailed;

  /** The code of the last search for a loop. After a violation, the graph must not be used. */
  private volatile int code = EC.NO_ERROR;

  private EarlyLiveCheck(ILiveCheck check, CancellableChecker checker) {
    this.check = check;
    this.checker = checker;
    this.isFinite = new ViolatedProperties((Tool) checker.tool).hasFiniteCounterexamples("");
  }

  static ILiveCheck around(ILiveCheck check, CancellableChecker checker) {
    return (ILiveCheck)
        Proxy.newProxyInstance(
            ILiveCheck.class.getClassLoader(),
            new Class<?>[] {ILiveCheck.class},
            new EarlyLiveCheck(check, checker));
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
    try {
      return switch (method.getName()) {
        case "addNextState" -> {
          addNextState(method, arguments);
          yield null;
        }
        case "doLiveCheck" -> false;
        case "check" -> EC.NO_ERROR;
        case "finalCheck" -> finalCheck();
        case "close" -> {
          searchAfterError();
          yield method.invoke(check, arguments);
        }
        default -> method.invoke(check, arguments);
      };
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  private void addNextState(Method method, Object[] arguments) throws Exception {
    graphLock.readLock().lock();
    try {
      // TLC also adds a deadlocked state, and repeats a failed call to locate the error.
      if (code != EC.NO_ERROR || (checker.errorState() != null && !hasFailed)) {
        return;
      }
      method.invoke(check, arguments);
    } catch (InvocationTargetException e) {
      hasFailed = true;
      throw e;
    } finally {
      graphLock.readLock().unlock();
    }
    if (isDue() && checker.isExploring() && search(/* isComplete= */ false) != EC.NO_ERROR) {
      checker.endExploration();
    }
  }

  private synchronized boolean isDue() {
    return checksEarly() && schedule.advance(++expanded);
  }

  private boolean checksEarly() {
    return isFinite || schedule.includesLoops();
  }

  /**
   * Looks for a finite run that has violated a temporal property before the search met a violation
   * of safety or an error. TLC 1.8 would have stopped at that run.
   */
  private void searchAfterError() throws Exception {
    if (isFinite
        && code == EC.NO_ERROR
        && checker.errorState() != null
        && !hasFailed
        && !checker.isCancelled()) {
      code = check.check(checker.tool, /* forceCheck= */ true);
    }
  }

  private int finalCheck() throws Exception {
    if (!checker.isCancelled()) {
      return search(/* isComplete= */ true);
    }
    // Any code other than NO_ERROR keeps TLC from reporting success and deleting its checkpoint.
    return checksEarly() && search(/* isComplete= */ false) != EC.NO_ERROR ? code : EC.GENERAL;
  }

  private int search(boolean isComplete) throws Exception {
    graphLock.writeLock().lock();
    try {
      if (code == EC.NO_ERROR) {
        listener.temporalCheckStarted(isComplete, checker.getDistinctStatesGenerated());
        code =
            isComplete
                ? check.finalCheck(checker.tool)
                : check.check(checker.tool, /* forceCheck= */ true);
        listener.temporalCheckEnded();
      }
      return code;
    } finally {
      graphLock.writeLock().unlock();
    }
  }
}
