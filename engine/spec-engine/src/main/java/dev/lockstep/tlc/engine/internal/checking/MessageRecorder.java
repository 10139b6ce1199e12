package dev.lockstep.tlc.engine.internal.checking;

import dev.lockstep.tlc.engine.internal.TlcCompatibility;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tlc2.TLCGlobals;
import tlc2.output.EC;
import tlc2.output.MP;
import tlc2.tool.TLCStateInfo;

/**
 * Collects the messages of TLC during a check, as codes and objects instead of text.
 *
 * <p>TLC records the text of an error as soon as the error is thrown, even if TLC then catches the
 * error and continues. This happens, for example, when TLC tests whether the operators of a
 * temporal formula can be evaluated. A recorded error therefore counts only if the check does not
 * succeed.
 */
public final class MessageRecorder implements TlcCompatibility.Listener {

  /** A violation that TLC reported: the code of the message and the name of the formula. */
  public record ReportedViolation(int code, String name) {}

  /**
   * A violation after which TLC has continued its search.
   *
   * @param initialState the text of the violating state if it is an initial state, or else empty
   * @param run the counterexample, unless the violating state is an initial state
   */
  public record ContinuedViolation(
      ReportedViolation violation, String initialState, List<TLCStateInfo> run) {}

  private record RecordedError(Thread thread, String text) {}

  private final List<ContinuedViolation> continued = new ArrayList<>();
  private final List<TLCStateInfo> states = new ArrayList<>();
  private final List<RecordedError> errors = new ArrayList<>();

  /** The run that TLC is printing, and the run that it will print next. */
  private List<TLCStateInfo> printing = states;

  private List<TLCStateInfo> announced = states;

  /** The thread that prints a loop. Meanwhile, a worker may print a counterexample of its own. */
  private @Nullable Thread loopPrinter;

  private String callStack = "";
  private Optional<ReportedViolation> finding = Optional.empty();
  private OptionalInt loopsBackTo = OptionalInt.empty();
  private boolean stutters;
  private boolean liveness;
  private boolean success;
  private boolean outOfMemory;
  private boolean recording = true;

  @Override
  public synchronized void record(int code, Object... objects) {
    if (!recording || (TLCGlobals.continuation && recordIfContinued(code, objects))) {
      return;
    }
    switch (code) {
      case EC.TLC_INVARIANT_VIOLATED_INITIAL,
          EC.TLC_PROPERTY_VIOLATED_INITIAL,
          EC.TLC_INVARIANT_VIOLATED_BEHAVIOR,
          EC.TLC_ACTION_PROPERTY_VIOLATED_BEHAVIOR,
          EC.TLC_ASSUMPTION_FALSE,
          TlcCompatibility.POSTCONDITION_FALSE ->
          recordViolation(new ReportedViolation(code, String.valueOf(objects[0])));
      case EC.TLC_DEADLOCK_REACHED -> recordViolation(new ReportedViolation(code, ""));
      case EC.TLC_TEMPORAL_PROPERTY_VIOLATED -> {
        // This violation lies among the states that were expanded before any other finding.
        clearViolation();
        recordViolation(new ReportedViolation(code, ""));
        loopPrinter = Thread.currentThread();
      }
      case EC.TLC_STATE_PRINT1, EC.TLC_STATE_PRINT2 -> {
        if (loopPrinter == null || loopPrinter.equals(Thread.currentThread())) {
          printing.add((TLCStateInfo) objects[0]);
        }
      }
      case EC.TLC_STATE_PRINT3 -> {
        stutters = true;
        loopsBackTo = OptionalInt.of((Integer) objects[1] - 2);
      }
      case EC.TLC_BACK_TO_STATE ->
          loopsBackTo = OptionalInt.of(Integer.parseInt((String) objects[0]) - 1);
      case EC.TLC_SUCCESS -> success = true;
      case EC.TLC_CHECKING_TEMPORAL_PROPS -> liveness = true;
      case EC.TLC_CHECKING_TEMPORAL_PROPS_END -> liveness = false;
      case EC.SYSTEM_OUT_OF_MEMORY,
          EC.SYSTEM_OUT_OF_MEMORY_TOO_MANY_INIT,
          EC.SYSTEM_OUT_OF_MEMORY_LIVENESS ->
          outOfMemory = true;
      case EC.TLC_NESTED_EXPRESSION -> callStack = String.valueOf(objects[0]);
      case EC.TLC_COUNTER_EXAMPLE, EC.TLC_BEHAVIOR_UP_TO_THIS_POINT, EC.TLC_ERROR_STATE -> {}
      default -> {
        if (!isInformational(code)) {
          errors.add(new RecordedError(Thread.currentThread(), text(code, objects)));
        }
      }
    }
  }

  /** Records the message if it reports a violation that does not end TLC's search. */
  private boolean recordIfContinued(int code, Object[] objects) {
    switch (code) {
      case EC.TLC_INVARIANT_VIOLATED_INITIAL,
          EC.TLC_INVARIANT_VIOLATED_BEHAVIOR,
          EC.TLC_ACTION_PROPERTY_VIOLATED_BEHAVIOR -> {
        boolean isInitial = code == EC.TLC_INVARIANT_VIOLATED_INITIAL;
        List<TLCStateInfo> run = new ArrayList<>();
        continued.add(
            new ContinuedViolation(
                new ReportedViolation(code, String.valueOf(objects[0])),
                isInitial ? String.valueOf(objects[1]) : "",
                run));
        announced = isInitial ? states : run;
        return true;
      }
      case EC.TLC_BEHAVIOR_UP_TO_THIS_POINT, EC.TLC_COUNTER_EXAMPLE -> {
        printing = announced;
        announced = states;
      }
      default -> {}
    }
    return false;
  }

