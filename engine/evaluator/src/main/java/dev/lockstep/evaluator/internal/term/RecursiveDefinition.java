package dev.lockstep.evaluator.internal.term;

import dev.lockstep.evaluator.internal.value.EvaluationException;
import org.jspecify.annotations.Nullable;

/**
 * A recursive operator or function. Unlike other definitions, it cannot be inlined. Arguments are
 * passed by value.
 */
public final class RecursiveDefinition {

  private final int[] parameters;
  private volatile @Nullable Term body;

  /**
   * Creates a definition without a body. The body refers to this object, so it is supplied later
   * with {@link #define}.
   */
  public RecursiveDefinition(int[] parameters) {
    this.parameters = parameters;
  }

  public void define(Term definition) {
    body = definition;
  }

  /** Returns the slots of the parameters. The caller must not modify the array. */
  public int[] parameters() {
    return parameters;
  }

  boolean isDefined() {
    return body != null;
  }

  public Term body() {
    Term defined = body;
    if (defined == null) {
      throw EvaluationException.unsupported("a recursive definition that cannot be translated");
    }
    return defined;
  }
}
