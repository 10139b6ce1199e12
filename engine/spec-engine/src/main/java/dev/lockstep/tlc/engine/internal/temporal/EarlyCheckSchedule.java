package dev.lockstep.tlc.engine.internal.temporal;

import dev.lockstep.tlc.engine.internal.CheckSession;
import dev.lockstep.tlc.internal.settings.CheckRequest.Flag;

/**
 * The points of a search at which the temporal properties are checked on the states found so far.
 * They depend on the number of states and not on time, so that results are reproducible. They grow
 * geometrically, so all early checks together examine at most 4/3 as many states as the final one.
 * This class is not thread-safe.
 */
public final class EarlyCheckSchedule {

  /**
   * The number of expanded states before the first check. A smaller model is searched completely,
   * and so gets a shortest counterexample, and reports a violated invariant before a loop.
   */
  private static final long FIRST_CHECK = 20_000;

  private static final int GROWTH = 4;

  private final boolean includesLoops = !CheckSession.request().has(Flag.LIVENESS_AT_END);
  private long nextCheck = FIRST_CHECK;

  /**
   * Returns whether an early check looks for all violations. Otherwise it looks only for those that
   * a finite run shows.
   */
  public boolean includesLoops() {
    return includesLoops;
  }

  /** Returns the number of expanded states at which the next check is due. */
  public long nextCheck() {
    return nextCheck;
  }

  /** Continues the schedule of a checkpoint, given its {@link #nextCheck}. */
  public void resumeAt(long states) {
    nextCheck = states;
  }

  /** Returns whether a check is due after this many states. If so, schedules the next one. */
  public boolean advance(long expandedStates) {
    if (expandedStates < nextCheck) {
      return false;
    }
    nextCheck = GROWTH * expandedStates;
    return true;
  }
}
