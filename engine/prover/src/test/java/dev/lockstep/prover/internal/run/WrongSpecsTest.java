package dev.lockstep.prover.internal.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.catalog.Model;
import dev.lockstep.catalog.SpecFiles;
import dev.lockstep.mutation.MutatedModule;
import dev.lockstep.mutation.MutationModel;
import dev.lockstep.mutation.MutationPlan;
import dev.lockstep.mutation.SpecMutant;
import dev.lockstep.prover.internal.infer.InferenceRun;
import dev.lockstep.prover.internal.proof.Obligation;
import dev.lockstep.prover.internal.proof.Proof;
import dev.lockstep.prover.internal.proof.ProofObligations;
import dev.lockstep.prover.internal.solver.SmtSolver;
import dev.lockstep.prover.internal.symbolic.TranslationException;
import dev.lockstep.prover.internal.tactic.AttemptPortfolio;
import dev.lockstep.prover.internal.translation.TermSyntax;
import dev.lockstep.tlc.Configuration;
import dev.lockstep.tlc.ExtendedModules;
import dev.lockstep.tlc.ModelChecker;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecMutation;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.tlc.internal.sessions.TrustedReduction;
import dev.lockstep.tlc.internal.term.Definition;
import dev.lockstep.tlc.internal.term.ModuleTree;
import dev.lockstep.tlc.internal.term.ModuleTrees;
import dev.lockstep.tlc.internal.term.Term;
import dev.lockstep.value.TlaValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that the solver alone fails to prove a wrong spec. The search for a violating run is not
 * used here.
 */
@Tag("protocol")
final class WrongSpecsTest {
  private enum ProofStatus {
    PROVED,
    OPEN,
    REFUSED
  }

  /** The number of violating mutants of a protocol after which no further one is tried. */
  private static final int MAX_MUTANTS = Integer.getInteger("lockstep.mutants", 1_000_000);

  private static final Duration SEARCH_BUDGET =
      Duration.ofSeconds(Long.getLong("lockstep.searchSeconds", 600));

  @AutoClose private static final SmtSolver SOLVER = new CachingSolver();

  @TempDir Path folder;

  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource("dev.lockstep.prover.internal.run.CatalogProofs#exampleUnlessLong")
  @Tag("ci")
  void no_twin_that_breaks_a_proved_property_is_proved(String protocol) throws Exception {
    Map<String, ProofStatus> statuses = new TreeMap<>();
    try (SpecFiles files = CatalogProofs.files(protocol)) {
      ProofSource right = ProofSource.of(files);
      Set<String> defined = right.module().definitions().keySet();
      ObligationOrder order = order(right);
      Set<String> proved = proved(files);
      // Twins that differ only in their bounds or their property have the same obligations.
      Map<Object, ProofStatus> byMistake = new HashMap<>();
      for (Model twin : models(files, Model.Kind.TWIN)) {
        if (twin.property().filter(proved::contains).isEmpty()) {
          continue;
        }
        Map<String, String> mistake = mistake(files, twin);
        if (Collections.disjoint(mistake.keySet(), defined)) {
          assertThat(isOutsideTheorems(files, twin)).as(twin.name()).isTrue();
          continue;
        }
        Object key = List.of(twin.module(), mistake);
        if (!byMistake.containsKey(key)) {
          byMistake.put(key, attempt(() -> proofOfTwin(files, twin, mistake), order));
        }
        statuses.put(twin.name(), byMistake.get(key));
      }
    }
    System.out.println(protocol + ", twins: " + statuses);
    assertThat(statuses).doesNotContainValue(ProofStatus.PROVED).containsValue(ProofStatus.OPEN);
  }

