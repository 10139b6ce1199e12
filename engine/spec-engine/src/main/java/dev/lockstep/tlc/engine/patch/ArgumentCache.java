package dev.lockstep.tlc.engine.patch;

import dev.lockstep.tlc.engine.internal.TlcInternals;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.LevelNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.EvalControl;
import tlc2.tool.TLCState;
import tlc2.tool.coverage.CostModel;
import tlc2.tool.impl.SpecProcessor;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.value.IValue;
import tlc2.value.impl.LazyValue;
import tlc2.value.impl.Value;

/**
 * Ensures that the cached value of an operator's argument is used only while it is valid
 * (tlaplus#798, tlaplus#817). An argument must be evaluated again if it depends on a variable whose
 * value is still being chosen. Unpatched TLC does so only if the text of the argument itself
 * mentions the variable. If the argument refers to the variable through a parameter, unpatched TLC
 * uses a stale value.
 */
@Only17
final class ArgumentCache {

  /** The highest level to which a replacement in the configuration raises a definition. */
  private static int raisedTo;

  private ArgumentCache() {}

  @After("tlc2.tool.impl.SpecProcessor.processSpec")
  static void noteReplacements(SpecProcessor spec) {
    int tool = (Integer) TlcInternals.get(SpecProcessor.class, "toolId", spec);
    for (var module : spec.getModuleTbl().getModuleNodes()) {
      for (OpDefNode replaced : module.getOpDefs()) {
        // TLC stores a replacement for a single module with the body of the definition.
        for (SemanticNode place : List.of(replaced, replaced.getBody())) {
          if (place.getToolObject(tool) instanceof OpDefNode by
              && by.getLevel() > replaced.getLevel()) {
            raisedTo = Math.max(raisedTo, by.getLevel());
          }
        }
      }
    }
  }

  /**
   * Caches a value unless it depends on a variable that is still being chosen. Such a variable can
   * be hidden behind a parameter, as in {@code n + 1} where n is {@code x'}.
   */
  @Redirect(instruction = "setValue", in = "tlc2.tool.impl.Tool.evalApplImpl")
  @SuppressWarnings("ReferenceEquality") // TLCState.Empty is a singleton.
  static void cacheIfValid(
      LazyValue argument,
      Value value,
      Tool tool,
      OpApplNode use,
      Context context,
      TLCState state,
      TLCState next,
      int control) {
    boolean initial = EvalControl.isInit(control);
    // The two operands of a composition start from different states.
    int fixed =
        initial || ActionComposition.isUsed()
            ? LevelConstants.ConstantLevel
            : LevelConstants.VariableLevel;
    if ((!initial && next == TLCState.Empty)
        || isAtMost(fixed, (LevelNode) argument.expr, argument.con, tool)) {
      argument.setValue(value);
    }
  }

  private static boolean isAtMost(int level, LevelNode expression, Context context, Tool tool) {
    if (expression.getLevel() > level) {
      return false;
    }
    for (SymbolNode parameter : expression.getLevelParams()) {
      Object given = tool.lookup(parameter, context, false);
      if (given instanceof LazyValue lazy) {
        boolean kept = lazy.getValue() != null && !lazy.isUncachable();
        if (!kept && !isAtMost(level, (LevelNode) lazy.expr, lazy.con, tool)) {
          return false;
        }
      } else if (given instanceof OpDefNode operator && !isAtMost(level, operator, context, tool)) {
        return false;
      }
    }
    return raisedTo <= level || tool.getLevelBound(expression, context, tool.getId()) <= level;
  }

  /**
   * Also bypasses the cache under a prime, because the cached value belongs to the current state
   * and not to the next one.
   */
  @Redirect(instruction = "isEnabled", in = "tlc2.tool.impl.Tool.evalApplImpl")
  static boolean bypassesCache(int control) {
    return EvalControl.isEnabled(control) || EvalControl.isPrimed(control);
  }

  /**
   * Bypasses the cache for the subscript of {@code <<A>>_v}. TLC does not use the cache if it is
   * given no next state.
   */
  @Redirect(
      instruction = "eval(SemanticNode, Context, TLCState, CostModel)",
      in = {"tlc2.tool.impl.Tool.getNextStates0", "tlc2.tool.impl.Tool.getNextStatesAllAssigned"})
  static IValue subscript(
      Tool tool, SemanticNode subscript, Context context, TLCState state, CostModel cost) {
    return tool.eval(subscript, context, state, /* s1= */ null, EvalControl.Clear, cost);
  }

  /**
   * Keeps TLC from resolving a variable when it passes it on as an argument. Under {@code ENABLED},
   * a variable of an instance does not mean the expression that was substituted for it.
   */
  @Redirect(
      instruction = "lookup(SymbolNode)",
      in = "tlc2.tool.impl.SymbolNodeValueLookupProvider.getVal")
  static @Nullable Object passedOn(Context context, SymbolNode name) {
    return name.getKind() == ASTConstants.VariableDeclKind ? null : context.lookup(name);
  }
}
