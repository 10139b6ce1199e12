package dev.lockstep.driver.internal.code;

import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.driver.Setup;
import dev.lockstep.driver.internal.AdapterException;
import dev.lockstep.driver.internal.CodeThread;
import dev.lockstep.driver.internal.Declarations;
import dev.lockstep.driver.internal.DeclaredExceptions;
import dev.lockstep.driver.internal.NotApplicableException;
import dev.lockstep.driver.internal.ObservedValues;
import dev.lockstep.driver.internal.PlainValues;
import dev.lockstep.driver.internal.ShownValue;
import dev.lockstep.driver.internal.StepScript;
import dev.lockstep.driver.internal.StepTimeoutException;
import dev.lockstep.driver.internal.TypedSteps;
import dev.lockstep.driver.internal.UnreadFailures;
import dev.lockstep.driver.internal.contract.Arguments;
import dev.lockstep.driver.internal.contract.Driver;
import dev.lockstep.driver.internal.contract.DriverException;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.trace.internal.LoggedCall;
import dev.lockstep.trace.internal.LoggedValue;
import dev.lockstep.trace.internal.Place;
import dev.lockstep.trace.internal.TraceHeader;
import dev.lockstep.value.TlaValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An implementation that is controlled by a {@link Driver} in this JVM. A {@link CodeThread} makes
 * the calls.
 */
public final class JavaImplementation implements CodeUnderTest {

  private static final int MAX_STACK_FRAMES = 6;
  private static final int MAX_CAUSES = 8;

  /** The classes that are passed to drivers, and that throw if a driver misuses them. */
  private static final Set<String> DRIVER_INPUT_CLASSES =
      Set.of(Arguments.class.getName(), Setup.class.getName());

  private final Driver driver;
  private final Duration timeout;
  private ObservedValues converter = new ObservedValues(Set.of());
  private Map<String, Object> constants = Map.of();
  private final CodeThread thread;
  private final Optional<TypedSteps> typed;
  private final UnreadFailures unread;
  private final BackgroundWork background = new BackgroundWork();
  private ShownState shown = new ShownState(List.of(), new ShownValue[0]);

  /** The names that the driver has shown last, and their places. An abandoned call may set them. */
  private volatile Map.Entry<String[], List<Place>> parsed = Map.entry(new String[0], List.of());

  /** The steps of the current path, for the report about a step that never returns. */
  private final List<ActionCall> path = new ArrayList<>();

  /** Creates code that runs on {@code thread}, and closes both the driver and the thread. */
  public JavaImplementation(
      Driver driver, CodeThread thread, Duration timeout, DeclaredExceptions declared) {
    this.unread = new UnreadFailures(declared);
    this.driver = driver;
    this.timeout = timeout;
    this.thread = thread;
    this.typed = driver instanceof TypedSteps steps ? Optional.of(steps) : Optional.empty();
  }

  @Override
  public Optional<TypedSteps> typed() {
    return typed;
  }

  @Override
  public void open(TraceHeader header, SortedMap<String, TlaValue> values, Set<String> texts) {
    constants = PlainValues.all(values);
    converter = new ObservedValues(texts);
  }

  @Override
  public Declarations declarations() {
    return Declarations.NONE;
  }

  @Override
  public Map<String, List<String>> actions() {
    return driver.actionsWithChoices();
  }

  @Override
  public Map<String, String> unsupported() {
    return driver.unsupported();
  }

  @Override
  public Answer init(Map<String, TlaValue> state) throws DriverException, CodeFailure {
    Setup setup = new Setup(constants, PlainValues.all(state));
    endFailuresOfPath();
    path.clear();
    return call(
        () -> "init",
        () -> {
          background.beginPath();
          typed.ifPresent(steps -> steps.startIn(state));
          driver.init(setup);
          return new Answer(Reply.TAKEN, places(driver.observe()));
        });
  }

  @Override
  public Answer step(ActionCall action) throws DriverException, CodeFailure {
    return step(action, arguments -> ask(action.name(), arguments));
  }

