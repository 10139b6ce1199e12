package dev.lockstep.driver.internal;

import dev.lockstep.trace.internal.LoggedValue;
import dev.lockstep.value.TlaValue;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A variable or a result of Java code, with the facts that its {@link LoggedValue} no longer has.
 * Instances are immutable and thread-safe.
 *
 * @param forms gives the converted value, which it may compute only then
 * @param snapshot the Java content, if it is small enough to be copied
 */
public record ShownValue(Supplier<Forms> forms, @Nullable ValueSnapshot snapshot) {

  /** The results of a conversion. */
  record Forms(TlaValue value, TlaValue withoutOrder, LoggedValue logged)
      implements Supplier<Forms> {
    Forms(TlaValue value, TlaValue withoutOrder) {
      this(value, withoutOrder, LoggedValue.of(value));
    }

    @Override
    public Forms get() {
      return this;
    }
  }

  /** Creates a value that has been converted. */
  public ShownValue(TlaValue value, TlaValue withoutOrder) {
    this(new Forms(value, withoutOrder), null);
  }

  /** Returns the value, in which only the Java sets that promise no order are sets. */
  public TlaValue value() {
    return forms.get().value();
  }

  /**
   * Returns the value in which all collections that promise no order are sets, such as a priority
   * queue or the values of a hash map.
   */
  public TlaValue withoutOrder() {
    return forms.get().withoutOrder();
  }

  /** Returns the value for the comparison with the spec. */
  public LoggedValue logged() {
    return forms.get().logged();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ShownValue that
        && forms.get().equals(that.forms.get())
        && Objects.equals(snapshot, that.snapshot);
  }

  @Override
  public int hashCode() {
    return forms.get().hashCode();
  }

  /** Applies a function to both forms. */
  public ShownValue map(UnaryOperator<TlaValue> change) {
    TlaValue changed = change.apply(value());
    return new ShownValue(
        changed, withoutOrder().equals(value()) ? changed : change.apply(withoutOrder()));
  }
}
