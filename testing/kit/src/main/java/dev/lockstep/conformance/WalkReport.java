package dev.lockstep.conformance;

import dev.lockstep.catalog.SpecFiles;
import dev.lockstep.catalog.WalkModel;
import dev.lockstep.tlc.Engine;
import dev.lockstep.tlc.EngineResult;
import dev.lockstep.tlc.ModelChecker;
import dev.lockstep.tlc.Search;
import dev.lockstep.tlc.SearchResult;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The result of a random search of a large model, for both the spec and the code. Instances are
 * immutable and thread-safe.
 *
 * @param result the result for the spec, which is either violated or inconclusive
 * @param behaviours the number of behaviours that were checked
 * @param steps the number of steps that the spec took
 * @param comparedSteps the number of these steps that the code also took
 * @param difference a description of the first step at which the code differs
 * @hidden only kept for compatibility
 */
public record WalkReport(
    ModelChecker.Result result,
    long behaviours,
    long steps,
    long comparedSteps,
    Optional<String> difference) {

  /**
   * Searches a model at random. If the model is marked for conformance, the code is compared with
   * each behaviour.
   *
   * @param binding the binding of the protocol, if it has code
   * @throws SpecException if the model cannot be loaded or evaluated
   * @throws InterruptedException if the calling thread was interrupted
   */
  public static WalkReport of(
      SpecFiles files, WalkModel walk, long seed, Optional<Binding<?>> binding)
      throws SpecException, InterruptedException {
    if (binding.isEmpty() || !walk.model().conform()) {
      return search(files, walk, seed, Optional.empty());
    }
    WalkComparison<?> comparison;
    // Close the spec immediately, so that the search reuses the same JIT-compiled copy of TLC.
    try (Spec spec = Spec.load(files.model(walk.model()))) {
      comparison = new WalkComparison<>(spec, binding.get());
    }
    return search(files, walk, seed, Optional.of(comparison));
  }

  private static WalkReport search(
      SpecFiles files, WalkModel walk, long seed, Optional<WalkComparison<?>> comparison)
      throws SpecException, InterruptedException {
    Search.Simulation simulation =
        new Search.Simulation(
            seed, walk.depth(), OptionalLong.of(walk.behaviours()), /* coverage= */ false);
    EngineResult found =
        ModelChecker.search(
            files.withInvariants(walk.model()),
            ModelChecker.Options.deterministic(),
            new Search.Swarm(simulation, Map.of(), comparison.map(code -> code::follow)),
            Engine.defaultEngine());
    Optional<SearchResult.Simulated> tally =
        found.search().tally().map(SearchResult.Simulated.class::cast);
    return new WalkReport(
        found.result(),
        tally.map(SearchResult.Simulated::behaviours).orElse(0L),
        found.steps().values().stream().mapToLong(n -> n).sum(),
        comparison.map(WalkComparison::steps).orElse(0L),
        comparison.flatMap(WalkComparison::difference));
  }
}
