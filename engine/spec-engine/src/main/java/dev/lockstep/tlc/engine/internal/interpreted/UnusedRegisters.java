package dev.lockstep.tlc.engine.internal.interpreted;

import dev.lockstep.tlc.engine.internal.ReachabilityWalk;
import java.util.ArrayList;
import java.util.List;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.StringNode;
import tlc2.tool.impl.FastTool;

/**
 * Lets a spec that collects statistics with {@code TLCSet} be used outside a check, where there are
 * no registers. The operator gets its definition in TLA+, which is {@code TRUE} and does not
 * evaluate its arguments. That cannot change a step, because {@code TLCGet} of a register remains
 * an error.
 */
final class UnusedRegisters {

  private UnusedRegisters() {}

  /** Turns {@code TLCSet} off, unless the spec could read a value without an error. */
  static void ignoreWrites(FastTool tool) {
    ReachabilityWalk walk = new ReachabilityWalk();
    // A log or a driver may name any definition, not only those that the model uses.
    for (OpDefNode definition : tool.getSpecProcessor().getRootModule().getOpDefs()) {
      if (SideEffects.nameInTlc(definition).isEmpty()) {
        walk.add(definition.getBody());
      }
    }
    List.of(tool.getAssumptions()).forEach(walk::add);
    List<OpDefNode> used = new ArrayList<>();
    walk.run(
        (operator, at) -> {
          if (operator instanceof OpDefNode definition) {
            used.add(definition);
            walk.add(definition.getBody());
          }
        });
    if (used.stream().anyMatch(UnusedRegisters::readsWithDefault)
        || walk.seen().stream().anyMatch(UnusedRegisters::namesProperty)) {
      return;
    }
    for (OpDefNode definition : used) {
      if (SideEffects.nameInTlc(definition).equals("TLCSet")) {
        for (OpDefNode each : List.of(definition, definition.getSource())) {
          each.setToolObject(tool.getId(), null);
          each.getBody().setToolObject(tool.getId(), null);
        }
      }
    }
  }

  private static boolean readsWithDefault(OpDefNode definition) {
    return SideEffects.nameInTlc(definition).matches("TLCGet.+");
  }

  /** Returns whether a node is the key of a system property, which can be read outside a check. */
  private static boolean namesProperty(SemanticNode node) {
    return node instanceof StringNode text && text.getRep().toString().startsWith("-D");
  }
}
