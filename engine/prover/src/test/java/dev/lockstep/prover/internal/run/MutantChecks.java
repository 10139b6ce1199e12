package dev.lockstep.prover.internal.run;

import static dev.lockstep.prover.internal.run.ProtocolModels.isOfSpec;
import static dev.lockstep.prover.internal.run.ProtocolModels.models;
import static dev.lockstep.prover.internal.run.ProtocolModels.uses;

import dev.lockstep.catalog.Model;
import dev.lockstep.catalog.SpecFiles;
import dev.lockstep.mutation.MutationModel;
import dev.lockstep.tlc.Configuration;
import dev.lockstep.tlc.ModelChecker;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.internal.sessions.TrustedReduction;
import dev.lockstep.tlc.internal.term.ModuleTree;
import dev.lockstep.tlc.internal.term.ModuleTrees;
import dev.lockstep.value.TlaValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Model checks the mutants of a spec for the properties that its proof claims. */
final class MutantChecks {

  private static final Duration SEARCH_BUDGET =
      Duration.ofSeconds(Long.getLong("lockstep.searchSeconds", 600));

  private MutantChecks() {}

  /**
   * Returns models that check only the proved properties, because another property could be
   * violated first.
   */
  static List<MutationModel> modelsThatCheck(Set<String> proved, SpecFiles files, boolean free)
      throws Exception {
    List<MutationModel> models = new ArrayList<>();
    for (Model model : files.protocol().models()) {
      if (model.kind() == Model.Kind.HOLDS
          && model.time() == Model.Time.CI
          && model.name().startsWith("free") == free
          && isOfSpec(files, model)) {
        SpecSource source = files.model(model);
        Configuration config = Configuration.of(source);
        ModuleTree module = ModuleTrees.parse(source.module(), source.directories(), Map.of());
        List<String> invariants =
            config.names(Configuration.INVARIANT).stream()
                .filter(proved::contains)
                .filter(name -> !isBounded(name, module, config))
                .toList();
        List<String> properties =
            config.names(Configuration.PROPERTY).stream().filter(proved::contains).toList();
        if (!invariants.isEmpty() || !properties.isEmpty()) {
          String text =
              withoutFairness(config, module)
                  .checking(invariants, properties, /* deadlock= */ false)
                  .text();
          models.add(
              new MutationModel(
                  model.name(),
                  new SpecSource(source.module(), source.directories(), source.configName(), text),
                  model.total()));
        }
      }
    }
    models.sort(Comparator.comparingLong(model -> model.total().orElseThrow()));
    return models;
  }

  /**
   * Checks a mutant with the limits of {@code lockstep mutants}. A whole {@code MutationRun} would
   * also check each property by itself, which takes most of its time.
   */
  static Optional<String> violatedProperty(SpecSource mutant, long originalStates)
      throws SpecException, InterruptedException {
    ModelChecker.Options limits =
        ModelChecker.Options.deterministic()
            .withFingerprintBytes(1 << 25)
            .withBudget(SEARCH_BUDGET)
            .withMaxStates(Math.max(100_000, 20 * originalStates));
    try {
      return TrustedReduction.check(mutant, limits).property();
    } catch (SpecException cannotEvaluate) {
      // A mutant may cause an evaluation error, but one that does not load must fail the test.
      Spec.load(mutant).close();
      return Optional.empty();
    }
  }

  /** The prover ignores fairness, and extending a violating run to a fair one can take long. */
  private static Configuration withoutFairness(Configuration config, ModuleTree module) {
    return module.definitions().containsKey("Fairness")
        ? config.withConstants(Map.of("Fairness", TlaValue.of(true)))
        : config;
  }

  /**
   * Returns whether a model replaces an infinite set in the type invariant. A mutant may exceed
   * that bound, although it satisfies the invariant as it is written and proved.
   */
  private static boolean isBounded(String invariant, ModuleTree module, Configuration config) {
    return invariant.equals("TypeOK")
        && config.replacements().keySet().stream().anyMatch(name -> uses(module, invariant, name));
  }
}
