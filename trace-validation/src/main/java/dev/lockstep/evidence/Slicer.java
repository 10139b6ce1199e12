package dev.lockstep.evidence;

import dev.lockstep.evidence.internal.SliceEngine;
import dev.lockstep.search.SearchOptions;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.validation.Validation;
import java.util.Optional;

/**
 * Computes the {@link Slice} of a run that violates the spec. First validate the run with the
 * options that {@link #options} returns. These options make the validation record the behaviour of
 * the spec that matches the log. Then pass the result of the validation to {@link #slice}. After
 * that call, the slicer can be used for the next run. The slicer's memory use grows with the length
 * of the run. This class is not thread-safe.
 */
public final class Slicer {

  private final SliceEngine engine;

  /** Creates a slicer for runs that are validated with {@code options}. */
  public Slicer(SearchOptions options) {
    engine = new SliceEngine(options);
  }

  /** Returns the options with which the run must be validated. */
  public SearchOptions options() {
    return engine.options();
  }

  /**
   * Slices the run that was validated last, in time proportional to its number of events and to the
   * size of its states.
   *
   * @return empty if the run is not violated
   * @throws SpecException if TLC cannot evaluate the spec
   */
  public Optional<Slice> slice(Spec spec, Validation validation) throws SpecException {
    return engine.slice(spec, validation.stopped(), validation.nodes());
  }
}