  /**
   * Returns whether a twin that replaces nothing in the spec has a reason to break a proved
   * property: it checks another specification, or the theorem has a premise.
   */
  private static boolean isOutsideTheorems(SpecFiles files, Model twin) throws SpecException {
    return !Configuration.of(files.model(twin))
            .names("SPECIFICATION")
            .contains(files.protocol().specification())
        || CatalogProofs.CATALOG.proof(files.protocol()).orElseThrow().theorems().stream()
            .filter(theorem -> theorem.properties().contains(twin.property().orElseThrow()))
            .noneMatch(theorem -> theorem.premises().isEmpty());
  }

  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource("dev.lockstep.prover.internal.run.CatalogProofs#exampleUnlessLong")
  @Tag("ci")
  void no_twin_that_breaks_an_invariant_is_proved_with_inferred_lemmas(String protocol)
      throws Exception {
    long most = CatalogProofs.onlyIfLong().findAny().isPresent() ? Long.MAX_VALUE : 2;
    Map<String, String> outcomes = new TreeMap<>();
    try (SpecFiles files = CatalogProofs.files(protocol)) {
      ProofSource right = InferenceRun.sourceOf(files, List.of());
      Set<String> defined = right.module().definitions().keySet();
      for (Model twin : models(files, Model.Kind.TWIN)) {
        SpecSource model = files.model(twin);
        List<String> broken =
            twin.property().stream()
                .filter(Configuration.of(model).names(Configuration.INVARIANT)::contains)
                .filter(defined::contains)
                .toList();
        if (broken.isEmpty() || outcomes.size() >= most) {
          continue;
        }
        Map<String, String> mistake = mistake(files, twin);
        if (!Collections.disjoint(mistake.keySet(), defined)) {
          outcomes.put(
              twin.name(), inference(files).outcome(model, overrides(files, mistake), broken));
        }
      }
    }
    System.out.println(protocol + ", twins with inferred lemmas: " + outcomes);
    assertThat(outcomes).doesNotContainValue(Verdict.HOLDS.name());
    if (most < Long.MAX_VALUE) {
      assertThat(outcomes).containsValue(Verdict.VIOLATED.name());
    }
  }

  private static List<Model> models(SpecFiles files, Model.Kind kind) throws IOException {
    List<Model> found = new ArrayList<>();
    for (Model model : files.protocol().models()) {
      if (model.kind() == kind && isOfSpec(files, model)) {
        found.add(model);
      }
    }
    return found;
  }

  /**
   * Returns the replacements of definitions and constant operators that make up a twin's mistake. A
   * replacement that a correct model has too usually only sets a bound, and is omitted. It is kept
   * if it comes from the twins' module, or belongs to a variant that has the mistake.
   */
  private static Map<String, String> mistake(SpecFiles files, Model twin)
      throws IOException, SpecException {
    SpecSource source = files.model(twin);
    ModuleTree module = ModuleTrees.parse(source.module(), source.directories(), Map.of());
    Map<String, String> all = new TreeMap<>(Configuration.of(source).replacements());
    all.keySet().removeAll(module.constants());
    Map<String, String> mistake = new TreeMap<>(all);
    for (Model model : files.protocol().models()) {
      if (model.kind() == Model.Kind.HOLDS) {
        Configuration.of(files.model(model)).replacements().forEach(mistake::remove);
      }
    }
    all.forEach(
        (name, replacement) -> {
          if (isInModuleOfTwins(module, replacement)) {
            mistake.put(name, replacement);
          }
        });
    if (isInVariant(module, all, mistake.keySet())) {
      // The first correct model is of the plain protocol, so its replacements only set bounds.
      Map<String, String> variant = new TreeMap<>(all);
      Configuration.of(files.model(models(files, Model.Kind.HOLDS).getFirst()))
          .replacements()
          .forEach(variant::remove);
      mistake.putAll(variant);
    }
    files
        .protocol()
        .substitutions()
        .forEach(
            (name, assumed) -> {
              if (!all.getOrDefault(name, assumed).equals(assumed)) {
                mistake.put(name, all.get(name));
              }
            });
    return mistake;
  }

  /** Returns whether the spec uses a wrong definition only through another replacement. */
  private static boolean isInVariant(
      ModuleTree module, Map<String, String> replacements, Set<String> wrong) {
    return replacements.entrySet().stream()
        .filter(one -> !wrong.contains(one.getKey()))
        .anyMatch(
            one ->
                wrong.stream()
                    .anyMatch(
                        name ->
                            uses(module, one.getValue(), name)
                                && !uses(module, one.getKey(), name)));
  }

  private static boolean isInModuleOfTwins(ModuleTree module, String name) {
    Definition definition = module.definitions().get(name);
    return definition != null && definition.body().place().module().endsWith("Twins");
  }

  private static boolean uses(ModuleTree module, String user, String name) {
    Definition definition = module.definitions().get(user);
    return definition != null
        && TermSyntax.mentions(
            definition.body(),
            part -> part instanceof Term.Call call && call.definition().name().equals(name));
  }

  private static Map<String, String> overrides(SpecFiles files, Map<String, String> mistake) {
    Map<String, String> overrides = new TreeMap<>(files.protocol().substitutions());
    overrides.putAll(mistake);
    return overrides;
  }