  /** Returns the violations after which TLC has continued its search. */
  public synchronized List<ContinuedViolation> continued() {
    return List.copyOf(continued);
  }

  /** Returns the first violation that has ended TLC's search. */
  public synchronized Optional<ReportedViolation> finding() {
    return finding;
  }

  /** Returns the states that TLC printed, in order. */
  public synchronized List<TLCStateInfo> states() {
    return List.copyOf(states);
  }

  /** Returns the index of the state to which the printed run returns after its last state. */
  public synchronized OptionalInt loopsBackTo() {
    return loopsBackTo;
  }

  /** Returns whether the printed run ends by stuttering for ever. */
  public synchronized boolean stutters() {
    return stutters;
  }

  /** Returns whether TLC is currently checking liveness. */
  public synchronized boolean isCheckingLiveness() {
    return liveness;
  }

  /** Returns whether TLC reported that the check succeeded. */
  public synchronized boolean succeeded() {
    return success;
  }

  /**
   * Returns whether TLC completed its search without a violation. The postcondition may still be
   * false.
   */
  public synchronized boolean hasCompletedSearch() {
    return success
        || finding
            .filter(found -> found.code() == TlcCompatibility.POSTCONDITION_FALSE)
            .isPresent();
  }

  /** Discards the errors recorded so far, because TLC has recovered from them. */
  public synchronized void clearErrors() {
    errors.clear();
  }

  /** Discards the violation and its run, before the model is searched again. */
  public synchronized void clearViolation() {
    finding = Optional.empty();
    states.clear();
    loopPrinter = null;
    loopsBackTo = OptionalInt.empty();
    stutters = false;
  }

  /** Returns whether memory ran out. */
  public synchronized boolean outOfMemory() {
    return outOfMemory;
  }

  /** Returns the error messages of the included threads, oldest first, without violations. */
  public synchronized List<String> errors(Predicate<Thread> isIncluded) {
    return errors.stream()
        .filter(error -> isIncluded.test(error.thread()))
        .map(RecordedError::text)
        .toList();
  }

  /**
   * Returns TLC's list of the expressions that it was evaluating, outermost first, or an empty
   * string.
   */
  public synchronized String callStack() {
    return callStack;
  }

  private void recordViolation(ReportedViolation violation) {
    if (finding.isEmpty()) {
      finding = Optional.of(violation);
    }
  }

  /**
   * Returns TLC's text for a message. Recording is suspended meanwhile, because TLC would record
   * the message again.
   */
  private String text(int code, Object[] objects) {
    recording = false;
    try {
      String[] parameters = new String[objects.length];
      for (int i = 0; i < objects.length; i++) {
        parameters[i] =
            objects[i] instanceof Throwable thrown
                ? String.valueOf(thrown.getMessage())
                : String.valueOf(objects[i]);
      }
      return MP.getError(code, parameters);
    } finally {
      recording = true;
    }
  }

  /** Returns whether a message code stands for a progress report or a warning. */
  private static boolean isInformational(int code) {
    return switch (code) {
      case EC.TLC_STARTING,
          EC.TLC_FINISHED,
          EC.TLC_MODE_MC,
          EC.TLC_SANY_START,
          EC.TLC_SANY_END,
          EC.TLC_COMPUTING_INIT,
          EC.TLC_COMPUTING_INIT_PROGRESS,
          EC.TLC_INIT_GENERATED1,
          EC.TLC_INIT_GENERATED2,
          EC.TLC_INIT_GENERATED3,
          EC.TLC_INIT_GENERATED4,
          EC.TLC_SEARCH_DEPTH,
          EC.TLC_STATE_GRAPH_OUTDEGREE,
          EC.TLC_STATS,
          EC.TLC_PROGRESS_STATS,
          EC.TLC_LIVE_IMPLIED,
          EC.TLC_FEATURE_UNSUPPORTED,
          EC.TLC_FEATURE_UNSUPPORTED_LIVENESS_SYMMETRY,
          EC.TLC_FEATURE_LIVENESS_CONSTRAINTS,
          EC.TLC_MODULE_VALUE_JAVA_METHOD_OVERRIDE_LOADED,
          EC.TLC_MODULE_OVERRIDE_STDOUT,
          EC.TLC_EXCEPT_APPLIED_TO_UNKNOWN_FIELD,
          EC.TLC_WRONG_RECORD_FIELD_NAME,
          EC.TLC_WRONG_TUPLE_FIELD_NAME,
          EC.TLC_UNCHANGED_VARIABLE_CHANGED,
          EC.TLC_SYMMETRY_SET_TOO_SMALL,
          EC.TLC_ENVIRONMENT_JVM_GC,
          EC.TLC_CHECKPOINT_RECOVER_START,
          EC.TLC_CHECKPOINT_RECOVER_END,
          EC.TLC_AAAAAAA,
          EC.TLC_CHECKPOINT_START,
          EC.TLC_CHECKPOINT_END ->
          true;
      default -> false;
    };
  }
}
