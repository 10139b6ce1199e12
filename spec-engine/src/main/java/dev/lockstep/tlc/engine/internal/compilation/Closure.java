package dev.lockstep.tlc.engine.internal.compilation;

import dev.lockstep.evaluator.internal.term.Term;
import java.util.EnumMap;
import java.util.Map;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SymbolNode;

/** An argument, a {@code LET} or a substitution, which is translated where it is used. */
final class Closure {

  /** An expression, or the definition of an operator. */
  final SemanticNode node;

  private final Scope home;
  private final boolean isDynamic;
  private final Map<Mode, Term> terms = new EnumMap<>(Mode.class);

  /**
   * Creates one.
   *
   * @param isDynamic whether TLC evaluates it in the context of its use, as it does operators, and
   *     a {@code LET} around an action
   */
  Closure(SemanticNode node, Scope home, boolean isDynamic) {
    this.node = node;
    this.home = home;
    this.isDynamic = isDynamic;
  }

  boolean isOperator() {
    return node instanceof SymbolNode;
  }

  /** Returns the scope for a use. The choice matters for the variables that ENABLED looks for. */
  Scope scope(Scope use, Mode mode) {
    return isDynamic && mode.isInEnabled() && use.hasEnabledSince(home) ? use : home;
  }

  Term expression(Translator translator, Scope use, Mode mode) {
    Scope scope = scope(use, mode);
    Term term = scope == home ? terms.get(mode) : null;
    if (term == null) {
      term = translator.translate(node, scope, mode, false);
      if (scope == home) {
        terms.put(mode, term);
      }
    }
    return term;
  }
}