  @Override
  public Answer stepWithInvalidArguments(ActionCall action, Consumer<Diagnostic> errors)
      throws DriverException, CodeFailure {
    return step(action, arguments -> askWithInvalidArguments(action, arguments, errors));
  }

  /** A way to ask a driver for a step. */
  private interface Request {
    Reply make(Arguments arguments) throws Exception;
  }

  private Answer step(ActionCall action, Request request) throws DriverException, CodeFailure {
    Arguments arguments =
        new Arguments(
            typed.isPresent()
                ? List.copyOf(action.arguments())
                : PlainValues.all(action.arguments()));
    path.add(action);
    return call(
        () -> "step " + action,
        () -> new Answer(request.make(arguments), places(driver.observe())));
  }

  private Reply ask(String action, Arguments arguments) throws Exception {
    try {
      return driver.step(action, arguments) ? Reply.TAKEN : Reply.REFUSED;
    } catch (NotApplicableException e) {
      return Reply.NOT_APPLICABLE;
    }
  }

  private Reply askWithInvalidArguments(
      ActionCall call, Arguments arguments, Consumer<Diagnostic> errors) throws Exception {
    try {
      return ask(call.name(), arguments);
    } catch (DriverException | AdapterException | InterruptedException e) {
      throw e;
    } catch (Exception e) {
      if (isAdapterError(e)) {
        return Reply.NOT_APPLICABLE;
      }
      if (!(e instanceof IllegalArgumentException) && !unread.isDeclared(e)) {
        errors.accept(
            ResultCode.UNREAD_EXCEPTION.with(
                "step %s threw %s. No state allows this step; if the exception is meant to refuse it, %s"
                    .formatted(
                        call,
                        e,
                        typed.isPresent()
                            ? "list its class in refusedBy, or in Design.mayThrow"
                            : "return false")));
      }
      return Reply.REFUSED;
    }
  }

  @Override
  public Observation observeAgain() throws DriverException, CodeFailure {
    return call(
        () -> "observe", () -> new Observation(places(driver.observe()), background.pending()));
  }

  @Override
  public Duration stepTimeout() {
    return timeout;
  }

  @Override
  public Optional<List<LoggedCall>> enabled() {
    return Optional.empty();
  }

