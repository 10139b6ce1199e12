package dev.lockstep.prover.internal.run;

import dev.lockstep.prover.internal.finite.ProofCounterexample;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.tlc.internal.spec.Configuration;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Explains a violation that needs other constants than those of the configuration. The model
 * checker may accept such a spec, and the user should learn why the two verdicts differ.
 */
public final class ConstantDifferences {
  private ConstantDifferences() {}

  /** Returns the notes about a run of {@code provedSpec} that violates an invariant or property. */
  public static List<String> notes(
      ProofCounterexample run,
      boolean isInvariant,
      SpecSource spec,
      Configuration config,
      String provedSpec)
      throws InterruptedException {
    List<String> notes = hints(run.constants(), config.constants());
    Verdict configured =
        notes.isEmpty()
            ? Verdict.INCONCLUSIVE
            : ConfiguredChecks.quickVerdict(run.claim(), isInvariant, spec, config, provedSpec);
    if (configured == Verdict.HOLDS) {
      notes.addFirst(
          run.claim()
              + " holds in the configured model, but a proof is about all constants that the"
              + " assumptions allow.");
    }
    // If the configured model fails too, no assumption that it satisfies can help.
    return configured == Verdict.VIOLATED ? List.of() : notes;
  }

  /**
   * Returns a hint for each constant whose value in a violating run differs from the configured one
   * by more than the names of its elements.
   */
  private static List<String> hints(Map<String, TlaValue> run, Map<String, TlaValue> configured) {
    List<String> hints = new ArrayList<>();
    for (Map.Entry<String, TlaValue> one : new TreeMap<>(run).entrySet()) {
      TlaValue given = configured.get(one.getKey());
      if (given != null) {
        excluding(one.getKey(), one.getValue(), given)
            .map(
                formula ->
                    "The run has %1$s = %2$s, but the configuration has %1$s = %3$s. If the spec is not meant for the run's value, add ASSUME %4$s."
                        .formatted(one.getKey(), one.getValue(), given, formula))
            .ifPresent(hints::add);
      }
    }
    return hints;
  }

  /** Returns a formula about a constant that is true for one value and false for another. */
  private static Optional<String> excluding(String name, TlaValue found, TlaValue given) {
    if (found.equals(given)) {
      return Optional.empty();
    } else if (given instanceof TlaValue.Bool bool) {
      return Optional.of(bool.value() ? name : "~" + name);
    } else if (found instanceof TlaValue.Int a && given instanceof TlaValue.Int b) {
      return Optional.of(name + (a.value() < b.value() ? " >= " : " <= ") + b);
    } else if (found instanceof TlaValue.SetOf a && given instanceof TlaValue.SetOf b) {
      int size = b.elements().size();
      if (a.elements().size() != size) {
        return Optional.of(
            "Cardinality(" + name + (a.elements().size() < size ? ") >= " : ") <= ") + size);
      }
    }
    return hasModelValue(found) || hasModelValue(given)
        ? Optional.empty()
        : Optional.of(name + " = " + given);
  }

  private static boolean hasModelValue(TlaValue value) {
    return value instanceof TlaValue.ModelValue
        || (value instanceof TlaValue.SetOf set
            && set.elements().stream().anyMatch(ConstantDifferences::hasModelValue));
  }
}
