package dev.lockstep.evaluator.internal.code;

import dev.lockstep.evaluator.internal.term.Term;

/**
 * Estimates the work that one evaluator has done, in the units of {@link Term#cost}. A {@link Memo}
 * reads the meter before and after a miss to learn how much a hit saves. Unlike a clock, the meter
 * does not depend on the JIT compiler or on the load of the machine.
 */
final class WorkMeter {
  /** The work for one iteration of a loop, apart from the memos in its body. */
  static final int ITERATION = 3;

  long work;
}
