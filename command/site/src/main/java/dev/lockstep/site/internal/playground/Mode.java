package dev.lockstep.site.internal.playground;

/** The way in which a playground treats the bounds of its model. */
enum Mode {
  /** A model of the catalog, whose constraints stop the reader. */
  BOUNDED,
  /** A spec of the catalog, in which a step that violates a constraint is possible. */
  UNCONSTRAINED,
  /** A user's spec. Constraints do not stop the reader, and no name marks a bound. */
  USERS_SPEC,
  /** A user's spec on a static page, whose stored states end at the constraints. */
  USERS_MODEL;

  /** The prefix of the catalog's modules and operators that bound a protocol. */
  private static final String MODEL_PREFIX = "MC";

  boolean stopsAtConstraints() {
    return this == BOUNDED || this == USERS_MODEL;
  }

  /** Returns whether a module or an operator belongs to the model, and not to the protocol. */
  boolean isOfModel(String name) {
    return (this == BOUNDED || this == UNCONSTRAINED)
        && name.length() > MODEL_PREFIX.length()
        && name.startsWith(MODEL_PREFIX)
        && Character.isUpperCase(name.charAt(MODEL_PREFIX.length()));
  }

  /** Returns the name of an action without the prefix of its bounded version. */
  String plainName(String action) {
    return isOfModel(action) ? action.substring(MODEL_PREFIX.length()) : action;
  }
}
