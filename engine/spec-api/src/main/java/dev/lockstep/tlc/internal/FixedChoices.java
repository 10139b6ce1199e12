package dev.lockstep.tlc.internal;

/**
 * The operators for which the model checker Apalache considers every value, whereas their
 * definitions in TLA+ have a single one. A verdict that rests on these definitions covers less than
 * the author of the spec means.
 */
public final class FixedChoices {

  /** The module that defines the operators. */
  public static final String MODULE = "Apalache";

  private FixedChoices() {}

  /**
   * Returns whether an operator is one of these, given the module that defines it and its name
   * there.
   */
  public static boolean contains(String module, String operator) {
    return module.equals(MODULE) && (operator.equals("Guess") || operator.equals("Gen"));
  }

  /** Returns the warning about a use of an operator at the given line. */
  public static String warning(String operator, String module, int line) {
    return "module %s, line %d: only one value of %s is considered, although Apalache considers all; to cover them, write \\E x \\in S"
        .formatted(module, line, operator);
  }
}
