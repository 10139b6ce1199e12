package dev.lockstep.tlc.engine.internal.checking;

import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.engine.internal.TlcErrors;
import dev.lockstep.tlc.engine.internal.loading.Diagnostics;
import dev.lockstep.tlc.engine.internal.syntax.AlgorithmMap;
import dev.lockstep.tlc.internal.MessageText;
import dev.lockstep.tlc.internal.spec.CheckException.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.StandardModules;
import tla2sany.st.Location;
import tlc2.tool.Action;
import tlc2.tool.FingerprintException;
import tlc2.tool.ITool;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;
import tlc2.tool.impl.CallStackTool;
import tlc2.tool.impl.FastTool;

/**
 * Condenses TLC's lengthy output about an evaluation error into a short message with a source
 * position.
 */
public final class EvaluationFailure {

  /** Matches a source position in either of TLC's two formats. */
  private static final Pattern PLACE =
      Pattern.compile(
          "(?i)line (\\d+), col(?:umn)? (\\d+) to line (\\d+), col(?:umn)? (\\d+) (?:of module|in)"
              + " (\\w+)");

  private static final Pattern BOILERPLATE =
      Pattern.compile(
          "(?s)TLC threw an unexpected exception\\..*?The exception was a [\\w.$]+\\s*:?\\s*");

  private static final Pattern STACK =
      Pattern.compile("(?s)\\s*The error occurred when TLC was evaluating the nested.*");

  private static final Pattern ERROR_LABEL = Pattern.compile("Error:");

  private static final Pattern IN_STATE =
      Pattern.compile("(?s)(.*?) While working on the (initial|next) state: ?(.*)");

  /**
   * Matches the name of the exception class that TLC puts before the message of an unexpected
   * error.
   */
  private static final Pattern EXCEPTION_CLASS =
      Pattern.compile("^(?:[a-z]\\w*\\.)+[\\w$]*(?:Exception|Error): ");

  /**
   * Matches the text that TLC puts before an error in a value that it evaluates only to compute a
   * fingerprint.
   */
  private static final Pattern FINGERPRINT =
      Pattern.compile("(?s)TLC was unable to fingerprint\\..*?Reason:");

  /** The message for a stack overflow. */
  public static final String STACK_OVERFLOW_MESSAGE =
      "a definition recurses without end, or too deeply for Java's stack: enlarge the stack with"
          + " the option -Xss, as in LOCKSTEP_JAVA_OPTS=-Xss64m";

  /** The message for a stack overflow on TLC's command line. */
  static final String TLC_STACK_OVERFLOW_MESSAGE =
      "This was a Java StackOverflowError. A definition recurses without end, or needs a larger"
          + " stack, as with Java's option -Xss64m.";

  /** The warning for a counterexample of which only the last state is known. */
  public static final String PARTIAL_RUN_WARNING =
      "only the end of the run is shown: TLC cannot reconstruct the earlier steps";

  /** The warning for a violation without a counterexample. */
  static final String NO_RUN_WARNING =
      "no run is shown: the check ended before TLC had reconstructed the counterexample";

  private EvaluationFailure() {}

  /**
   * Converts TLC's error messages into an exception with a short message and a position.
   *
   * @param module the root module, which is reported if TLC gives no position
   * @param callStack the positions of the expressions that TLC was evaluating
   */
  public static SpecException of(
      Diagnostics diagnosis,
      String module,
      List<String> errors,
      List<Place> callStack,
      @Nullable Throwable cause) {
    String output = String.join("\n", errors);
    List<Place> places = new ArrayList<>(places(diagnosis, output));
    // For a formula that is not Boolean, the message has the right position. The call stack has
    // others, because TLC evaluates invariants while it generates the initial states.
    if (places.isEmpty() || errors.stream().noneMatch(TlcErrors::isNotBoolean)) {
      places.addAll(callStack);
    }
    Place place = places.isEmpty() ? new Place(diagnosis.fileOf(module), 0, 0) : places.getLast();
    return new SpecException(
        place.file(),
        place.line(),
        place.column(),
        "TLC cannot check it: " + message(errors),
        cause);
  }

  /**
   * Returns the source positions in a message of TLC, which lists the outermost expression first.
   */
  public static List<Place> places(Diagnostics diagnosis, String output) {
    return PLACE
        .matcher(MessageText.maskStrings(output))
        .results()
        .filter(place -> !StandardModules.isDefinedInStandardModule(place.group(5)))
        .map(at -> new Location(at.group(5), at.group(1), at.group(2), at.group(3), at.group(4)))
        .map(AlgorithmMap::origin)
        .map(at -> new Place(diagnosis.fileOf(at.source()), at.beginLine(), at.beginColumn()))
        .distinct()
        .toList();
  }

  /**
   * Repeats TLC's checks of a state, and returns TLC's list of the nested expressions that it was
   * evaluating when a check failed. TLC produces this list itself for errors in the search for
   * successors.
   *
   * @param run the states up to the failure. If the list is empty, the initial state that fails is
   *     added to it
   * @param reason receives TLC's message if the evaluation fails
   */
  public static String callStack(FastTool tool, List<TLCState> run, Consumer<String> reason) {
    return replay(
        tool,
        run,
        failure ->
            Optional.ofNullable(
                    failure instanceof StackOverflowError
                        ? failure.toString()
                        : failure.getMessage())
                .ifPresent(reason));
  }

