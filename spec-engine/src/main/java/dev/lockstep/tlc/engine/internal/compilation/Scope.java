package dev.lockstep.tlc.engine.internal.compilation;

import dev.lockstep.evaluator.internal.term.Term;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.OpDeclNode;
import tla2sany.semantic.SymbolNode;

/**
 * What names mean at a place of a spec. Immutable. Like TLC's contexts, the scope in the body of an
 * operator extends that of its caller, which is how the substitutions of an instance get there.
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

  private Scope(@Nullable Scope outer, Object name, Object meaning) {
    this.outer = outer;
    this.name = name;
    this.meaning = meaning;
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

  /** Says whether an {@code ENABLED} began between an outer scope and this one. */
  boolean hasEnabledSince(Scope home) {
    return entry(Boundary.ENABLED, false) != home.entry(Boundary.ENABLED, false);
  }

  @Nullable Object find(Object symbol) {
    return find(symbol, false);
  }

  /** Returns the meaning of a name, if wanted only from inside the innermost {@code ENABLED}. */
  @Nullable Object find(Object symbol, boolean isInsideEnabled) {
    Scope entry = entry(symbol, isInsideEnabled);
    return entry == null ? null : entry.meaning;
  }

  @SuppressWarnings("ReferenceEquality") // a name is a node of the syntax tree
  private @Nullable Scope entry(Object symbol, boolean isInsideEnabled) {
    for (Scope scope = this; scope != null; scope = scope.outer) {
      if (scope.name == symbol) {
        return scope;
      } else if (isInsideEnabled && scope.name == Boundary.ENABLED) {
        break;
      }
    }
    return null;
  }
}
