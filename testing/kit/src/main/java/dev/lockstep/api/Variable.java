package dev.lockstep.api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a field or method of a driver that shows a variable of the spec. Its value is compared with
 * the spec after every step. A variable that no member shows causes a warning.
 *
 * <p>A method with parameters shows a function whose domain never changes: {@code Long cache(String
 * n, String k)} is called for each {@code cache[n][k]} or {@code cache[n, k]}.
 *
 * <p>A member may also show a definition of the spec that has a value in each state, such as {@code
 * Total}. If the definition has parameters, the member holds a map from its arguments to its
 * values.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.FIELD, ElementType.METHOD})
public @interface Variable {
  /**
   * Returns the variable's name in the spec. By default it is the member's, ignoring case and
   * underscores. As in a log, it may be a part of a variable, such as {@code "lamp/on"} or {@code
   * "length(log/n1)"}.
   */
  String value() default "";

  /**
   * Returns the spec's value for null, an empty {@code Optional}, and a key of the initial state
   * that a {@code Map} lacks. It is a TLA+ literal such as {@code "0"} or {@code "{}"}, or else the
   * text of a string or a model value, such as {@code "none"}.
   */
  String absent() default "";
}
