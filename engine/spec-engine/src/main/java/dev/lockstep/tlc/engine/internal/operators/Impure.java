package dev.lockstep.tlc.engine.internal.operators;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the Java implementation of an operator that has a side effect, or whose result depends on
 * more than its arguments. Lockstep's engine never caches, skips or reorders a call of it.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Impure {

  /**
   * Returns whether the result is always {@code TRUE}. The search then need not record the results
   * for a replay.
   */
  boolean isAlwaysTrue() default false;
}