  @Override
  public Map<Place, ShownValue> shown() {
    return shown.shown();
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // only the latest answer is known in detail
  public Object identify(SortedMap<Place, LoggedValue> observed) {
    ShownState latest = shown;
    return latest.logged == observed ? latest : observed;
  }

  @Override
  public void endPath() throws DriverException, CodeFailure {
    if (typed.isPresent()) {
      call(
          () -> "close",
          () -> {
            typed.get().endPath();
            unread.throwFailedAssertion();
            return true;
          });
    }
  }

  @Override
  public Optional<Diagnostic> unreadFailure() {
    endFailuresOfPath();
    return unread.warning();
  }

  private void endFailuresOfPath() {
    unread.endPath(() -> new StepScript(0, path).toJava());
  }

  @Override
  public void close() {
    try {
      call(() -> "close", this::closeDriver);
    } catch (CodeFailure | DriverException e) {
      // The last path has ended before, or else it has failed anyway.
    } finally {
      thread.close();
    }
  }

  private boolean closeDriver() throws Exception {
    driver.close();
    return true;
  }

  /**
   * Returns whether the driver is certainly to blame, because it misused an object that it was
   * given. Any other exception may be a failure of the code.
   */
  private static boolean isAdapterError(Throwable failure) {
    return DRIVER_INPUT_CLASSES.contains(caller(failure));
  }

  /**
   * Returns the first class in the stack trace that is not in the JDK. That class either threw the
   * exception or caused it, for example with a bad list index.
   */
  private static String caller(Throwable failure) {
    return Stream.of(failure.getStackTrace())
        .map(StackTraceElement::getClassName)
        .dropWhile(place -> place.startsWith("java."))
        .findFirst()
        .orElse("");
  }

  private static DriverException adapterError(String description, Throwable cause) {
    return new DriverException(
        "the adapter cannot answer " + description + ": " + cause,
        String.join("\n    ", stack(cause)),
        cause);
  }

  private <T> T call(Supplier<String> description, Callable<T> method)
      throws CodeFailure, DriverException {
    try {
      return thread.call(
          () -> background.during(() -> unread.during(method)),
          timeout,
          () -> late(description.get()) + ", on the path " + new StepScript(0, path).toJava());
    } catch (StepTimeoutException e) {
      throw new CodeFailure(true, late(description.get()), stack(e), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new DriverException(
          "the test's thread was interrupted at " + description.get(),
          "If the code interrupts its own thread, clear the flag in that step.",
          e);
    } catch (ExecutionException e) {
      Throwable cause = e.getCause() == null ? e : e.getCause();
      if (cause instanceof OutOfMemoryError exhausted) {
        // The code shares the heap with the states of the spec, so it may not be to blame.
        throw exhausted;
      }
      if (cause instanceof DriverException mistake) {
        throw mistake;
      }
      if (cause instanceof AdapterException) {
        throw new DriverException(String.valueOf(cause.getMessage()), "", cause.getCause());
      }
      if (isAdapterError(cause)) {
        throw adapterError(description.get(), cause);
      }
      throw new CodeFailure(false, description.get() + " threw " + cause, stack(cause), cause);
    }
  }

  private String late(String description) {
    return description + " did not return within " + seconds(timeout);
  }

  public static String seconds(Duration duration) {
    return duration.toMillis() % 1000 == 0
        ? duration.toSeconds() + " s"
        : duration.toMillis() + " ms";
  }

  /**
   * Returns the first frames of an exception and of its causes, with at least one of the user's.
   */
  private static List<String> stack(Throwable failure) {
    List<String> lines = new ArrayList<>();
    Throwable cause = failure;
    for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++) {
      if (depth > 0) {
        lines.add("caused by " + cause);
      }
      List<StackTraceElement> frames = List.of(cause.getStackTrace());
      long inJdk =
          frames.stream()
              .takeWhile(frame -> frame.getClassName().matches("(java|jdk|sun)\\..*"))
              .count();
      frames.stream()
          .skip(Math.max(0, inJdk - 1))
          .takeWhile(
              frame ->
                  !frame.getClassName().equals(JavaImplementation.class.getName())
                      && !frame.getClassName().startsWith("jdk.internal.reflect."))
          .limit(MAX_STACK_FRAMES)
          .forEach(frame -> lines.add("at " + frame));
      cause = cause.getCause();
    }
    return lines;
  }

  private SortedMap<Place, LoggedValue> places(@Nullable Map<String, ?> observed)
      throws DriverException {
    if (observed == null) {
      throw new DriverException(
          "observe() returned null", "Return an empty map if nothing can be observed.");
    }
    String[] names = new String[observed.size()];
    ShownValue[] values = new ShownValue[names.length];
    int index = 0;
    for (Map.Entry<String, ?> entry : observed.entrySet()) {
      names[index] = entry.getKey();
      values[index++] = show(entry.getKey(), entry.getValue());
    }
    Map.Entry<String[], List<Place>> known = parsed;
    if (!Arrays.equals(known.getKey(), names)) {
      known = Map.entry(names, new ArrayList<>());
      for (String name : names) {
        known.getValue().add(place(name));
      }
      parsed = known;
    }
    ShownState state = new ShownState(known.getValue(), values);
    shown = state;
    return state.logged;
  }

  public static Place place(String text) throws DriverException {
    try {
      return Place.parse(text);
    } catch (IllegalArgumentException e) {
      throw new DriverException(
          "'" + text + "' is observed, but is not a valid place: " + e.getMessage(),
          "A place is a variable of the spec, or a path into one, such as rmState/rm1.",
          e);
    }
  }

  private ShownValue show(String description, @Nullable Object value) throws DriverException {
    if (value == null) {
      throw new DriverException(
          description + " is null, which TLA+ does not have", "Leave out what cannot be seen.");
    }
    try {
      return converter.show(value);
    } catch (IllegalArgumentException e) {
      throw new DriverException(
          description + " is not a TLA+ value: " + e.getMessage(),
          "Return strings, numbers, booleans, lists, sets, maps, records or enums.",
          e);
    }
  }
}
