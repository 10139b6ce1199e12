package dev.lockstep.tlc.engine.patch;

import dev.lockstep.tlc.engine.internal.WorkLimit;
import dev.lockstep.tlc.internal.TimeLimit;

/**
 * Lets a time limit interrupt the evaluation of a formula. TLC itself checks the time only between
 * states. Every long evaluation has to bind names, iterate over an interval or enumerate a set.
 * This class therefore adds a check of the time limit and of the {@link WorkLimit} to these
 * operations of TLC.
 */
final class EndlessEvaluation {

  private EndlessEvaluation() {}

  @Before({
    "tlc2.util.Context.cons",
    "tlc2.value.impl.IntervalValue$Enumerator.nextElement",
    "tlc2.value.impl.ValueVec.addElement",
    "tlc2.tool.StateVec.addElement"
  })
  static void checkLimits() {
    TimeLimit.check();
    WorkLimit.count();
  }
}
