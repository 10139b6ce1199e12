package dev.lockstep.harness.internal;

import dev.lockstep.conformance.Transition;
import dev.lockstep.conformance.World;
import dev.lockstep.core.Action;
import dev.lockstep.harness.internal.WorldEncoder.Label;
import dev.lockstep.harness.internal.WorldFingerprinter.Identity;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.tlc.internal.spec.SpecStep;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of expanding one world (a state of the cluster). Results wait until they are merged,
 * and the collector copies them meanwhile. So they keep only the steps that the merge needs.
 *
 * @param source the world
 * @param stepKeys a fingerprint of each step of the code that leads to a state of the spec
 * @param leads those of these steps whose target may have to be queued
 * @param actions the name of the action of each step of the spec; empty if only the code was run
 * @param spec the steps of the spec if there are mismatches, and otherwise empty
 * @param mismatches the mismatches in order of priority; only the first is reported
 * @param signature a hash of the steps of the code, used with symmetry reduction. If the code
 *     treats all names alike, all worlds of a symmetry class have the same hash
 */
@SuppressWarnings("ArrayRecordComponent") // there is one for each world, and none is compared
record WorldExpansion<M>(
    Source<M> source,
    long[] stepKeys,
    List<CodeStep<M>> leads,
    String[] actions,
    List<SpecStep> spec,
    List<Mismatch<M>> mismatches,
    long signature) {

  /**
   * A world whose steps are to be compared.
   *
   * @param number the number of the world, in order of discovery
   * @param depth the number of steps from the initial world
   * @param state the spec state that the world maps to, or null if it has to be computed again
   * @param counts whether this is the first world that maps to its state, so that its steps are
   *     counted
   * @param memberOf the number of the world's symmetry class, or -1 if the world is its first
   *     member
   */
  record Source<M>(
      int number,
      World<M> world,
      int depth,
      @Nullable SpecState state,
      boolean counts,
      int memberOf) {

    /** The value of {@code memberOf} for the first or only member of a class. */
    static final int FIRST = -1;

    /** Returns whether another world of the same symmetry class was reached earlier. */
    boolean isMember() {
      return memberOf != FIRST;
    }
  }

  /**
   * A step of the code, with its label in the spec's notation.
   *
   * @param index the index of the step among the steps of its source world
   * @param identity the identity of the target world
   * @param hidden the hash of its hidden content
   * @param key the key of the spec state that the target world maps to
   * @param isKnown whether the class of the target world was known when the step was computed
   * @param state that spec state, if the target world is new
   * @param isWithin if the target world is new, whether the state satisfies the model's
   *     constraints, so that the step may be followed
   */
  record CodeStep<M>(
      int index,
      Transition<M> transition,
      Label label,
      Identity identity,
      long hidden,
      long key,
      boolean isKnown,
      @Nullable SpecState state,
      boolean isWithin) {

    /** Returns the action in the spec's notation. */
    ActionCall call() {
      return label.call();
    }
  }

  /** One way in which code and spec differ in a world. */
  sealed interface Mismatch<M> {
    record CodeOnly<M>(CodeStep<M> step) implements Mismatch<M> {}

    record SpecOnly<M>(SpecStep step) implements Mismatch<M> {}

    record NoSuchState<M>(Action action, String message) implements Mismatch<M> {}

    record CodeFailed<M>(RuntimeException failure) implements Mismatch<M> {}

    record NotAFunction<M>() implements Mismatch<M> {}
  }
}
