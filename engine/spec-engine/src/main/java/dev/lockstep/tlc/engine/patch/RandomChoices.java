package dev.lockstep.tlc.engine.patch;

import dev.lockstep.tlc.engine.internal.simulation.SuccessorGenerator;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.OpApplNode;
import tlc2.tool.Action;
import tlc2.tool.INextStateFunctor;
import tlc2.tool.TLCState;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;

/** Lets a simulation produce one random successor without listing all, for {@code -generate}. */
@Only17
final class RandomChoices {

  private RandomChoices() {}

  @Before("tlc2.tool.impl.Tool.getNextStatesApplSwitch")
  static @Nullable TLCState successors(
      Tool tool,
      Action action,
      OpApplNode formula,
      Object rest,
      Context context,
      TLCState state,
      TLCState next,
      INextStateFunctor receiver) {
    return receiver instanceof SuccessorGenerator.RandomReceiver chooser
        ? chooser.choose(formula, rest, context, next)
        : null;
  }
}
