package dev.lockstep.tlc;

import java.util.List;
import java.util.Optional;

/**
 * Why an instance of an action is, or is not, enabled in a state.
 *
 * @param call the instance
 * @param conjuncts its guards, in the order of the spec, up to and including the first false one
 * @param enabled whether all of them hold and some successor exists
 * @param wording what the spec says about the false guard, if it words it
 */
public record ActionExplanation(
    ActionCall call, List<Conjunct> conjuncts, boolean enabled, Optional<Wording> wording) {

  /** Copies the conjuncts. */
  public ActionExplanation {
    conjuncts = List.copyOf(conjuncts);
  }

  /** Creates an explanation without words of the spec. */
  public ActionExplanation(ActionCall call, List<Conjunct> conjuncts, boolean enabled) {
    this(call, conjuncts, enabled, Optional.empty());
  }
}
