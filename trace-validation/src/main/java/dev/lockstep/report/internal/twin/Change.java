package dev.lockstep.report.internal.twin;

/**
 * One difference between a twin and the right spec.
 *
 * @param kind the way in which the twin is changed
 * @param name the name of the definition or constant in the right spec
 * @param right its text in the right spec, with the comment above it
 * @param wrong its text in the twin, with the comment above it. The helper definitions that only
 *     twins use follow it
 */
public record Change(Kind kind, String name, String right, String wrong) {

  /** The ways in which a twin differs from the right spec. */
  public enum Kind {
    /** The twin replaces a definition. */
    DEFINITION,
    /** The twin has another {@code SPECIFICATION}, with other steps or other fairness. */
    SPECIFICATION,
    /** The twin gives a constant another value. */
    CONSTANT,
    /**
     * The property holds only under an assumption, which the right model states by replacing a
     * definition. The twin lacks this replacement.
     */
    ASSUMPTION
  }
}
