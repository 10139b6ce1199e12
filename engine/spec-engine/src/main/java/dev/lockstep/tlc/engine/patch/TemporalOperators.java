package dev.lockstep.tlc.engine.patch;

import dev.lockstep.tlc.engine.internal.syntax.ContextualFormula;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.ExprNode;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.LabelNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.LevelNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tlc2.tool.ITool;
import tlc2.tool.Specs;
import tlc2.tool.impl.Tool;
import tlc2.tool.liveness.LiveExprNode;
import tlc2.util.Context;
import tlc2.value.impl.LazyValue;

/**
 * Allows labels in temporal formulas, and operators whose arguments are not constant, as in {@code
 * Fair(Send)}. TLC rejects both (tlaplus#647, tlaplus#1161).
 */
@Only17
final class TemporalOperators {

  private TemporalOperators() {}

  @Before("tlc2.tool.liveness.Liveness.astToLive(ITool, ExprNode, Context)")
  static @Nullable LiveExprNode translate(ITool tool, ExprNode formula, Context context) {
    if (formula instanceof LabelNode label && label.getBody() instanceof ExprNode body) {
      return translated(tool, body, context);
    }
    if (!(formula instanceof OpApplNode use)
        || level(use, context) < LevelConstants.TemporalLevel) {
      return null;
    }
    return switch (tool.lookup(use.getOperator(), context, false)) {
      case LazyValue argument -> translated(tool, (ExprNode) argument.expr, argument.con);
      case OpDefNode called when isUnfolded(called) && !areConstant(tool, use.getArgs(), context) ->
          translated(
              tool, called.getBody(), tool.getOpContext(called, use.getArgs(), context, false));
      default -> null;
    };
  }

  /** Returns whether an expression that the parser takes for a constant uses {@code TLCGet}. */
  private static boolean readsChecker(ITool any, ExprOrOpArgNode expression, Context context) {
    return any instanceof Tool tool
        && tool.getLevelBound(expression, context, tool.getId()) == LevelConstants.VariableLevel;
  }

  private static boolean isUnfolded(OpDefNode operator) {
    return operator.getBody() != null && !operator.getInRecursive();
  }

  /**
   * Returns whether all arguments are constant, in which case TLC handles the application itself.
   */
  private static boolean areConstant(ITool tool, ExprOrOpArgNode[] arguments, Context context) {
    return Arrays.stream(arguments)
        .allMatch(
            argument ->
                argument instanceof ExprNode
                    && level(argument, context) == LevelConstants.ConstantLevel
                    && !readsChecker(tool, argument, context));
  }

  private static int level(LevelNode formula, Context context) {
    return Specs.getLevel(formula, context);
  }

  private static @Nullable LiveExprNode translated(ITool tool, ExprNode formula, Context context) {
    return new ContextualFormula(formula, context).normalForm(tool);
  }
}
