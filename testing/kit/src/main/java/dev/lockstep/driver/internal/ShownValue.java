package dev.lockstep.driver.internal;

import dev.lockstep.trace.internal.LoggedValue;
import dev.lockstep.value.TlaValue;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A variable or a result of Java code, with the facts that its {@link LoggedValue} no longer has.
 * Instances are immutable and thread-safe.
 *
 * @param value the value, in which only the Java sets that promise no order are sets
 * @param withoutOrder the value in which all collections that promise no order are sets, such as a
 *     priority queue or the values of a hash map
 * @param logged the value for the comparison with the spec
 * @param snapshot the Java content that was converted, if equal content may give this object again
 */
public record ShownValue(
    TlaValue value, TlaValue withoutOrder, LoggedValue logged, @Nullable ValueSnapshot snapshot) {

  ShownValue(TlaValue value, TlaValue withoutOrder) {
    this(value, withoutOrder, LoggedValue.of(value), null);
  }

  /** Applies a function to both forms. */
  public ShownValue map(UnaryOperator<TlaValue> change) {
    TlaValue changed = change.apply(value);
    return new ShownValue(
        changed, withoutOrder.equals(value) ? changed : change.apply(withoutOrder));
  }
}
