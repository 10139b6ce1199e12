package dev.lockstep.conformance;

import dev.lockstep.harness.internal.ComparisonSearch;
import dev.lockstep.kit.internal.Budget;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import java.time.Duration;

/**
 * Compares code with its spec in both directions. The comparison searches the worlds (global
 * states) of a cluster breadth first, and in each world it matches the steps that the code takes
 * against the steps that the spec allows. A step consists of an action with its arguments and the
 * resulting state. The two sets of steps must be equal.
 *
 * <p>If the initial states match and the steps match in every reachable state, then every run of
 * the code is a behaviour of the spec, and every behaviour of the spec (within the model) is a run
 * of the code.
 *
 * <p><b>Memory.</b> After a world has been compared, only two 64-bit fingerprints and the step that
 * led to the world are kept. Together they take about 40 bytes. The risk that two different worlds
 * have the same fingerprint is the same as for TLC's states. A run that has to be reported is
 * reconstructed from the steps.
 *
 * <p><b>Hidden content.</b> Equal worlds can differ in the order of a set or a map, or in a field
 * that a hand-written {@code equals} ignores. If the search has merged such worlds and has found no
 * difference, a second search keeps them apart, and gives the verdict. Hidden content may have no
 * bound, so the second search ends as inconclusive if it grows far beyond the first. A {@link
 * dev.lockstep.core.Composed} value declares its content, and its other fields are ignored. A
 * checkpoint covers only the first search, because the order of a set can differ between JVMs.
 *
 * <p><b>Constraints.</b> If the configuration has a CONSTRAINT, steps to states that violate the
 * constraint are compared but not followed, as in TLC. Guards that bound a model are applied to the
 * code only for the catalog's models.
 *
 * <p><b>Symmetry.</b> If the configuration declares SYMMETRY, one world of each symmetry class is
 * compared with the spec. The other members of the class behave in the same way if the code, like
 * the spec, treats all names alike. The comparison tests this assumption: when it meets another
 * member of a known class, that member must take the same steps as the first one, up to renaming.
 * This test runs only the code, so it is fast. A member that fails the test is compared with the
 * spec. By default, one in {@value #MEMBERS_COMPARED} members is tested (see {@link
 * ComparisonOptions#members}).
 *
 * <p><b>Threads.</b> Worlds are expanded in parallel and the results are merged in search order, so
 * the report does not depend on thread scheduling.
 */
public final class Comparison {

  /**
   * Under symmetry, one in this many further members of known classes is also compared by default.
   */
  public static final int MEMBERS_COMPARED = 8;

  /**
   * The progress of a comparison, including the work that was done before it was resumed.
   *
   * @param queued the number of worlds that have been reached but not yet expanded
   * @param depth the number of steps to the farthest of these worlds
   * @param resuming whether the comparison is still catching up with its checkpoint
   */
  public record Progress(
      long states, long edges, long queued, int depth, boolean resuming, Duration elapsed) {

    /** Returns the number of edges that were compared per second. */
    public long edgesPerSecond() {
      return Math.round(edges / Math.max(elapsed.toNanos() / 1e9, 1e-3));
    }
  }

  private Comparison() {}

  /**
   * Compares {@code cluster} with {@code spec}.
   *
   * @param cluster the cluster for the model that the spec was loaded with: the result of {@link
   *     Binding#cluster}, or a mutant of it
   * @param threads the number of threads, at least one
   * @throws SpecException if TLC cannot evaluate the spec in a state that the code reaches, or if
   *     its configuration has a view or action constraints
   */
  public static <M> ComparisonReport run(
      Spec spec, Binding<M> binding, Cluster<M> cluster, Budget budget, int threads)
      throws SpecException {
    try {
      return run(
          spec,
          binding,
          cluster,
          ComparisonOptions.DEFAULT.withBudget(budget).withThreads(threads));
    } catch (CheckpointException e) {
      throw new IllegalStateException("nothing was resumed", e);
    }
  }

  /**
   * Compares {@code cluster} with {@code spec}.
   *
   * @throws SpecException if TLC cannot evaluate the spec in a state that the code reaches, or if
   *     its configuration has a view or action constraints
   * @throws CheckpointException if the checkpoint to resume belongs to other code or another spec
   */
  public static <M> ComparisonReport run(
      Spec spec, Binding<M> binding, Cluster<M> cluster, ComparisonOptions options)
      throws SpecException, CheckpointException {
    return ComparisonSearch.run(spec, binding, cluster, options);
  }
}