  private Proof proofOfTwin(SpecFiles files, Model twin, Map<String, String> mistake)
      throws Exception {
    String proof = files.protocol().proofModule();
    // The twin's own module may define names that the proof defines too, such as HistorySpec.
    ModuleTree model = ModuleTrees.parse(twin.module(), List.of(files.directory()), Map.of());
    String extended =
        mistake.values().stream()
            .map(name -> Objects.requireNonNull(model.definitions().get(name)))
            .map(definition -> definition.body().place().module() + ", ")
            .distinct()
            .collect(Collectors.joining("", "", proof));
    Files.writeString(
        folder.resolve("Both.tla"), "---- MODULE Both ----\nEXTENDS " + extended + "\n====\n");
    ModuleTree both =
        ModuleTrees.parse("Both", List.of(folder, files.directory()), overrides(files, mistake));
    Set<String> modules = ExtendedModules.of(proof, List.of(files.directory())).keySet();
    return Proof.of(
        new ModuleTree(
            proof,
            both.constants(),
            both.variables(),
            both.definitions(),
            both.assumptions().stream()
                .filter(one -> modules.contains(one.place().module()))
                .toList(),
            both.theorems()));
  }

  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource("dev.lockstep.prover.internal.run.CatalogProofs#onlyIfLong")
  void no_mutant_that_breaks_a_proved_property_is_proved(String protocol) throws Exception {
    Map<String, ProofStatus> statuses = new TreeMap<>();
    Map<String, String> inferred = new TreeMap<>();
    try (SpecFiles files = CatalogProofs.files(protocol)) {
      Set<String> proved = proved(files);
      Predicate<SpecMutation> isInSpec = mutation -> mutation.module().equals(provedModule(files));
      // Checking hundreds of mutants in the free models, with millions of states, would take days.
      List<MutationModel> models = modelsThatCheck(proved, files, /* free= */ false);
      MutationPlan plan = MutationPlan.of(models, isInSpec);
      if (plan.mutants().isEmpty()) {
        // Only the small free models of a wire protocol take the steps of its spec.
        models = modelsThatCheck(proved, files, /* free= */ true);
        plan = MutationPlan.of(models, isInSpec);
      }
      ProofSource right = ProofSource.of(files);
      ObligationOrder order = order(right);
      ProofSource wrong =
          new ProofSource(MutatedModule.in(folder, right.spec()), right.overrides());
      for (SpecMutant mutant : shuffled(plan)) {
        MutatedModule.of(mutant).write(folder);
        for (MutationModel model : models) {
          SpecSource source = MutatedModule.in(folder, model.source());
          Optional<String> broken =
              plan.reached().getOrDefault(model.name(), Set.of()).contains(mutant.mutation())
                  ? violatedProperty(source, model.total().orElseThrow()).filter(proved::contains)
                  : Optional.empty();
          if (broken.isPresent()) {
            System.out.printf("%s violates %s in %s%n", mutant.id(), broken.get(), model.name());
            statuses.put(mutant.id(), attempt(wrong::parse, order));
            if (Configuration.of(source).names(Configuration.INVARIANT).contains(broken.get())) {
              inferred.put(
                  mutant.id(),
                  inference(files).outcome(source, right.overrides(), List.of(broken.get())));
            }
            break;
          }
        }
        if (statuses.size() >= MAX_MUTANTS) {
          break;
        }
      }
    }
    System.out.println(protocol + ", mutants: " + statuses);
    System.out.println(protocol + ", mutants with inferred lemmas: " + inferred);
    assertThat(statuses).doesNotContainValue(ProofStatus.PROVED).containsValue(ProofStatus.OPEN);
    assertThat(inferred).doesNotContainValue(Verdict.HOLDS.name());
  }

  /**
   * Checks a mutant with the limits of {@code lockstep mutants}. A whole {@code MutationRun} would
   * also check each property by itself, which takes most of its time.
   */
  private static Optional<String> violatedProperty(SpecSource mutant, long originalStates)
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

  private WrongSpecInference inference(SpecFiles files) {
    return new WrongSpecInference(files, folder, SOLVER);
  }

  private static List<SpecMutant> shuffled(MutationPlan plan) {
    long seed = Long.getLong("seed", 1);
    System.out.printf("%d mutants, in the order of -Dseed=%d%n", plan.mutants().size(), seed);
    List<SpecMutant> mutants = new ArrayList<>(plan.mutants());
    Collections.shuffle(mutants, new Random(seed));
    return mutants;
  }

