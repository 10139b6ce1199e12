package dev.lockstep.driver.internal.run;

import dev.lockstep.driver.internal.code.CodeUnderTest;
import dev.lockstep.driver.internal.contract.DriverException;
import dev.lockstep.kit.internal.Texts;
import java.util.Collection;
import java.util.Set;

/** Validates the action names that a user specifies. */
final class ActionNameValidator {

  private ActionNameValidator() {}

  /**
   * Checks that all of {@code actions} are among those to which the code has been bound.
   *
   * @param where the option or field that lists them, for the error message
   */
  static void check(String where, Collection<String> actions, CodeUnderTest code)
      throws DriverException {
    Set<String> known = code.actions().keySet();
    for (String action : actions) {
      if (!known.contains(action)) {
        throw new DriverException(
            where + ": the spec has no action " + action + Texts.didYouMean(action, known),
            "Its actions are: " + String.join(", ", known) + ".");
      }
    }
  }
}