  /** Does the same as {@link #callStack}, but passes on the exception instead of its message. */
  static String replay(FastTool tool, List<TLCState> run, Consumer<Throwable> failure) {
    return replay(tool, run, /* includesTemporal= */ true, failure);
  }

  /** Returns whether all formulas other than temporal ones can be evaluated at the end of a run. */
  static boolean isSafetyEvaluable(FastTool tool, List<TLCState> run) {
    List<Throwable> failures = new ArrayList<>();
    replay(tool, new ArrayList<>(run), /* includesTemporal= */ false, failures::add);
    return failures.isEmpty();
  }

  private static String replay(
      FastTool tool, List<TLCState> run, boolean includesTemporal, Consumer<Throwable> failure) {
    CallStackTool traced = new CallStackTool(tool);
    AtomicReference<@Nullable Action> current = new AtomicReference<>();
    try {
      if (run.isEmpty()) {
        StateVec initial = traced.getInitStates();
        for (int i = 0; i < initial.size(); i++) {
          run.add(initial.elementAt(i));
          evaluate(traced, run, includesTemporal, current);
          run.clear();
        }
      } else {
        evaluate(traced, run, includesTemporal, current);
      }
    } catch (StackOverflowError expected) {
      failure.accept(expected);
      // A stack overflow leaves no call stack, so report the formula with which the evaluation
      // began.
      Action action = current.get();
      return action == null ? "" : String.valueOf(action.pred.getLocation());
    } catch (RuntimeException expected) {
      Throwable cause =
          expected instanceof FingerprintException fingerprintFailure
              ? fingerprintFailure.getRootCause()
              : expected;
      failure.accept(cause);
      return traced.toString();
    }
    return "";
  }

  private static void evaluate(
      CallStackTool traced,
      List<TLCState> run,
      boolean includesTemporal,
      AtomicReference<@Nullable Action> current) {
    TLCState last = run.getLast();
    evaluate(
        traced, run.size() > 1 ? run.get(run.size() - 2) : null, last, includesTemporal, current);
    for (Action action : traced.getActions()) {
      current.set(action);
      StateVec next = traced.getNextStates(action, last);
      for (int i = 0; i < next.size(); i++) {
        if (next.elementAt(i).allAssigned()) {
          evaluate(traced, last, next.elementAt(i), includesTemporal, current);
        }
      }
    }
  }

  /**
   * Evaluates the constraints and properties that TLC checks for a state and for the step to it.
   */
  private static void evaluate(
      CallStackTool traced,
      @Nullable TLCState before,
      TLCState state,
      boolean includesTemporal,
      AtomicReference<@Nullable Action> current) {
    // A constraint is not an Action. Its errors must not be attributed to the previously evaluated
    // formula.
    current.set(null);
    traced.isInModel(state);
    for (Action invariant : traced.getInvariants()) {
      current.set(invariant);
      traced.isValid(invariant, state);
    }
    if (before != null) {
      traced.isInActions(before, state);
      for (Action property : traced.getImpliedActions()) {
        current.set(property);
        traced.isValid(property, before, state);
      }
    }
    if (includesTemporal) {
      evaluateTemporalProperties(traced, state);
    }
  }

  /**
   * Evaluates the temporal properties on the run that stays in one state for ever, to provoke any
   * evaluation error.
   */
  public static void evaluateTemporalProperties(ITool tool, TLCState state) {
    TlcLasso alone = new TlcLasso(tool, List.of(state), 0);
    for (Action property : tool.getImpliedTemporals()) {
      alone.holds(property);
    }
  }

  private static String message(List<String> errors) {
    List<String> sentences =
        errors.stream()
            .map(EvaluationFailure::toSingleLine)
            .filter(error -> !error.isEmpty())
            .toList();
    String text =
        sentences.stream()
            .distinct()
            // TLC often repeats a message with added context. Keep only the longer version.
            .filter(part -> sentences.stream().noneMatch(whole -> isProperSubstring(part, whole)))
            .collect(Collectors.joining("; "));
    if (text.startsWith("Failed to recover the")) {
      return text + " If the model has a VIEW or a SYMMETRY, check it without them.";
    }
    return text.isEmpty() ? "it gives no reason" : text;
  }

  private static boolean isProperSubstring(String part, String whole) {
    return whole.length() > part.length() && whole.contains(part);
  }

  /**
   * Returns one of TLC's error messages as a single line, without Java class names and source
   * positions.
   */
  public static String toSingleLine(String error) {
    if (TlcErrors.isStackOverflow(error)) {
      return STACK_OVERFLOW_MESSAGE;
    }
    String reason = error;
    for (Pattern noise : List.of(BOILERPLATE, FINGERPRINT, STACK, PLACE, ERROR_LABEL)) {
      reason = MessageText.removeOutsideStrings(noise, reason);
    }
    reason = MessageText.collapseWhitespace(reason);
    reason = FINGERPRINT.matcher(reason).replaceAll("");
    reason = STACK.matcher(reason).replaceAll("");
    reason = PLACE.matcher(reason).replaceAll("");
    reason = reason.replace("Error:", "").strip().replaceAll("\\s+", " ");
    reason = Diagnostics.withoutJavaNames(EXCEPTION_CLASS.matcher(reason).replaceFirst(""));
    Matcher state = IN_STATE.matcher(MessageText.maskStrings(reason));
    return state.matches()
        ? "%s (in the %s state %s)"
            .formatted(
                reason.substring(0, state.end(1)), state.group(2), reason.substring(state.start(3)))
        : reason;
  }
}