  /**
   * Returns models that check only the proved properties, because another property could be
   * violated first.
   */
  private static List<MutationModel> modelsThatCheck(
      Set<String> proved, SpecFiles files, boolean free) throws Exception {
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

  static Stream<Arguments> faultsOfRaft() {
    return CatalogProofs.onlyIfLong().noneMatch("raft"::equals)
        ? Stream.empty()
        : Stream.of(
            Arguments.of("RcvAppended", "m.term = currentTerm[i]", "m.term <= currentTerm[i]"),
            Arguments.of("Timeout", "![i] = {i}]", "![i] = @ \\cup {i}]"),
            Arguments.of(
                "ForgetFollowers",
                "[matchIndex EXCEPT ![i] = [j \\in Server |-> 0]]",
                "matchIndex"),
            Arguments.of(
                "AdvanceCommitIndex",
                "IsQuorum(i, {i} \\cup {j \\in Server : matchIndex[i][j] >= n})",
                "(IsQuorum(i, {i}) \\/ {j \\in Server : matchIndex[i][j] >= n} # {})"),
            Arguments.of(
                "RcvAppendEntries",
                "IF Matches(i, m.prevIndex, m.prevTerm)",
                "IF Matches(i, m.prevIndex, m.prevTerm) \\/ (m.entries = <<>> /\\ m.prevIndex <="
                    + " LastIndex(i))"));
  }

  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource("faultsOfRaft")
  void a_fault_of_raft_that_needs_a_long_run_is_not_proved(
      String definition, String right, String wrong) throws Exception {
    try (SpecFiles files = CatalogProofs.files("raft")) {
      ObligationOrder order = order(ProofSource.of(files));
      Path spec = files.directory().resolve("Raft.tla");
      String text = Files.readString(spec);
      int start = text.indexOf("\n" + definition + "(");
      int at = text.indexOf(right, start);
      assertThat(at).isBetween(start, text.indexOf("\n\n", start));
      Files.writeString(spec, text.substring(0, at) + wrong + text.substring(at + right.length()));

      assertThat(attempt(ProofSource.of(files)::parse, order)).isEqualTo(ProofStatus.OPEN);
    }
  }

  private static boolean isOfSpec(SpecFiles files, Model model) throws IOException {
    return ExtendedModules.of(model.module(), List.of(files.directory()))
        .containsKey(provedModule(files));
  }

  /**
   * Returns the module that a protocol's proof is about. The proof of raft-wire is about the more
   * abstract module that its spec refines.
   */
  private static String provedModule(SpecFiles files) {
    return files.protocol().name().equals("raft-wire") ? "RaftPromises" : files.protocol().spec();
  }

  private static Set<String> proved(SpecFiles files) {
    return CatalogProofs.CATALOG.proof(files.protocol()).orElseThrow().theorems().stream()
        .flatMap(theorem -> theorem.properties().stream())
        .collect(Collectors.toSet());
  }

  private static ObligationOrder order(ProofSource right) throws Exception {
    return withLargeStack(() -> new ObligationOrder(ProofObligations.of(right.parse())));
  }

  private static ProofStatus attempt(Callable<Proof> proof, ObligationOrder order)
      throws Exception {
    try {
      return withLargeStack(() -> solve(proof.call(), order));
    } catch (TranslationException refusal) {
      System.out.println("The prover refuses a wrong spec: " + refusal.getMessage());
      return ProofStatus.REFUSED;
    }
  }

  private static <T> T withLargeStack(Callable<T> task) throws Exception {
    try (ProverThreadPool worker = new ProverThreadPool(1)) {
      return ProverThreadPool.await(worker.start(task));
    }
  }

  /**
   * Solves one obligation at a time, because cancelling a concurrent one would require a new Z3
   * process. A single open obligation means that the spec is not proved.
   */
  private static ProofStatus solve(Proof proof, ObligationOrder order) throws InterruptedException {
    ObligationRunner usual = CatalogProofs.solving(SOLVER);
    AttemptPortfolio portfolio = new AttemptPortfolio(SOLVER, usual.effort(), usual.seed());
    for (Obligation obligation : order.of(ProofObligations.of(proof))) {
      if (!portfolio.prove(obligation).proved()) {
        order.noteOpen(obligation);
        return ProofStatus.OPEN;
      }
    }
    return ProofStatus.PROVED;
  }
}
