package dev.lockstep.tlc.engine.internal.compilation;

import dev.lockstep.evaluator.internal.term.Term;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SymbolNode;

/** An argument, a {@code LET} or a substitution, which is translated where it is used. */
final class Closure {

  /** An expression, or the definition of an operator. */
  final SemanticNode node;

  private final boolean entersEnabled;
  private final Map<Mode, Term> terms = new EnumMap<>(Mode.class);
  private Scope home;
  private @Nullable Scope homeInsideEnabled;

  /**
   * Creates one.
   *
   * @param entersEnabled whether its primes belong to an {@code ENABLED} around its use, as in TLC
   *     those of an operator do, and those of a {@code LET} around an action
   */
  Closure(SemanticNode node, Scope home, boolean entersEnabled) {
    this.node = node;
    this.home = home;
    this.entersEnabled = entersEnabled;
  }

  /** Returns the scope with the definitions of a {@code LET}, each of which sees all of them. */
  static Scope define(OpDefNode[] definitions, Scope outer, boolean isAroundAction) {
    List<Closure> closures = new ArrayList<>();
    Scope inner = outer;
    for (OpDefNode definition : definitions) {
      closures.add(
          definition.getArity() == 0
              ? new Closure(definition.getBody(), outer, isAroundAction)
              : new Closure(definition, outer, true));
      inner = inner.bind(definition, closures.getLast());
    }
    for (Closure closure : closures) {
      closure.home = inner;
    }
    return inner;
  }

  boolean isOperator() {
    return node instanceof SymbolNode;
  }

  /** Returns the scope in which it was written. Of a use, only an ENABLED around it matters. */
  Scope scope(Scope use) {
    if (!entersEnabled || use.enabledDepth() <= home.enabledDepth()) {
      return home;
    }
    if (homeInsideEnabled == null) {
      homeInsideEnabled = home.insideEnabled();
    }
    return homeInsideEnabled;
  }

  Term expression(Translator translator, Scope use, Mode mode) {
    Scope scope = scope(use);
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
