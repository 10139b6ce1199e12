package dev.lockstep.paths.internal;

import static dev.lockstep.kit.internal.Texts.format;

import dev.lockstep.kit.internal.Budget;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.internal.spec.Configuration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Decides whether the {@code SYMMETRY} of a configuration is used. Symmetry assumes that names,
 * such as those of nodes, are interchangeable. The code under test may treat them differently, so a
 * test without symmetry is stronger. However, without symmetry, a model with n names can be n!
 * times as large.
 */
final class SymmetryPolicy {

  /** A model with at most this many states without symmetry is always explored without it. */
  private static final int MAX_STATES = 10_000;

  static final String WARNING =
      format(
          "the SYMMETRY is used, because the model has more than %,d states without it; only the"
              + " steps from one state of each symmetric group are covered",
          MAX_STATES);

  private SymmetryPolicy() {}

  /** Loads a spec, without its symmetry if the model stays small or at most doubles. */
  static Spec loadWithoutIfAffordable(SpecSource source) throws SpecException {
    Spec given = Spec.load(source);
    int permutations = given.reduction().permutations().size();
    if (permutations == 0) {
      return given;
    }
    given.close();
    Spec whole = Spec.load(withoutSymmetry(source));
    boolean isAffordable = false;
    try {
      // The identity is not listed, so one permutation makes groups of two states.
      isAffordable = permutations == 1 || isSmall(whole);
    } finally {
      if (!isAffordable) {
        whole.close();
      }
    }
    return isAffordable ? whole : Spec.load(source);
  }

  private static boolean isSmall(Spec spec) throws SpecException {
    Budget budget = Budget.UNLIMITED.atMost(MAX_STATES + 1L);
    return StateGraphBuilder.explore(spec, budget, progress -> {}).exhausted().isEmpty();
  }

  private static SpecSource withoutSymmetry(SpecSource source) throws SpecException {
    Configuration given = Configuration.of(source);
    SortedMap<String, List<String>> sections = new TreeMap<>(given.sections());
    sections.remove("SYMMETRY");
    Configuration plain =
        new Configuration(
            given.constants(),
            given.replacements(),
            given.otherConstants(),
            sections,
            given.checksDeadlock());
    return new SpecSource(source.module(), source.directories(), source.configName(), plain.text());
  }
}
