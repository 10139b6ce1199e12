package dev.lockstep.evaluator.internal.code;

import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.value.Sets;
import dev.lockstep.evaluator.internal.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * The node for {@code \in}, if the set is listed.
 *
 * <p>A tuple, a record or a set that is absent is expensive to look up, because the lookup must
 * fail if the value cannot be compared with the elements. If such values are tested against the
 * same set several times in a row, the node therefore uses an {@link ElementIndex}. It then does
 * not even build a tuple or a record that the index knows.
 */
final class MemberNode extends ExpressionNode.Condition {
  private final ExpressionNode element;
  private final ExpressionNode set;
  private final WorkMeter meter;

  /** The constructor of the element, if the element has one that may be evaluated twice. */
  private final OperationNodes.@Nullable FunctionOf constructor;

  private @Nullable ElementIndex index;

  /** The number of repeated sets after which the index is created, or a negative number. */
  private int repeatsBeforeIndex;

  private long lastSetHash;

  MemberNode(Term term, ExpressionNode element, ExpressionCompiler compiler) {
    this.element = element;
    this.set = compiler.selections.items(term);
    this.meter = compiler.meter;
    this.constructor =
        compiler.compileWithoutMemo(term.operand(0)) instanceof OperationNodes.FunctionOf function
            ? function
            : null;
    this.repeatsBeforeIndex = term.isImpure() ? -1 : compiler.thresholds.usesBeforeIndex();
  }

  @Override
  boolean decide(Value[] frame) {
    if (index != null) {
      return decideIndexed(index, frame);
    }
    Value value = element.value(frame);
    Value all = set.value(frame);
    if (!value.isAtom()) {
      meter.work += all.items().length / 2;
      if (repeatsBeforeIndex >= 0 && isRepeated(all) && repeatsBeforeIndex-- == 0) {
        index = new ElementIndex();
      }
    }
    return Sets.contains(all, value);
  }

  private boolean isRepeated(Value all) {
    boolean isRepeated = all.hash() == lastSetHash;
    lastSetHash = all.hash();
    return isRepeated;
  }

  private boolean decideIndexed(ElementIndex elements, Value[] frame) {
    long hash = constructor == null ? element.value(frame).hash() : constructor.hash(frame);
    Value all = set.value(frame);
    if (elements.covers(all) || (isRepeated(all) && elements.cover(all))) {
      int entry = elements.find(hash);
      if (entry >= 0) {
        return elements.isElement(entry);
      }
      elements.add(element.value(frame));
    }
    if (elements.isUnusable()) {
      index = null;
    }
    return Sets.contains(all, element.value(frame));
  }
}
