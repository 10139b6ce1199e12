package dev.lockstep.evidence;

import dev.lockstep.evidence.internal.CauseEngine;
import dev.lockstep.search.SearchOptions;
import dev.lockstep.tlc.Spec;
import dev.lockstep.validation.Validation;
import java.util.Optional;

/**
 * Finds the {@link Causes} of a run that violates the spec. First validate the run with the options
 * that {@link #options} returns, or with any options that keep paths. Then pass the result to
 * {@link #find}. After that call, the finder can be used for the next run. The finder forgets early
 * steps if memory runs short. This class is not thread-safe.
 *
 * @hidden only kept for compatibility
 */
public final class CauseFinder {

  private final CauseEngine engine;

  /** Creates a finder for runs that are validated with {@code options}. */
  public CauseFinder(SearchOptions options) {
    engine = new CauseEngine(options);
  }

  /** Returns the options with which the run should be validated. */
  public SearchOptions options() {
    return engine.options();
  }

  /**
   * Finds the causes in the run that was validated last.
   *
   * @return empty if the run is not violated, if no step led to the violation, or if the spec
   *     cannot be analysed. If memory or time ran short before any cause was found, the result has
   *     no steps and is not {@linkplain Causes#complete complete}
   */
  public Optional<Causes> find(Spec spec, Validation validation) {
    return engine.find(spec, validation.stopped(), validation.nodes(), validation.elapsed());
  }
}
