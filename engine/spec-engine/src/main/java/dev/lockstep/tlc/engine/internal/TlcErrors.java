package dev.lockstep.tlc.engine.internal;

import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import tlc2.output.EC;
import tlc2.tool.EvalException;
import tlc2.tool.FingerprintException;
import util.Assert.TLCRuntimeException;

/**
 * Classifies the errors that TLC throws by their codes. Their messages cannot serve this purpose,
 * because they quote the values, the names and the {@code Assert} messages of the user's spec.
 */
public final class TlcErrors {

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

  private static @Nullable Throwable causeOf(Throwable failure) {
    return failure instanceof FingerprintException inValue
        ? inValue.getRootCause()
        : failure.getCause();
  }
}
