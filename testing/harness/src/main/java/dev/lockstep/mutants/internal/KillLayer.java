package dev.lockstep.mutants.internal;

import dev.lockstep.conformance.Binding;
import dev.lockstep.conformance.Cluster;
import dev.lockstep.harness.internal.LoadedModel;
import dev.lockstep.kit.internal.Budget;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A layer: one kind of check that can find a fault in code, and so kill a mutant. A layer has no
 * knowledge of the fault that it is looking for.
 */
public interface KillLayer {

  /**
   * The code that a layer checks.
   *
   * @param model the model, with the spec and the binding of the protocol
   * @param cluster the cluster for the model: a mutant, or the unchanged code as a control
   * @param mutant the mutant, for a layer that runs it outside the model
   * @param <M> the message type of the protocol
   */
  record Subject<M>(LoadedModel<M> model, Cluster<M> cluster, Optional<Mutant<M>> mutant) {

    /** Returns the binding of the protocol. */
    public Binding<M> binding() {
      return model.binding();
    }

    /** Returns the spec, loaded with the configuration of the model. */
    public Spec spec() {
      return model.spec();
    }
  }

  /**
   * The result of a check by one layer.
   *
   * @param killed whether the code was found to be wrong
   * @param elapsed the running time
   * @param length the number of steps in the counterexample, if there is one
   * @param evidence one line that names the violated property, or the difference between code and
   *     spec
   */
  record Finding(boolean killed, Duration elapsed, OptionalInt length, String evidence) {}

  /**
   * Returns the name of the layer, a single lower-case word that heads its column in the matrix.
   */
  String name();

  /** Returns whether the result of this layer depends on the model. */
  default boolean looksAtModel() {
    return true;
  }

  /**
   * Returns a version of this layer that searches for longer, for mutants that no layer has killed.
   */
  default KillLayer patient() {
    return this;
  }

  /**
   * Returns a version of this layer that gives up sooner, for mutants that many layers can kill. It
   * need not shorten its counterexamples.
   */
  default KillLayer brief() {
    return this;
  }

  /** Searches for a fault within {@code budget}. */
  <M> Finding look(Subject<M> subject, Budget budget) throws SpecException;
}
