package dev.lockstep.tlc.engine.patch;

import static dev.lockstep.tlc.engine.patch.MixedOrder.kind;
import static dev.lockstep.tlc.engine.patch.MixedOrder.table;

import java.util.Arrays;
import tlc2.value.impl.ModelValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.Value;
import util.UniqueString;

/**
 * Makes two records or functions compare as unequal if their domains differ, whatever their values
 * are. Without this patch, TLC compares the values of the first keys before it sees that later keys
 * differ. The comparison fails if these values are of different kinds (tlaplus#652).
 *
 * <p>If unpatched TLC can compare two values, the patch keeps their order. The order must be kept
 * because {@code CHOOSE} and the fingerprints in checkpoints depend on it.
 */
@Only17
final class UnlikeFields {

  private UnlikeFields() {}

  @Redirect(
      instruction = "equals(Object)",
      in = {"tlc2.value.impl.RecordValue.equals", "tlc2.value.impl.FcnRcdValue.equals"})
  static boolean areEqual(Value value, Object other, Value one, Object two) {
    if (areOfDifferentKinds(value, (Value) other) && !haveSameDomain(one, (Value) two)) {
      return false;
    }
    try {
      return value.equals(other);
    } catch (RuntimeException e) {
      if (haveSameDomain(one, (Value) two)) {
        throw e;
      }
      return false;
    }
  }

  @Redirect(
      instruction = "compareTo(Object)",
      in = {
        "tlc2.value.impl.RecordValue.compareTo",
        "tlc2.value.impl.FcnRcdValue.compareToInterval",
        "tlc2.value.impl.FcnRcdValue.compareOtherInterval"
      })
  static int compare(Value value, Object other, Value one, Object two) {
    if (areOfDifferentKinds(value, (Value) other) && !haveSameDomain(one, (Value) two)) {
      return kind(value) - kind((Value) other);
    }
    try {
      return value.compareTo(other);
    } catch (RuntimeException e) {
      if (haveSameDomain(one, (Value) two)) {
        throw e;
      }
      return MixedOrder.compare(value, (Value) other, /* isKeysFirst= */ false);
    }
  }

  /**
   * Predicts most cases in which TLC's comparison would throw. Its exceptions are slow to create,
   * and in a set of messages they are the common case.
   */
  private static boolean areOfDifferentKinds(Value one, Value two) {
    return one.getClass() != two.getClass()
        && !(one instanceof ModelValue || two instanceof ModelValue)
        && kind(one) != kind(two);
  }

  /** Returns whether two normalised records or functions have the same domain. */
  private static boolean haveSameDomain(Value one, Value two) {
    return (one instanceof RecordValue record && two instanceof RecordValue other)
        ? Arrays.equals(record.names, other.names, UniqueString::compareTo)
        : Arrays.equals(
            table(one).getDomainAsValues(), table(two).getDomainAsValues(), Value::compareTo);
  }
}
