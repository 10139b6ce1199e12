package dev.lockstep.prover.internal.run;

/**
 * The request for which inference wrote a proof module.
 *
 * @param module the module that the proof module extends
 * @param spec the spec, as a name or a formula of that module
 * @param goal the source of the properties to prove
 */
public record InferenceOrigin(String module, String spec, Goal goal) {

  /** The sources of the properties to prove. */
  public enum Goal {
    /** The module's theorems. The result is at best partly proved unless all are covered. */
    THEOREMS,
    /** The invariants that {@code --invariant} names. */
    NAMED_INVARIANTS,
    /** The invariants of the configuration. */
    CONFIGURED_INVARIANTS,
    /** A protocol of the catalog, whose models check the theorems that inference leaves out. */
    PROTOCOL
  }
}
