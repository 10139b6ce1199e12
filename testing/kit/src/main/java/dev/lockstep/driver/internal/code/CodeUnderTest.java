package dev.lockstep.driver.internal.code;

import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.driver.internal.Declarations;
import dev.lockstep.driver.internal.ShownValue;
import dev.lockstep.driver.internal.TypedSteps;
import dev.lockstep.driver.internal.contract.DriverException;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.trace.internal.LoggedCall;
import dev.lockstep.trace.internal.LoggedValue;
import dev.lockstep.trace.internal.Place;
import dev.lockstep.trace.internal.TraceHeader;
import dev.lockstep.value.TlaValue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;

/**
 * An implementation under test, in any language. It reports values in the same format as a log
 * does. In that format, a string may stand for either a TLA+ string or a model value.
 *
 * <p>Implementations are not thread-safe.
 */
public interface CodeUnderTest extends AutoCloseable {

  /** The result of asking the code to take a step. */
  enum Reply {
    /** The code took the step. */
    TAKEN,
    /** The code refused the step. */
    REFUSED,
    /** The step was not applicable, so the code was not asked. */
    NOT_APPLICABLE
  }

  /**
   * The response of an implementation: the result of the step, and the observed state after it.
   *
   * @param state a map that nobody changes
   */
  record Answer(Reply reply, SortedMap<Place, LoggedValue> state) {}

  /** The work that an implementation is known to have left after it has answered. */
  enum Pending {
    /** No work is known. */
    NOTHING,
    /** A thread runs or sleeps, so the code may go on as real time passes. */
    THREAD,
    /** A timer is set on a clock that only a further call advances. */
    TIMER
  }

  /** A further observation, without a step since the last one. */
  record Observation(SortedMap<Place, LoggedValue> state, Pending pending) {}

  /**
   * Tells the implementation which model will be driven. Called once, before any other method.
   *
   * @param header the name of the spec and its constants
   * @param constants the same constants as TLA+ values
   * @param texts the strings and the names of model values that occur in the spec
   */
  void open(TraceHeader header, SortedMap<String, TlaValue> constants, Set<String> texts)
      throws DriverException, CodeFailure;

  /** Returns the typed driver that controls this implementation, if there is one. */
  default Optional<TypedSteps> typed() {
    return Optional.empty();
  }

  /** Returns what the driver or the command itself says about the steps within its calls. */
  Declarations declarations();

  /** Returns the actions that the code takes, each with its choices, or none if it does not say. */
  Map<String, List<String>> actions();

  /** Returns whether the code itself lists an action, so that it certainly knows the name. */
  default boolean names(String action) {
    return actions().containsKey(action);
  }

  /** Returns the actions that cannot be triggered, with reasons. */
  Map<String, String> unsupported();

  /** Resets the implementation to the initial state with these values. */
  Answer init(Map<String, TlaValue> state) throws DriverException, CodeFailure;

  /** Asks the implementation to take a step. */
  Answer step(ActionCall call) throws DriverException, CodeFailure;

  /**
   * Asks the implementation to take a step that no state allows. Code commonly refuses such
   * arguments by throwing, so an exception does not end the path.
   *
   * @param errors receives a warning about an error that is not declared as a refusal
   */
  Answer stepWithInvalidArguments(ActionCall call, Consumer<Diagnostic> errors)
      throws DriverException, CodeFailure;

  /** Returns whether {@link #observeAgain} is supported. To find out, it may start a path. */
  default boolean answersObserve(Map<String, TlaValue> start) throws DriverException, CodeFailure {
    return true;
  }

  /** Observes the implementation once more. */
  Observation observeAgain() throws DriverException, CodeFailure;

  /** Returns the time that the implementation may take for a step. */
  Duration stepTimeout();

  /** Returns the steps that the implementation would accept, or empty if it cannot tell. */
  Optional<List<LoggedCall>> enabled() throws DriverException, CodeFailure;

  /** Returns the values of the latest answer in more detail, if the code is in this JVM. */
  Map<Place, ShownValue> shown();

  /** Returns the {@link ShownState} of an observation if it is known, or else the observation. */
  default Object identify(SortedMap<Place, LoggedValue> observed) {
    return observed;
  }

  /** Ends a path on which the code has followed the spec. A failure belongs to that path. */
  void endPath() throws DriverException, CodeFailure;

  /** Returns a warning if a call or a task of the code has failed without anybody noticing. */
  Optional<Diagnostic> unreadFailure();

  /**
   * Stops a running command and checks that it sent no extra output. Called before a verdict is
   * reported.
   *
   * @throws DriverException if there were more responses than requests, which invalidates any
   *     verdict
   */
  default void finish() throws DriverException {}

  /** Stops the implementation and releases its resources. */
  @Override
  void close();
}
