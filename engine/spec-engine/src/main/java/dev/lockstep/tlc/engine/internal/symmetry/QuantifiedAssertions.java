package dev.lockstep.tlc.engine.internal.symmetry;

import dev.lockstep.tlc.engine.internal.ReachabilityWalk;
import dev.lockstep.tlc.engine.internal.TlcNodes;
import java.util.stream.Stream;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SubstInNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.BuiltInOPs;
import tlc2.tool.ToolGlobals;
import tlc2.tool.impl.FastTool;
import tlc2.util.Context;

/**
 * Finds out whether an {@code Assert} may be evaluated below a quantifier. A quantifier stops at
 * the first element that decides it, so such an assertion can fail in a state and be skipped in a
 * symmetric one. The quantifiers at which TLC splits the next-state relation into actions do not
 * count, because all their elements are tried.
 */
final class QuantifiedAssertions {
  private final FastTool tool;
  private final ReachabilityWalk all = new ReachabilityWalk();
  private final ReachabilityWalk quantified = new ReachabilityWalk();
  private boolean isFound;

  private QuantifiedAssertions(FastTool tool) {
    this.tool = tool;
  }

  static boolean occurIn(FastTool tool) {
    return new QuantifiedAssertions(tool).find();
  }

  private boolean find() {
    Stream.of(tool.getActions(), tool.getInvariants(), tool.getImpliedActions())
        .flatMap(Stream::of)
        .forEach(formula -> all.add(formula.pred));
    Stream.of(tool.getModelConstraints(), tool.getActionConstraints())
        .flatMap(Stream::of)
        .forEach(all::add);
    all.run(this::visit);
    for (SemanticNode node : all.seen()) {
      if (node instanceof SubstInNode instance) {
        Stream.of(instance.getSubsts()).forEach(one -> quantified.add(one.getExpr()));
      }
    }
    quantified.run(
        (operator, site) -> {
          isFound |= operator.getName().toString().matches("(.*!)?Assert");
          enter(operator, quantified);
        });
    return isFound;
  }

  private void visit(SymbolNode operator, SemanticNode site) {
    int code = BuiltInOPs.getOpCode(operator.getName());
    boolean mayStopEarly =
        code == ToolGlobals.OPCODE_be
            || code == ToolGlobals.OPCODE_bf
            || code == ToolGlobals.OPCODE_enabled;
    // An argument is evaluated where the operator uses it, which may be below a quantifier.
    boolean hasLazyArguments = operator.getKind() != ASTConstants.BuiltInKind;
    if (site instanceof OpApplNode && (mayStopEarly || hasLazyArguments)) {
      TlcNodes.children(site).forEach(quantified::add);
    }
    enter(operator, all);
  }

  private void enter(SymbolNode operator, ReachabilityWalk walk) {
    if (tool.lookup(operator, Context.Empty, false) instanceof OpDefNode definition) {
      walk.add(definition.getBody());
    }
  }
}
