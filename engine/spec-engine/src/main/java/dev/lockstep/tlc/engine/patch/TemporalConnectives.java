package dev.lockstep.tlc.engine.patch;

import dev.lockstep.tlc.engine.internal.TlcInternals;
import dev.lockstep.tlc.engine.internal.syntax.ContextualFormula;
import java.lang.reflect.Constructor;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.ExprNode;
import tla2sany.semantic.LevelConstants;
import tlc2.tool.ITool;
import tlc2.tool.ToolGlobals;
import tlc2.tool.impl.Tool;
import tlc2.tool.liveness.LiveExprNode;
import tlc2.util.Context;

/**
 * Allows {@code <=>} between temporal formulas, and a {@code CASE} with temporal arms whose
 * conditions depend on the state. TLC rejects both. Such a {@code CASE} needs an {@code OTHER},
 * because it would have no meaning for a run in which no condition holds.
 */
final class TemporalConnectives {

  private TemporalConnectives() {}

  @Before("tlc2.tool.liveness.Liveness.astToLive(ITool, ExprNode, Context)")
  static @Nullable LiveExprNode translate(ITool any, ExprNode node, Context context) {
    ContextualFormula formula = new ContextualFormula(node, context);
    int opcode = formula.opcode();
    if ((opcode != ToolGlobals.OPCODE_equiv && opcode != ToolGlobals.OPCODE_case)
        || !(any instanceof Tool tool)
        || formula.level(tool) < LevelConstants.TemporalLevel
        || formula.branch(tool) != null) {
      return null;
    }
    List<ContextualFormula> operands = formula.operands();
    if (opcode == ToolGlobals.OPCODE_case) {
      return operands.getLast().operands().size() == 1 ? firstArm(tool, operands) : null;
    }
    ContextualFormula right = operands.getLast();
    return choice(
        tool, operands.getFirst(), right.normalForm(tool), node("LNNeg", right.normalForm(tool)));
  }

  /** Translates the arms of a {@code CASE}. As elsewhere in TLC, the first true condition wins. */
  private static LiveExprNode firstArm(Tool tool, List<ContextualFormula> arms) {
    List<ContextualFormula> arm = arms.getFirst().operands();
    LiveExprNode value = arm.getLast().normalForm(tool);
    return arms.size() == 1
        ? value
        : choice(tool, arm.getFirst(), value, firstArm(tool, arms.subList(1, arms.size())));
  }

  /** Returns the tree of an {@code IF}. No node may occur twice in it, because TLC numbers them. */
  private static LiveExprNode choice(
      Tool tool, ContextualFormula condition, LiveExprNode ifTrue, LiveExprNode ifFalse) {
    return node(
        "LNDisj",
        node("LNConj", condition.normalForm(tool), ifTrue),
        node("LNConj", node("LNNeg", condition.normalForm(tool)), ifFalse));
  }

  /** Creates a node of one of TLC's classes, which are not public. */
  private static LiveExprNode node(String className, LiveExprNode... operands) {
    Class<?>[] parameters = new Class<?>[operands.length];
    Arrays.fill(parameters, LiveExprNode.class);
    try {
      Constructor<?> constructor =
          TlcInternals.type("tlc2.tool.liveness." + className).getDeclaredConstructor(parameters);
      constructor.setAccessible(true);
      return (LiveExprNode) constructor.newInstance((Object[]) operands);
    } catch (ReflectiveOperationException e) {
      throw TlcInternals.incompatibleTlc(e);
    }
  }
}
