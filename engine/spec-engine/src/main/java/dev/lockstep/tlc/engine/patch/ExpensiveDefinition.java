package dev.lockstep.tlc.engine.patch;

import dev.lockstep.tlc.engine.internal.TlcInternals;
import dev.lockstep.tlc.engine.internal.compiler.ExpensiveConstants;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tlc2.tool.impl.FastTool;
import tlc2.tool.impl.SpecProcessor;
import tlc2.tool.impl.Tool;

/**
 * Lets a check pass the expensive constant definitions to Lockstep's evaluator. Without this patch,
 * TLC evaluates all of them while it loads the spec.
 */
@Only17
final class ExpensiveDefinition {

  private ExpensiveDefinition() {}

  /** TLC passes the name of a constant here if the configuration replaces that constant. */
  @Before("tlc2.tool.impl.WorkerValue.demux(OpDefEvaluator, SemanticNode, OpDefNode)")
  static @Nullable Object evaluate(Object tool, SemanticNode name, OpDefNode definition) {
    FastTool loading = (FastTool) tool;
    if (definition.getName().toString().equals(loading.getModelConfig().getSymmetry())
        && DeferredSymmetry.appliesTo(loading)) {
      // TLC leaves a definition that fails unevaluated until it is used.
      throw new IllegalStateException(definition.getName() + " is deferred");
    }
    return ExpensiveConstants.evaluateWhileLoading(
        loading, definition, /* mayDefer= */ name instanceof OpDefNode);
  }

  /** Gives the tool its modules, which the translation needs, before TLC would do so. */
  @Before("tlc2.tool.impl.SpecProcessor.processConstantDefns()")
  static void publishModules(SpecProcessor modules) {
    Object tool = TlcInternals.get(SpecProcessor.class, "opDefEvaluator", modules);
    TlcInternals.set(Tool.class.getSuperclass(), "specProcessor", tool, modules);
  }
}
