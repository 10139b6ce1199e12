package dev.lockstep.tlc.engine.internal.compiled;

import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.NumeralNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.StringNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.impl.FastTool;
import tlc2.util.Context;
import tlc2.value.impl.LazyValue;
import tlc2.value.impl.OpValue;
import tlc2.value.impl.Value;

/**
 * Recognizes expressions that have the same value in every evaluation. A constant expression need
 * not be one, because it may depend on a bound name, on a register or on a random choice.
 */
final class FixedExpressions {

  private FixedExpressions() {}

  /**
   * Returns whether an expression builds a set only from literals and from constants that TLC
   * evaluated when it loaded the spec. The result depends on the names that the context binds, but
   * not on their values.
   */
  static boolean isFixed(FastTool tool, ExprOrOpArgNode expression, Context context) {
    if (!(expression instanceof OpApplNode application)) {
      return expression instanceof NumeralNode || expression instanceof StringNode;
    }
    SymbolNode operator = application.getOperator();
    if (context.lookup(operator) != null) {
      return false;
    }
    String name = operator.getName().toString();
    if (!isBuiltInConstructor(name)) {
      Object meaning = tool.lookup(operator, Context.Empty, false);
      if (application.getArgs().length == 0) {
        return meaning instanceof Value
            && !(meaning instanceof LazyValue || meaning instanceof OpValue);
      } else if (!(meaning instanceof OpValue && (name.equals("Seq") || name.equals("..")))) {
        // If the spec defines or replaces one of these operators, its meaning is no OpValue.
        return false;
      }
    }
    for (ExprOrOpArgNode argument : application.getArgs()) {
      if (!isFixed(tool, argument, context)) {
        return false;
      }
    }
    return true;
  }

  private static boolean isBuiltInConstructor(String name) {
    return switch (name) {
      case "$SetOfRcds", "$Pair", "$CartesianProd", "$SetEnumerate" -> true;
      default -> false;
    };
  }
}
