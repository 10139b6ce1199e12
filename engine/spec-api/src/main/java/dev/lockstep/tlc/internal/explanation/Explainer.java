package dev.lockstep.tlc.internal.explanation;

import dev.lockstep.tlc.internal.result.Conclusion;
import dev.lockstep.tlc.internal.spec.Conjunct;
import dev.lockstep.tlc.internal.spec.SpecState;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Explains violations. A finding says if a part fails or takes too long. Use an instance once. */
public interface Explainer {

  /** Returns the definition of each action that labels steps, by its name. */
  Map<String, Explanation.ActionSource> sources();

  /** Returns the conjunct of a safety property that is false at the end of a run. */
  Optional<Conjunct> falsePart(String property, List<SpecState> run);

  /** Explains a counterexample. */
  Explanation explain(Conclusion violated);
}
