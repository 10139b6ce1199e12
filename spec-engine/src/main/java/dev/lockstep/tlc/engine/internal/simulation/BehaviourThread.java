package dev.lockstep.tlc.engine.internal.simulation;

import tlc2.util.IdThread;

/**
 * A thread of a simulation. TLC keeps the registers of {@code TLCSet} in threads of its own kind,
 * and for {@code TLCGet("diameter")} this class stands in for that of its simulator's workers.
 */
public final class BehaviourThread extends IdThread {

  private long behaviour;

  BehaviourThread(Runnable work, int number) {
    super(work, "simulation-" + number, number);
  }

  /** Notes the number of the behaviour that the calling thread begins. */
  static void begin(long behaviour) {
    ((BehaviourThread) Thread.currentThread()).behaviour = behaviour;
  }

  /** Returns the number of its behaviour, from 1, or 0 before the first; called by TLC. */
  public long getTraceCnt() {
    return behaviour;
  }
}
