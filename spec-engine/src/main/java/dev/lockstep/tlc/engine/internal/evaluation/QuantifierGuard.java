package dev.lockstep.tlc.engine.internal.evaluation;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.LevelConstants;
import tlc2.tool.Action;
import tlc2.tool.TLCState;
import tlc2.tool.impl.FastTool;
import tlc2.util.Context;

/**
 * The conjuncts that stand before a quantifier in the spec, and below it in the {@link
 * NextRelation}. Where they are false, TLC does not evaluate the quantifier's set, so a set that
 * cannot be listed there counts as empty. A set that can be listed keeps its elements: explanations
 * name them, and the behaviours of a seed depend on them. Immutable.
 */
public final class QuantifierGuard {

  private final FastTool tool;
  private final @Nullable Action conjunction;
  private final List<ExprOrOpArgNode> conditions;

  QuantifierGuard(FastTool tool, List<ExprOrOpArgNode> conjuncts, @Nullable Action conjunction) {
    this.tool = tool;
    this.conjunction = conjunction;
    this.conditions =
        conjuncts.stream()
            .takeWhile(one -> one.getLevel() <= LevelConstants.VariableLevel)
            .toList();
  }

  /** Returns the conjuncts before the first that speaks of the next state. */
  public List<ExprOrOpArgNode> conditions() {
    return conditions;
  }

  /** Says whether TLC stops before the quantifier, and throws what TLC throws on the way. */
  public boolean isFalse(Context context, TLCState state) {
    return conjunction != null && tool.getNextStates(conjunction, context, state).size() == 0;
  }
}
