package dev.lockstep.common.internal.result;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.common.internal.text.TextOutput;

/**
 * The result of a model check, a proof, a validation, a drive or a history check. The command and
 * the Java API both show what the result gives them, and add no rule of their own.
 */
public interface Result {

  /** Returns the final verdict, to which the strictness of the request has been applied. */
  Assessment assessment();

  /** Prints the result as the command shows it. */
  void print(TextOutput output);

  /** Returns the result as it appears in the command's JSON document. */
  ObjectNode toJson();

  /** Returns the text that {@link #print} prints, without colours. */
  default String text() {
    return TextOutput.capture(this::print);
  }
}
