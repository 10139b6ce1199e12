package dev.lockstep.evaluator.internal.code;

import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.value.Functions;
import dev.lockstep.evaluator.internal.value.Value;

/**
 * Finds the argument of one function application, or one key of an {@code EXCEPT}, in the domains
 * of functions. For a constant key, it remembers the result for the last domain.
 */
sealed class KeyFinder permits PathKey {
  private final boolean isConstant;

  /**
   * The hash of the {@link Value#keys} of the last function. Equal domains are different objects if
   * their states were read from disk.
   */
  private long lastKeysHash;

  private int lastIndex;

  KeyFinder(Term term) {
    this.isConstant = term.constant() != null;
  }

  /** Returns the {@link Functions#indexOf index} of the key, which has the given value. */
  final int indexIn(Value function, Value key) {
    Value keys = function.keys();
    if (keys != null && keys.hash() == lastKeysHash) {
      return lastIndex;
    }
    int index = Functions.indexOf(function, key);
    if (isConstant && keys != null) {
      lastKeysHash = keys.hash();
      lastIndex = index;
    }
    return index;
  }
}
