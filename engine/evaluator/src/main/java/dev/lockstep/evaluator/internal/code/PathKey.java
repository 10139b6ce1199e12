package dev.lockstep.evaluator.internal.code;

import dev.lockstep.evaluator.internal.term.Term;
import org.jspecify.annotations.Nullable;

/** A key in a path such as {@code [i][k].term}, linked to the keys that follow it. */
final class PathKey extends KeyFinder {
  final ExpressionNode key;
  final @Nullable PathKey next;

  PathKey(Term term, ExpressionNode key, @Nullable PathKey next) {
    super(term);
    this.key = key;
    this.next = next;
  }
}
