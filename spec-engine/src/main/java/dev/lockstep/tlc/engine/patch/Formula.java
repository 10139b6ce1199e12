package dev.lockstep.tlc.engine.patch;

import org.jspecify.annotations.Nullable;
import tla2sany.semantic.APSubstInNode;
import tla2sany.semantic.LabelNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.Subst;
import tla2sany.semantic.SubstInNode;
import tlc2.tool.impl.SymbolNodeValueLookupProvider;
import tlc2.util.Context;

/** An expression of a spec, and what its names stand for. */
record Formula(SemanticNode node, Context context) {

  /** Returns what is inside, if this is an instance's definition, a {@code LET} or a label. */
  @Nullable Formula unwrapped(SymbolNodeValueLookupProvider tool, int id) {
    return switch (node) {
      case SubstInNode instance ->
          new Formula(instance.getBody(), with(instance.getSubsts(), tool, id));
      case APSubstInNode instance ->
          new Formula(instance.getBody(), with(instance.getSubsts(), tool, id));
      case LetInNode let -> new Formula(let.getBody(), context);
      case LabelNode label -> new Formula(label.getBody(), context);
      default -> null;
    };
  }

  private Context with(Subst[] substitutions, SymbolNodeValueLookupProvider tool, int id) {
    Context inner = context;
    for (Subst substitution : substitutions) {
      inner =
          inner.cons(
              substitution.getOp(),
              tool.getVal(substitution.getExpr(), context, /* cachable= */ false, id));
    }
    return inner;
  }
}
