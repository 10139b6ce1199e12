package dev.lockstep.tlc.engine.patch;

import dev.lockstep.tlc.engine.internal.TlcInternals;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.ExprNode;
import tla2sany.semantic.OpApplNode;
import tlc2.tool.Action;
import tlc2.tool.Specs;
import tlc2.tool.impl.SpecProcessor;
import tlc2.util.Context;
import tlc2.util.Vect;

/**
 * Accepts a Boolean variable as a property, or as a conjunct of one. Like any state predicate, it
 * must then be true in the initial states. TLC expects a name in this place to be a definition.
 */
@Only17
final class VariableProperty {

  private VariableProperty() {}

  @Before("tlc2.tool.impl.SpecProcessor.processConfigProps")
  static boolean property(
      SpecProcessor spec,
      String name,
      ExprNode conjunct,
      Context context,
      tlc2.util.List substitutions) {
    if (!(conjunct instanceof OpApplNode use)
        || use.getOperator().getKind() != ASTConstants.VariableDeclKind) {
      return false;
    }
    add(spec, "impliedInitVec", new Action(Specs.addSubsts(conjunct, substitutions), context));
    add(spec, "impliedInitNameVec", name);
    return true;
  }

  @SuppressWarnings("unchecked")
  private static void add(SpecProcessor spec, String list, Object element) {
    ((Vect<Object>) TlcInternals.get(SpecProcessor.class, list, spec)).addElement(element);
  }
}
