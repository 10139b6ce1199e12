package dev.lockstep.tlc.engine.patch;

import dev.lockstep.tlc.engine.internal.compiler.DeferredDefinitions;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tlc2.tool.impl.Tool;

/**
 * Lets a check postpone the expensive constant definitions of a model that has only assumptions.
 * Without this patch, TLC evaluates all of them while it loads the spec.
 */
@Only17
final class ExpensiveDefinition {

  private ExpensiveDefinition() {}

  /** TLC passes the name of a constant here if the configuration replaces that constant. */
  @Before("tlc2.tool.impl.WorkerValue.demux(OpDefEvaluator, SemanticNode, OpDefNode)")
  static @Nullable Object evaluate(Object tool, SemanticNode name, OpDefNode definition) {
    return DeferredDefinitions.evaluateIfCheap(
        (Tool) tool, definition, /* mayDefer= */ name instanceof OpDefNode);
  }
}
