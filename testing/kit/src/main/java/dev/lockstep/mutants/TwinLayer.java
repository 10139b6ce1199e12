package dev.lockstep.mutants;

import dev.lockstep.conformance.Budget;
import dev.lockstep.tlc.ModelChecker.Result;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.result.Conclusion;

/**
 * A mutation testing check (a {@link KillLayer}) that runs TLC on the mutant's weak twin. The weak
 * twin is the variant of the spec that has the same fault as the mutant. This check reports TLC's
 * result for the model that was written to expose the twin's fault. By contrast, {@link TlcLayer}
 * searches for the fault in the models that are used to compare code and spec. That search takes
 * many times as long as this check.
 *
 * @hidden only kept for compatibility
 */
public final class TwinLayer implements KillLayer {

  private final Checks checks;

  /**
   * Provides the results for weak twins, by checking them or from a cache.
   *
   * @hidden only kept for compatibility
   */
  @FunctionalInterface
  public interface Checks {

    /** Returns TLC's result for the twin of this name. */
    Result of(String twin) throws SpecException;
  }

  /** Creates a layer that takes its results from {@code checks}. */
  public TwinLayer(Checks checks) {
    this.checks = checks;
  }

  @Override
  public String name() {
    return "tlc";
  }

  @Override
  public boolean looksAtModel() {
    return false;
  }

  @Override
  public <M> Finding look(Subject<M> subject, Budget budget) throws SpecException {
    if (subject.mutant().isEmpty() || subject.mutant().get().twin().isEmpty()) {
      return KillMatrix.NO_FINDING;
    }
    return TlcLayer.finding(Conclusion.of(checks.of(subject.mutant().get().twin().get())));
  }
}
