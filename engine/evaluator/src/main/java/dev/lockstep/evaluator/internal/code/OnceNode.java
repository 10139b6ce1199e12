package dev.lockstep.evaluator.internal.code;

import dev.lockstep.evaluator.internal.term.Op;
import dev.lockstep.evaluator.internal.value.Value;
import java.util.ArrayList;
import java.util.List;

/**
 * The node for an {@link Op#ONCE} term. As in TLC, a cached value is valid for as long as the
 * primed variables that were assigned when it was computed keep their values.
 *
 * <p>The slot holds {@code FALSE} or a sequence. The sequence consists of the value, followed by
 * the slot number and the value of each of those variables.
 */
final class OnceNode extends ExpressionNode {

  private final int slot;
  private final int variables;
  private final ExpressionNode body;

  OnceNode(int slot, int variables, ExpressionNode body) {
    this.slot = slot;
    this.variables = variables;
    this.body = body;
  }

  @Override
  Value evaluate(Value[] frame) {
    Value cache = frame[slot];
    if (cache != null && !cache.isAtom() && isValid(cache.items(), frame)) {
      return cache.items()[0];
    }
    List<Value> entry = new ArrayList<>(List.of(body.value(frame)));
    for (int primed = variables; primed < 2 * variables; primed++) {
      if (frame[primed] != null) {
        entry.add(Value.of(primed));
        entry.add(frame[primed]);
      }
    }
    frame[slot] = Value.sequence(entry.toArray(new Value[0]));
    return entry.getFirst();
  }

  private static boolean isValid(Value[] entry, Value[] frame) {
    for (int i = 1; i < entry.length; i += 2) {
      Value now = frame[entry[i].asInteger()];
      if (now == null || !now.is(entry[i + 1])) {
        return false;
      }
    }
    return true;
  }
}
