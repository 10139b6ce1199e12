package dev.lockstep.tlc.engine.patch;

import dev.lockstep.tlc.engine.internal.TlcInternals;
import dev.lockstep.tlc.engine.internal.operators.CheckerOperators;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.ExprNode;
import tla2sany.semantic.LevelConstants;
import tlc2.tool.ITool;
import tlc2.tool.impl.Tool;
import tlc2.tool.liveness.LiveExprNode;
import tlc2.tool.liveness.Liveness;
import tlc2.util.Context;
import tlc2.value.impl.Value;

/**
 * Replaces {@code TLCGet} and {@code TLCSet} with {@link CheckerOperators}, which know the
 * arguments of TLC 1.8 and also work with Lockstep's engine.
 */
@Only17
final class CheckerQueries {

  private CheckerQueries() {}

  @Before("tlc2.module.TLC.TLCGet")
  static @Nullable Value get(Value key) {
    return CheckerOperators.get(key);
  }

  @Before("tlc2.module.TLC.TLCSet")
  static @Nullable Value set(Value key, Value value) {
    return CheckerOperators.set(key, value);
  }

  /**
   * Keeps a part of a temporal formula that uses {@code TLCGet} from being evaluated as a constant.
   * The parser, which has determined {@code level}, does not know that the result varies.
   */
  @Before("tlc2.tool.liveness.Liveness.astToLive(ITool, ExprNode, Context, int)")
  static @Nullable LiveExprNode predicate(
      ITool tool, ExprNode formula, Context context, int level) {
    if (level != LevelConstants.ConstantLevel
        || ((Tool) tool).getLevelBound(formula, context, tool.getId())
            != LevelConstants.VariableLevel) {
      return null;
    }
    Method translate =
        TlcInternals.method(
            Liveness.class, "astToLive", ITool.class, ExprNode.class, Context.class, int.class);
    return (LiveExprNode)
        TlcInternals.call(translate, null, tool, formula, context, LevelConstants.VariableLevel);
  }
}
