package dev.lockstep.tlc.engine.internal.compiler;

import dev.lockstep.evaluator.internal.term.Term;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.OpDeclNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SymbolNode;

/**
 * The bindings of names at some point in a spec. Instances are immutable and thread-safe.
 *
 * <p>Names are scoped lexically, by means of {@link SyntaxClosure}s. The exception is the
 * substitutions of a TLA+ {@code INSTANCE}, which also apply in the body of a called top-level
 * operator. They apply there because the scope in that body extends the scope of the operator's
 * caller.
 */
public final class NameScope {

  public static final NameScope EMPTY = new NameScope(null, "", "", null);

  private final @Nullable NameScope outer;
  private final Object name;
  private final Object meaning;
  private final NameScope boundary;

  /** The innermost substitution of a variable that lexically encloses this binding, or null. */
  private final @Nullable NameScope enclosingSubstitution;

  private NameScope(
      @Nullable NameScope outer, Object name, Object meaning, @Nullable NameScope enclosing) {
    this.outer = outer;
    this.name = name;
    this.meaning = meaning;
    this.boundary = name instanceof OpDeclNode || outer == null ? this : outer.boundary;
    this.enclosingSubstitution = enclosing == null ? null : enclosing.substitution();
  }

  /** Returns this scope extended by a binding of {@code symbol} to {@code value}. */
  public NameScope with(SymbolNode symbol, Term value) {
    return bind(symbol, value);
  }

  NameScope bind(Object symbol, Object to) {
    return bind(symbol, to, this);
  }

  /**
   * Returns this scope extended by a binding that is written lexically inside {@code enclosing}.
   */
  NameScope bind(Object symbol, Object to, NameScope enclosing) {
    return new NameScope(this, symbol, to, enclosing);
  }

  /**
   * Returns the part of this scope on which top-level definitions depend. It begins at the
   * innermost substitution of a constant or variable.
   */
  NameScope boundary() {
    return boundary;
  }

  /**
   * Returns the innermost substitution of a variable that lexically encloses this scope, or null.
   */
  @Nullable NameScope substitution() {
    return NameTranslator.isVariable(name) ? this : enclosingSubstitution;
  }

  /** Returns whether this scope is inside an instance that substitutes a variable. */
  public boolean substitutesVariables() {
    return substitution() != null;
  }

  /**
   * Returns the position of a variable's substitution among the substitutions that enclose {@code
   * place}, counting from the innermost. Returns -1 if this scope does not substitute the variable,
   * or if its substitution does not enclose {@code place}.
   */
  @SuppressWarnings("ReferenceEquality") // Each binding is a separate scope object.
  int positionOfSubstitution(SymbolNode variable, NameScope place) {
    NameScope binding = binding(variable);
    int position = 0;
    for (NameScope at = place.substitution();
        at != null;
        at = at.enclosingSubstitution, position++) {
      if (at == binding) {
        return position;
      }
    }
    return -1;
  }

  /**
   * Returns whether TLC's context has no bindings at this point. That context omits the definitions
   * of a {@code LET} that TLC does not cache.
   */
  boolean isEmptyInTlc() {
    return outer == null
        || (name instanceof OpDefNode
            && meaning instanceof SyntaxClosure closure
            && (closure.isOperator() || !closure.isCached())
            && outer.isEmptyInTlc());
  }

  @Nullable Object find(Object symbol) {
    NameScope binding = binding(symbol);
    return binding == null ? null : binding.meaning;
  }

  @SuppressWarnings("ReferenceEquality") // names are nodes of the syntax tree
  private @Nullable NameScope binding(Object symbol) {
    NameScope scope = this;
    while (scope != null && scope.name != symbol) {
      scope = scope.outer;
    }
    return scope;
  }
}
