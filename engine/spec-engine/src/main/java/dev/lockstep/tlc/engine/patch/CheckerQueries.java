package dev.lockstep.tlc.engine.patch;

import dev.lockstep.tlc.engine.internal.operators.CheckerOperators;
import org.jspecify.annotations.Nullable;
import tlc2.value.impl.Value;

/**
 * Replaces {@code TLCGet} and {@code TLCSet} with {@link CheckerOperators}, which know the
 * arguments of TLC 1.8 and also work with Lockstep's engine.
 */
@Only17
final class CheckerQueries {

  private CheckerQueries() {}

  @Before("tlc2.module.TLC.TLCGet")
  static @Nullable Value get(Value key) {
    return CheckerOperators.get(key);
  }

  @Before("tlc2.module.TLC.TLCSet")
  static @Nullable Value set(Value key, Value value) {
    return CheckerOperators.set(key, value);
  }
}
