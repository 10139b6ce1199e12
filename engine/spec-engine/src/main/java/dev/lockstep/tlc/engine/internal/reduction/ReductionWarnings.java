package dev.lockstep.tlc.engine.internal.reduction;

import dev.lockstep.tlc.engine.internal.TlcNodes;
import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import dev.lockstep.tlc.engine.internal.interpreted.ModelReductions;
import dev.lockstep.tlc.engine.internal.symmetry.SymmetryDetection;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tlc2.tool.impl.FastTool;
import tlc2.util.Vect;
import tlc2.value.IMVPerm;
import tlc2.value.impl.Value;

/**
 * Warns about mistakes in a SYMMETRY or a VIEW that are visible in the text of a spec. Unlike a
 * check of sampled states, this static analysis also finds mistakes that affect only a few states.
 */
final class ReductionWarnings {

  private final LoadedSpec spec;
  private final FastTool tool;

  ReductionWarnings(LoadedSpec spec) {
    this.spec = spec;
    this.tool = spec.tool();
  }

  /**
   * Records the warnings. Most are omitted if every state was also checked without the reduction.
   */
  void warn(boolean isEveryStateChecked) {
    if (ModelReductions.declaredPermutations(tool).length > 0) {
      Map<String, TlaValue> values = new LinkedHashMap<>(spec.constants());
      if (!isEveryStateChecked) {
        values.putAll(SymmetryDetection.valuesInUse(tool, spec.values()));
      }
      warnOfAsymmetry(values);
    }
    if (!isEveryStateChecked) {
      warningsOfHiddenVariables().forEach(spec.diagnostics()::warn);
    }
  }

  /** Returns whether an invariant or a property reads a variable that the view omits. */
  boolean readsHiddenVariables() {
    return !warningsOfHiddenVariables().isEmpty();
  }

  private List<String> warningsOfHiddenVariables() {
    List<String> warnings = new ArrayList<>();
    if (tool.getViewSpec() != null) {
      addWarnings("invariant", tool.getModelConfig().getInvariants(), warnings);
      addWarnings("property", tool.getModelConfig().getProperties(), warnings);
    }
    return warnings;
  }

  /**
   * Warns about constants whose values are not symmetric, because formulas can use them to
   * distinguish the symmetric model values.
   */
  private void warnOfAsymmetry(Map<String, TlaValue> constants) {
    List<String> asymmetric = new ArrayList<>();
    constants.forEach(
        (name, constant) -> {
          Value value = spec.values().toTlc(constant);
          for (IMVPerm permutation : ModelReductions.declaredPermutations(tool)) {
            if (!spec.values().fromTlc(value.permute(permutation)).equals(constant)) {
              asymmetric.add(name);
              return;
            }
          }
        });
    if (!asymmetric.isEmpty()) {
      spec.diagnostics()
          .warn(
              "the value of %s distinguishes model values that SYMMETRY treats as interchangeable: this can hide violations of an invariant"
                  .formatted(String.join(" and of ", asymmetric)));
    }
  }

  private void addWarnings(String kind, Vect<?> names, List<String> warnings) {
    for (String name : TlcNodes.toList(names, String.class)) {
      Set<String> hidden = new HiddenVariables(tool).readBy(name);
      if (!hidden.isEmpty()) {
        warnings.add(
            "the VIEW leaves out %s: %s %s was only checked in one of the states that have the same view"
                .formatted(String.join(", ", hidden), kind, name));
      }
    }
  }
}
