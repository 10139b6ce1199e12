package dev.lockstep.evaluator.internal.code;

import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.value.Functions;
import dev.lockstep.evaluator.internal.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * Finds the argument of one function application, or one key of an {@code EXCEPT}, in the domains
 * of functions. For a constant key, it remembers the result for the last domain.
 */
sealed class KeyFinder permits PathKey {
  private final boolean isConstant;

  /** The {@link Value#keys} of the last function, or a value that is never the keys of one. */
  private @Nullable Value lastKeys = Value.FALSE;

  private int lastIndex;

  KeyFinder(Term term) {
    this.isConstant = term.constant() != null;
  }

  /** Returns the {@link Functions#indexOf index} of the key, which has the given value. */
  final int indexIn(Value function, Value key) {
    if (function.keys() == lastKeys) {
      return lastIndex;
    }
    int index = Functions.indexOf(function, key);
    if (isConstant && function.keys() != null) {
      lastKeys = function.keys();
      lastIndex = index;
    }
    return index;
  }
}
