package dev.lockstep.tlc.engine.internal.compiler;

import static dev.lockstep.tlc.engine.internal.TlcNodes.opcode;

import dev.lockstep.evaluator.internal.term.Term;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDeclNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tlc2.tool.ToolGlobals;

/**
 * Translates the conjuncts that can assign a value to a variable: {@code x' = e}, {@code x' \in S}
 * and {@code UNCHANGED x}. As in TLC, the syntax of a conjunct decides whether it assigns or only
 * compares.
 */
final class AssignmentTranslator {

  /**
   * An expression after names without arguments have been replaced by their definitions.
   *
   * @param isWrapped whether the expression was inside a {@code LET}, a label or an instance
   */
  record Resolved(SemanticNode node, NameScope scope, boolean isWrapped) {
    boolean applies(int opcode) {
      return node instanceof OpApplNode application && opcode(application) == opcode;
    }

    SemanticNode[] operands() {
      return ((OpApplNode) node).getArgs();
    }
  }

  private final TermCompiler translator;

  AssignmentTranslator(TermCompiler translator) {
    this.translator = translator;
  }

  Resolved resolve(SemanticNode node, NameScope scope, PrimeMode mode, boolean isWrapped) {
    SemanticNode body = TermCompiler.body(node);
    if (body != null) {
      return resolve(body, TermCompiler.scopeOfBody(node, scope), mode, true);
    } else if (node instanceof OpApplNode name && name.getOperator().getArity() == 0) {
      Object meaning = translator.names.meaning(name.getOperator(), scope, mode);
      if (meaning instanceof SyntaxClosure closure) {
        return resolve(closure.node, closure.definingScope(), mode, isWrapped);
      } else if (meaning instanceof OpDefNode definition && definition.getBody() != null) {
        return resolve(definition.getBody(), scope, mode, isWrapped);
      } else if (NameTranslator.isVariable(name.getOperator())) {
        return new Resolved(name.getOperator(), scope, isWrapped);
      }
    }
    return new Resolved(node, scope, isWrapped);
  }

  /** Like {@link #resolve}, but also replaces the calls of operators that are not recursive. */
  Resolved resolveCalls(SemanticNode node, NameScope scope, PrimeMode mode) {
    Resolved resolved = resolve(node, scope, mode, false);
    if (!(resolved.node() instanceof OpApplNode call)
        || opcode(call) != 0
        || translator.terms.purity().hasEffects()) {
      return resolved;
    }
    Object meaning = translator.names.meaning(call.getOperator(), resolved.scope(), mode);
    NameScope home = resolved.scope();
    if (meaning instanceof SyntaxClosure closure) {
      meaning = closure.node;
      home = closure.definingScope();
    }
    if (!(meaning instanceof OpDefNode definition)
        || definition.getBody() == null
        || definition.getInRecursive()
        || !(translator.tool.lookup(definition) instanceof OpDefNode same
            && same.equals(definition))) {
      return resolved;
    }
    Object[] arguments = new Object[call.getArgs().length];
    for (int i = 0; i < arguments.length; i++) {
      arguments[i] = NameTranslator.argument(call.getArgs()[i], resolved.scope());
    }
    NameScope inner = OperatorCallTranslator.bind(definition.getParams(), arguments, home);
    return resolveCalls(definition.getBody(), inner, mode);
  }

  /**
   * Returns the slot that {@code left = …} assigns, or null if the equation is only a comparison.
   */
  @Nullable Term assignedSlot(SemanticNode left, NameScope scope, PrimeMode mode) {
    boolean isInitial = mode == PrimeMode.PRIMED;
    PrimeMode next = isInitial ? mode : mode.primed();
    Resolved resolved = resolve(left, scope, next, false);
    if (!isInitial) {
      if (!resolved.applies(ToolGlobals.OPCODE_prime)) {
        return null;
      }
      resolved = resolve(resolved.operands()[0], resolved.scope(), next, false);
    }
    return resolved.node() instanceof OpDeclNode variable
        ? slot(variable, resolved.scope(), next)
        : null;
  }

  private Term slot(OpDeclNode variable, NameScope scope, PrimeMode mode) {
    return translator.names.value(translator.names.meaning(variable, scope, mode), scope, mode);
  }

  /** Translates {@code UNCHANGED node} as an action, which can assign the variables in it. */
  Term unchanged(SemanticNode node, NameScope scope, PrimeMode mode) {
    Resolved resolved = resolve(node, scope, mode.primed(), false);
    if (resolved.node() instanceof OpDeclNode variable) {
      Term current = translator.translate(node, scope, mode, false);
      return translator.actions.keep(slot(variable, resolved.scope(), mode.primed()), current);
    } else if (resolved.isWrapped() || !resolved.applies(ToolGlobals.OPCODE_tup)) {
      return translator.unchanged(node, scope, mode);
    }
    List<Term> parts = new ArrayList<>();
    for (SemanticNode part : resolved.operands()) {
      // Inside ENABLED, TLC evaluates the first component, and then the others from last to first.
      int position = mode.isInEnabled() ? Math.min(1, parts.size()) : parts.size();
      parts.add(position, unchanged(part, resolved.scope(), mode));
    }
    return translator.actions.and(parts);
  }
}
