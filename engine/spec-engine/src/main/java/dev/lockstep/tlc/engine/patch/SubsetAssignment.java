package dev.lockstep.tlc.engine.patch;

import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.SemanticNode;
import tlc2.tool.Action;
import tlc2.tool.BuiltInOPs;
import tlc2.tool.TLCState;
import tlc2.tool.ToolGlobals;
import tlc2.tool.coverage.CostModel;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.value.impl.SubsetValue;
import tlc2.value.impl.Value;
import util.UniqueString;

/**
 * Lets {@code x' \subseteq S} assign a variable, as in TLC 1.8. The patch makes TLC treat the
 * formula as {@code x' \in SUBSET S} in an initial predicate, in an action and under {@code
 * ENABLED}.
 */
@Only17
final class SubsetAssignment {

  private static final String EVAL =
      "eval(SemanticNode, Context, TLCState, TLCState, int, CostModel)";
  private static final String INIT = "tlc2.tool.impl.Tool.getInitStatesAppl";
  private static final String ENABLED = "tlc2.tool.impl.Tool.enabledApplImpl";

  private SubsetAssignment() {}

  /** Returns the opcode of {@code \in} for a formula whose own operator is {@code \subseteq}. */
  @Redirect(
      instruction = "getOpCode",
      in = {INIT, ENABLED})
  static int opcode(UniqueString name, Tool tool, OpApplNode formula) {
    int opcode = BuiltInOPs.getOpCode(name);
    return opcode == ToolGlobals.OPCODE_subseteq && isInclusion(formula)
        ? ToolGlobals.OPCODE_in
        : opcode;
  }

  @Redirect(instruction = "getOpCode", in = "tlc2.tool.impl.Tool.getNextStatesApplImpl")
  static int opcodeInAction(UniqueString name, Tool tool, Action action, OpApplNode formula) {
    return opcode(name, tool, formula);
  }

  /**
   * Evaluates a part of a formula. For the right side of {@code \subseteq}, returns its subsets.
   */
  @Redirect(
      instruction = EVAL,
      in = {INIT, ENABLED})
  @SuppressWarnings("ReferenceEquality") // Nodes of the syntax tree are compared by identity.
  static Value part(
      Tool tool,
      SemanticNode part,
      Context context,
      TLCState state,
      TLCState next,
      int control,
      CostModel cost,
      Tool caller,
      OpApplNode formula) {
    Value value = tool.eval(part, context, state, next, control, cost);
    return isInclusion(formula) && part == formula.getArgs()[1]
        ? new SubsetValue(value, cost)
        : value;
  }

  @Redirect(instruction = EVAL, in = "tlc2.tool.impl.Tool.getNextStatesApplSwitch")
  static Value partOfAction(
      Tool tool,
      SemanticNode part,
      Context context,
      TLCState state,
      TLCState next,
      int control,
      CostModel cost,
      Tool caller,
      Action action,
      OpApplNode formula) {
    return part(tool, part, context, state, next, control, cost, caller, formula);
  }

  private static boolean isInclusion(OpApplNode formula) {
    return BuiltInOPs.getOpCode(formula.getOperator().getName()) == ToolGlobals.OPCODE_subseteq;
  }
}
