package dev.lockstep.tlc.engine.internal.names;

import dev.lockstep.tlc.engine.internal.interpreted.NextRelation.Leaf;
import dev.lockstep.tlc.engine.internal.syntax.ContextualFormula;
import dev.lockstep.tlc.engine.internal.syntax.InstancePrefix;
import java.util.List;
import tla2sany.semantic.SemanticNode;
import tlc2.util.Context;

/** A part of the next-state relation, with the meanings of its names and its instances. */
record Formula(SemanticNode node, Context context, InstancePrefix prefix) {

  static List<Formula> conjuncts(Leaf leaf, Context context) {
    return leaf.conjuncts().stream().map(one -> new Formula(one, context, leaf.prefix())).toList();
  }

  Formula part(SemanticNode part) {
    return new Formula(part, context, prefix);
  }

  Formula part(SemanticNode part, Context inner) {
    return new Formula(part, inner, prefix);
  }

  ContextualFormula contextual() {
    return new ContextualFormula(node, context);
  }
}
