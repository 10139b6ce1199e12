package dev.lockstep.tlc.engine;

import tlc2.util.IdThread;

/**
 * A thread of a simulation. TLC keeps the registers of {@code TLCSet} in threads of its own kind,
 * and for {@code TLCGet("diameter")} this class stands in for that of its simulator's workers.
 */
public final class SimulationThread extends IdThread {

  private long behaviour;

  SimulationThread(Runnable work, int number) {
    super(work, "simulation-" + number, number);
  }

  /** Notes the number of the behaviour that the calling thread begins. */
  static void begin(long behaviour) {
    ((SimulationThread) Thread.currentThread()).behaviour = behaviour;
  }

  /** Returns the number of its behaviour, from 1, or 0 before the first; called by TLC. */
  public long getTraceCnt() {
    return behaviour;
  }
}
