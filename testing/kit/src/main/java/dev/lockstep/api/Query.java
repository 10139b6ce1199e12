package dev.lockstep.api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the method of a driver that performs a read, which is an action that changes nothing. For
 * {@code Get(k, v) == v = store[k] /\ UNCHANGED vars}, the method {@code long get(String k)}
 * returns {@code v}. A {@code boolean} method with all parameters must return true exactly where
 * the spec allows the step. Any other answer is a violation. In other respects, a query is an
 * {@link Action}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Query {
  /**
   * Returns the action's name in the spec. By default it is the method's, ignoring case and
   * underscores.
   */
  String value() default "";

  /**
   * Returns the names of the action's parameters or choices that the method returns instead of
   * receiving. By default these are the last ones. Several are returned as a record with these
   * names.
   */
  String[] returns() default {};

  /**
   * Returns the names of the values that the action chooses with {@code \E} and that the method
   * receives after the action's arguments. By default these are the first ones in the spec, as many
   * as the method has further parameters. The name {@code "_"} says that the code makes the other
   * choices itself, so that their untaken steps cause no warning.
   */
  String[] choices() default {};

  /**
   * Returns the spec's value for null and an empty {@code Optional}, such as {@code "0"} or {@code
   * "none"}. Without it, such a result refuses the step.
   */
  String absent() default "";

  /**
   * Returns the exceptions with which the code refuses the step. Any other exception is a failure.
   */
  Class<? extends Throwable>[] refusedBy() default {};

  /**
   * Returns whether the method is called only where the spec allows the step. Use it if the guard
   * describes the environment, such as a timeout or a client's behaviour, because the guard is then
   * not tested.
   */
  boolean onlyIfAllowed() default false;
}
