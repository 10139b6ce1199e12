package dev.lockstep.tlc.internal.spec;

/**
 * A violated property.
 *
 * @param property the name of the property in the configuration. It is {@code deadlock} if a state
 *     has no next step, and {@code Assert} if an assertion is false. For an assumption, it is the
 *     assumption's name or, if it has none, its location
 * @param detail further information, or an empty string. For a refinement, it says how the
 *     refinement fails. For an assertion, it gives the message and the location
 */
public record Violation(Kind kind, String property, String detail) {

  /** Returns the detail without PlusCal's message for an assertion, which repeats the location. */
  public String shortDetail() {
    String repeated = "^Failure of assertion at line \\d+, column \\d+\\., ";
    return detail.replaceFirst(repeated, "at ").replace("., ", ", ");
  }

  /** The kinds of properties that can be violated. */
  public enum Kind {
    /** A state predicate that should hold in every state. */
    INVARIANT,
    /** A property of the initial states. */
    INITIAL_PROPERTY,
    /** A property of steps, {@code [][A]_v}. */
    ACTION_PROPERTY,
    /** A property of whole behaviours. */
    TEMPORAL_PROPERTY,
    /** The spec of an instantiated module, which should allow every behaviour. */
    REFINEMENT,
    /** The requirement that every state has a next step. */
    DEADLOCK,
    /** An {@code ASSUME} about the constants. */
    ASSUMPTION,
    /** An {@code Assert} in an expression, such as the translation of PlusCal's {@code assert}. */
    ASSERTION,
    /** A condition that should hold after the search has ended. */
    POSTCONDITION
  }
}
