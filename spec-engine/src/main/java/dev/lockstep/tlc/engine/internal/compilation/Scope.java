package dev.lockstep.tlc.engine.internal.compilation;

import dev.lockstep.evaluator.internal.term.Term;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.OpDeclNode;
import tla2sany.semantic.SymbolNode;

/**
 * What names mean at a place of a spec. Immutable. The scope in the body of a module's operator
 * extends that of its caller, which is how the substitutions of an instance get there. All other
 * names are lexical, by {@link Closure}s.
 */
public final class Scope {

  public static final Scope EMPTY = new Scope(null, Boundary.INSTANCE, Boundary.INSTANCE);

  /** The entries after which the definitions of a module may mean something else. */
  private enum Boundary {
    INSTANCE,
    ENABLED
  }

  private final @Nullable Scope outer;
  private final Object name;
  private final Object meaning;
  private final Scope boundary;
  private final int enabledDepth;

  private Scope(@Nullable Scope outer, Object name, Object meaning) {
    this.outer = outer;
    this.name = name;
    this.meaning = meaning;
    this.enabledDepth =
        (outer == null ? 0 : outer.enabledDepth) + (name == Boundary.ENABLED ? 1 : 0);
    boolean isBoundary = name instanceof Boundary || name instanceof OpDeclNode;
    this.boundary = isBoundary || outer == null ? this : outer.boundary;
  }

  /** Returns the scope in which a name has a value. */
  public Scope with(SymbolNode symbol, Term value) {
    return bind(symbol, value);
  }

  Scope bind(Object symbol, Object to) {
    return new Scope(this, symbol, to);
  }

  Scope insideEnabled() {
    return bind(Boundary.ENABLED, Boundary.ENABLED);
  }

  /** Returns the part of the scope on which the definitions of a module depend. */
  Scope boundary() {
    return boundary;
  }

  /** Returns how many {@code ENABLED} stand around the place. */
  int enabledDepth() {
    return enabledDepth;
  }

  @Nullable Object find(Object symbol) {
    return find(symbol, false);
  }

  /** Returns the meaning of a name, if wanted only from inside the innermost {@code ENABLED}. */
  @SuppressWarnings("ReferenceEquality") // a name is a node of the syntax tree
  @Nullable Object find(Object symbol, boolean isInsideEnabled) {
    for (Scope scope = this; scope != null; scope = scope.outer) {
      if (scope.name == symbol) {
        return scope.meaning;
      } else if (isInsideEnabled && scope.name == Boundary.ENABLED) {
        break;
      }
    }
    return null;
  }
}
