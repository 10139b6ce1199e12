package dev.lockstep.tlc.engine.patch;

import dev.lockstep.tlc.engine.internal.TlcInternals;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.ExprNode;
import tla2sany.semantic.LabelNode;
import tlc2.tool.ITool;
import tlc2.tool.liveness.LiveExprNode;
import tlc2.tool.liveness.Liveness;
import tlc2.util.Context;

/** A label in a temporal formula means nothing. TLC refuses the formula (tlaplus#647). */
@Only17
final class TemporalLabel {

  private TemporalLabel() {}

  @Before("tlc2.tool.liveness.Liveness.astToLive(ITool, ExprNode, Context)")
  static @Nullable LiveExprNode translate(ITool tool, ExprNode formula, Context context) {
    if (!(formula instanceof LabelNode label && label.getBody() instanceof ExprNode body)) {
      return null;
    }
    Method translate =
        TlcInternals.method(
            Liveness.class, "astToLive", ITool.class, ExprNode.class, Context.class);
    return (LiveExprNode) TlcInternals.call(translate, null, tool, body, context);
  }
}
