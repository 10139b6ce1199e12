package dev.lockstep.tlc.engine.internal.compiled;

import dev.lockstep.evaluator.internal.value.Sets;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.tlc.engine.internal.interpreted.TlcValues;
import tlc2.value.impl.ModelValue;

/**
 * A value converter that accepts every TLC value, for callers that only inspect the hash and the
 * structure of the result. A value that Lockstep's evaluator cannot represent becomes an atom that
 * is identified by its text. This class is thread-safe.
 */
public final class LenientConverter extends CachingConverter {

  @Override
  protected Value convert(tlc2.value.impl.Value value) {
    if (value instanceof ModelValue model) {
      return Value.modelValue(model.val.toString(), model.val.getTok(), model.type);
    }
    try {
      if (TlcValues.hasComputedSize(value)) {
        // Fail immediately. Enumerating the set would fail only after a million elements.
        Sets.checkedSize(value.size());
      }
      return super.convert(value);
    } catch (RuntimeException e) {
      String text = value.toString();
      // No other atom has a negative rank.
      return Value.modelValue(text, text.hashCode() | Integer.MIN_VALUE);
    }
  }
}
