package dev.lockstep.tlc.engine.internal;

import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.tlc.internal.check.CheckReasons;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tlc2.output.EC;
import tlc2.tool.EvalException;
import tlc2.tool.FingerprintException;
import util.Assert.TLCRuntimeException;

/**
 * Classifies TLC's errors. Their messages quote the values, the names and the {@code Assert}
 * messages of the user's spec, so they must never be searched for a word.
 *
 * <p>An exception is classified by its code. But TLC keeps only the text of an error when it wraps
 * the error in another one, or passes it to another thread. This class then skips TLC's wrappers,
 * and reads the first words of the innermost message, which are always TLC's own.
 */
public final class TlcErrors {

  /** The code of TLC 1.8 for a postcondition that cannot be evaluated. */
  private static final int POSTCONDITION_EVALUATION_ERROR = 2405;

  /**
   * Matches the text that TLC and Java put before any exception, except for a telling class name.
   */
  private static final String EXCEPTION_WRAPPER =
      "Error: |TLC threw an unexpected exception\\.(?s:.*?)\\nThe exception was a "
          + "|(?!java\\.lang\\.(?:OutOfMemory|StackOverflow)|java\\.io\\.(?:IO|FileNotFound))"
          + "(?:[a-z]\\w*\\.)+[\\w$]+\\s*: ";

  private static final Pattern WRAPPER =
      Pattern.compile(
          EXCEPTION_WRAPPER
              + "|Evaluating (?:assumption|invariant|action property|postcondition) .* failed\\.\\n"
              + "|TLC cannot handle the temporal formula .*\\n"
              + "|TLC was unable to fingerprint\\.(?s:.*?)\\nReason:\\s*"
              + "|Attempted to apply the operator overridden by the Java method\\n.*\\n"
              + "but it produced the following error:\\n");

  private static final Pattern ASSERTION =
      Pattern.compile(
          "(?s)(?:The first argument of Assert evaluated to FALSE; the second argument was:\\s*)+"
              + "(.*?)(?:\\nWhile working on the |\\nThe error occurred when TLC was |\\z)");

  /**
   * Matches a failure of the files that hold TLC's queue, trace and fingerprints. It does not match
   * the failure of an operator that uses a file, which has another wrapper.
   */
  private static final Pattern FILE_FAILURE =
      Pattern.compile(
          "(?:"
              + EXCEPTION_WRAPPER
              + ")*+(?:java\\.io\\.(?:IO|FileNotFound)Exception"
              + "|when \\w+ the disk \\(StatePool\\w+\\.run\\)"
              + "|TLC encountered the following error \\w+ the queue of unexplored states)"
              + "\\s*:\\s*(.+)");

  /** The messages that say which part of a check has failed. */
  private enum Headline {
    ASSUMPTION("Evaluating assumption", EC.TLC_ASSUMPTION_EVALUATION_ERROR),
    POSTCONDITION("Evaluating postcondition", POSTCONDITION_EVALUATION_ERROR),
    INVARIANT("Evaluating invariant", EC.TLC_INVARIANT_EVALUATION_FAILED),
    ACTION_PROPERTY("Evaluating action property", EC.TLC_ACTION_PROPERTY_EVALUATION_FAILED),
    SUCCESSOR("Successor state is not completely", EC.TLC_STATE_NOT_COMPLETELY_SPECIFIED_NEXT),
    INITIAL_STATE("State is not completely", EC.TLC_STATE_NOT_COMPLETELY_SPECIFIED_INITIAL),
    NO_ACTION("No next state actions", EC.TLC_STATES_AND_NO_NEXT_ACTION),
    TEMPORAL_FORMULA("TLC cannot handle the temporal formula", EC.TLC_LIVE_CANNOT_HANDLE_FORMULA),
    STACK_OVERFLOW("This was a Java StackOverflowError", EC.SYSTEM_STACK_OVERFLOW);

    private final String beginning;
    private final int code;

    Headline(String beginning, int code) {
      this.beginning = beginning;
      this.code = code;
    }
  }

  private TlcErrors() {}

