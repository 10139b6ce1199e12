package dev.lockstep.api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the method of a driver that makes the code take an action of the spec. The method receives
 * the action's arguments by position. {@link Drive} has an example and lists the types.
 *
 * <p>The method is also called where the spec forbids the step, and the code must then change
 * nothing. The result says what the code did:
 *
 * <ul>
 *   <li>A {@code void} method is judged by the {@linkplain Variable variables} alone.
 *   <li>A {@code boolean} method with all parameters returns false to refuse the step. Returning
 *       true for a forbidden step is a violation.
 *   <li>A method with fewer parameters returns the remaining argument, as {@code long
 *       acquire(String client)} does for {@code Acquire(client, token)}. The spec must allow the
 *       step with that value.
 * </ul>
 *
 * <p>If the method returns a {@code Future} or a {@code CompletionStage}, the step waits for it,
 * and its value or exception is that of the method.
 *
 * <p>The action may be any operator that the next-state relation reaches. Further parameters
 * receive the values that it chooses with {@code \E}, as in {@code void receive(int m)} for {@code
 * Receive == \E m \in msgs : ...}. An {@code Optional} parameter is empty in a branch of the action
 * that does not make its choice.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Action {
  /**
   * Returns the action's name in the spec. By default it is the method's, ignoring case and
   * underscores.
   */
  String value() default "";

  /**
   * Returns the names of the action's parameters or choices that the method returns instead of
   * receiving. By default these are the last parameters, and no choices. Several are returned as a
   * record with these names.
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
   * Returns the exceptions with which the code refuses the step. Any other exception is a failure,
   * and so is a {@link NullPointerException} or an {@link AssertionError} of which only a
   * superclass is listed.
   */
  Class<? extends Throwable>[] refusedBy() default {};

  /**
   * Returns whether the method is called only where the spec allows the step. Use it if the guard
   * describes the environment, such as a timeout or a client's behaviour, because the guard is then
   * not tested.
   */
  boolean onlyIfAllowed() default false;

  /**
   * Returns whether the method waits until the spec allows its step, as {@code take} waits for an
   * element. A drive or a walk then calls it only where the step is allowed. A race calls it
   * anywhere, and even a {@code void} method has taken its step when it returns.
   */
  boolean blocks() default false;
}