  /** Returns whether a number has left the range of TLC's 32-bit integers. */
  public static boolean isIntegerOverflow(Throwable failure) {
    return code(failure).equals(OptionalInt.of(EC.TLC_MODULE_OVERFLOW));
  }

  /** Returns the code in {@link EC} of the innermost cause that has one. */
  public static OptionalInt code(Throwable failure) {
    OptionalInt code = OptionalInt.empty();
    for (Throwable cause = failure; cause != null; cause = causeOf(cause)) {
      if (cause instanceof EvalException inOperator) {
        code = OptionalInt.of(inOperator.getErrorCode());
      } else if (cause instanceof TLCRuntimeException inTool) {
        code = OptionalInt.of(inTool.errorCode);
      }
    }
    return code;
  }

  /** Returns the code under which TLC reports the exception that has ended a check. */
  public static int causeCode(@Nullable Throwable failure) {
    return switch (failure) {
      case EvalException inOperator -> inOperator.getErrorCode();
      case StackOverflowError overflow -> EC.SYSTEM_STACK_OVERFLOW;
      case null, default -> EC.GENERAL;
    };
  }

  private static @Nullable Throwable causeOf(Throwable failure) {
    return failure instanceof FingerprintException inValue
        ? inValue.getRootCause()
        : failure.getCause();
  }

  /** Returns the code of a message that says which part of a check has failed. */
  public static OptionalInt headlineCode(String error) {
    return Stream.of(Headline.values())
        .filter(known -> error.startsWith(known.beginning))
        .mapToInt(known -> known.code)
        .findFirst();
  }

  /** Returns the message of the latest false {@code Assert} among the errors, on one line. */
  public static Optional<String> assertionMessage(List<String> errors) {
    for (String error : errors.reversed()) {
      Matcher assertion = ASSERTION.matcher(innermost(error));
      if (assertion.lookingAt()) {
        String value =
            assertion.group(1).lines().map(String::strip).collect(Collectors.joining(" ")).strip();
        return Optional.of(value.replaceFirst("(?s)^\"(.*)\"$", "$1"));
      }
    }
    return Optional.empty();
  }

  /** Returns whether memory ran out, which is no error in the spec, and no assertion is false. */
  public static boolean isOutOfMemory(List<String> errors) {
    return assertionMessage(errors).isEmpty() && errors.stream().anyMatch(TlcErrors::isAboutMemory);
  }

  private static boolean isAboutMemory(String error) {
    return begins(error, "java.lang.OutOfMemoryError", "Java heap space", "GC overhead limit");
  }

  /** Returns the reason if TLC cannot use its own files, for example because the disk is full. */
  public static Optional<Diagnostic> fileFailure(List<String> errors) {
    return errors.stream()
        .map(FILE_FAILURE::matcher)
        .filter(Matcher::lookingAt)
        .findFirst()
        .map(found -> CheckReasons.fileFailure(found.group(1)));
  }

  /** Returns whether Java's stack has overflowed. */
  public static boolean isStackOverflow(String error) {
    return begins(error, Headline.STACK_OVERFLOW.beginning, "java.lang.StackOverflowError");
  }

  /** Returns whether the size of a set exceeds TLC's integers. */
  public static boolean isSetOverflow(String error) {
    return begins(error, "Overflow when computing the number of elements");
  }

  /** Returns whether a formula has a value other than {@code TRUE} and {@code FALSE}. */
  public static boolean isNotBoolean(String error) {
    return begins(error, "TLC expected a boolean value, but did not find one.");
  }

  /** Returns whether a quantifier ranges over a set that cannot be enumerated. */
  public static boolean isUnboundedQuantifier(String error) {
    return begins(error, "TLC encountered a non-enumerable quantifier bound");
  }

  private static boolean begins(String error, String... beginnings) {
    return Stream.of(beginnings).anyMatch(innermost(error)::startsWith);
  }

  private static String innermost(String error) {
    Matcher wrapper = WRAPPER.matcher(error);
    while (wrapper.lookingAt()) {
      wrapper.region(wrapper.end(), error.length());
    }
    return error.substring(wrapper.regionStart());
  }
}
