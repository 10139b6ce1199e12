package dev.lockstep.prover.internal.run;

import static dev.lockstep.prover.internal.run.MutantChecks.modelsThatCheck;
import static dev.lockstep.prover.internal.run.ProtocolModels.mistake;
import static dev.lockstep.prover.internal.run.ProtocolModels.models;
import static dev.lockstep.prover.internal.run.ProtocolModels.overrides;
import static dev.lockstep.prover.internal.run.ProtocolModels.provedModule;
import static dev.lockstep.prover.internal.run.ProtocolModels.variant;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.catalog.internal.Model;
import dev.lockstep.catalog.internal.SpecFiles;
import dev.lockstep.mutation.internal.MutatedModule;
import dev.lockstep.mutation.internal.MutationModel;
import dev.lockstep.mutation.internal.MutationPlan;
import dev.lockstep.mutation.internal.SpecMutant;
import dev.lockstep.prover.internal.infer.InferenceRun;
import dev.lockstep.prover.internal.proof.Claim;
import dev.lockstep.prover.internal.proof.Obligation;
import dev.lockstep.prover.internal.proof.Proof;
import dev.lockstep.prover.internal.proof.ProofObligations;
import dev.lockstep.prover.internal.solver.SmtSolver;
import dev.lockstep.prover.internal.symbolic.TranslationException;
import dev.lockstep.prover.internal.tactic.AttemptPortfolio;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.tlc.internal.result.Conclusion;
import dev.lockstep.tlc.internal.spec.Configuration;
import dev.lockstep.tlc.internal.spec.ExtendedModules;
import dev.lockstep.tlc.internal.spec.SpecMutation;
import dev.lockstep.tlc.internal.spec.Violation;
import dev.lockstep.tlc.internal.term.ModuleTree;
import dev.lockstep.tlc.internal.term.ModuleTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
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

  private static final long SEED = Long.getLong("seed", 1);

  /** The number of violating mutants of a protocol after which no further one is tried. */
  private static final int MAX_MUTANTS = Integer.getInteger("lockstep.mutants", 1_000_000);

  /** The number of a protocol's twins after which a test of the solver tries no further one. */
  private static final int MAX_TWINS = Integer.getInteger("lockstep.twins", 1_000_000);

  /**
   * The proved properties that imply the safety of a refinement under another name. Besides these,
   * {@code XSafety} is the safety part of {@code XSpec}.
   */
  private static final Map<String, Set<String>> IMPLYING =
      Map.of(
          "LinearObjectSpec", Set.of("OrderedObjectSpec", "OrderedObjectSafety"),
          "RLSpec", Set.of("WonLogSpec"));

  private static final TestShard SHARD =
      TestShard.parse(System.getProperty("lockstep.shard", "1/1"));

  private static final Optional<String> PROVED_BY_INFERENCE = Optional.of(Verdict.HOLDS.name());

  @AutoClose private static final SmtSolver SOLVER = new CachingSolver();

  @TempDir Path folder;

  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource("dev.lockstep.prover.internal.run.CatalogProofs#exampleUnlessLong")
  @Tag("ci")
  void no_twin_that_breaks_a_proved_property_is_proved(String protocol) throws Exception {
    try (SpecFiles files = CatalogProofs.files(protocol)) {
      assertNotProved(files, shuffledTwins(files, proved(files)::contains));
    }
  }

  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource("dev.lockstep.prover.internal.run.CatalogProofs#onlyIfLong")
  void no_twin_that_breaks_the_proved_safety_of_a_refinement_is_proved(String protocol)
      throws Exception {
    try (SpecFiles files = CatalogProofs.files(protocol)) {
      Set<String> proved = proved(files);
      List<Model> unsafe = new ArrayList<>();
      for (Model twin : shuffledTwins(files, name -> isSafetyImplied(name, proved))) {
        Conclusion run =
            MutantChecks.check(files.model(twin), twin.total().orElse(0)).orElseThrow();
        if (run.violation().orElseThrow().kind() != Violation.Kind.TEMPORAL_PROPERTY
            && run.loopsBackTo().isEmpty()) {
          unsafe.add(twin);
        }
      }
      if (!unsafe.isEmpty()) {
        assertNotProved(files, unsafe);
      }
    }
  }

  private static boolean isSafetyImplied(String refinement, Set<String> proved) {
    return !proved.contains(refinement)
        && (proved.contains(refinement.replaceFirst("Spec$", "Safety"))
            || !Collections.disjoint(proved, IMPLYING.getOrDefault(refinement, Set.of())));
  }

  private static List<Model> shuffledTwins(SpecFiles files, Predicate<String> property)
      throws IOException {
    List<Model> twins = models(files, Model.Kind.TWIN);
    twins.removeIf(twin -> twin.property().filter(property).isEmpty());
    Collections.shuffle(twins, new Random(SEED));
    System.out.printf("%d twins, in the order of -Dseed=%d%n", twins.size(), SEED);
    return twins;
  }

  private void assertNotProved(SpecFiles files, List<Model> twins) throws Exception {
    Map<String, ProofStatus> statuses = new TreeMap<>();
    ProofSource right = ProofSource.of(files);
    Set<String> defined = right.module().definitions().keySet();
    ObligationOrder order = order(right);
    // Twins that differ only in their bounds or their property have the same obligations.
    Map<Object, ProofStatus> byMistake = new HashMap<>();
    for (Model twin : twins) {
      if (byMistake.size() >= MAX_TWINS) {
        break;
      }
      Map<String, String> mistake = mistake(files, twin);
      if (Collections.disjoint(mistake.keySet(), defined)) {
        assertThat(isOutsideTheorems(files, twin)).as(twin.name()).isTrue();
        continue;
      }
      Object key = List.of(twin.module(), mistake);
      if (!byMistake.containsKey(key)) {
        byMistake.put(key, attempt(() -> proofWith(files, twin.module(), mistake), order));
      }
      statuses.put(twin.name(), byMistake.get(key));
    }
    System.out.println(files.protocol().name() + ", twins: " + statuses);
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
        if (broken.isEmpty() || outcomes.size() >= most || !SHARD.contains(twin.name())) {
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

  static Stream<String> protocolsWithLiveness() {
    return CatalogProofs.onlyIfLong().filter(CatalogProofs::hasLivenessProof);
  }

  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource("protocolsWithLiveness")
  void no_twin_that_breaks_proved_liveness_is_proved(String protocol) throws Exception {
    Map<String, ProofStatus> statuses = new TreeMap<>();
    try (SpecFiles files = CatalogProofs.files(protocol)) {
      ProofSource right = ProofSource.ofLiveness(files).orElseThrow();
      Set<String> defined = right.module().definitions().keySet();
      Set<Object> tried = new HashSet<>();
      for (Model twin : shuffledTwins(files, provedLiveness(files)::contains)) {
        if (tried.size() >= MAX_TWINS) {
          break;
        }
        Map<String, String> mistake = new TreeMap<>(mistake(files, twin));
        boolean hasMistake = !Collections.disjoint(mistake.keySet(), defined);
        if (!hasMistake && !isOutsideTheorems(files, twin)) {
          // A correct model has the same replacement, but checks other properties.
          mistake.putAll(variant(files, files.model(twin)));
        } else if (!hasMistake) {
          String spec = files.protocol().specification();
          String other = Configuration.of(files.model(twin)).names("SPECIFICATION").getFirst();
          if (other.equals(spec)) {
            continue; // The twin's constants break a premise.
          }
          mistake.put(spec, other);
        }
        if (tried.add(mistake)) {
          ProofStatus status = attemptLiveness(files, right, twin, mistake);
          if (status == ProofStatus.PROVED) {
            // The mistake may harm only the variant of the protocol that the twin checks.
            Map<String, String> variant = new TreeMap<>(variant(files, files.model(twin)));
            variant.putAll(mistake);
            status = attemptLiveness(files, right, twin, variant);
          }
          statuses.put(twin.name(), status);
        }
      }
    }
    System.out.println(protocol + ", twins of liveness: " + statuses);
    assertThat(statuses).doesNotContainValue(ProofStatus.PROVED).containsValue(ProofStatus.OPEN);
  }

  private ProofStatus attemptLiveness(
      SpecFiles files, ProofSource right, Model twin, Map<String, String> mistake)
      throws Exception {
    return unlessRefused(
        () -> {
          Proof proof = proofWith(files, right.spec().module(), twin.module(), mistake);
          ProofObligations obligations =
              ProofObligations.of(proof, Set.of(), /* useContracts= */ true);
          return CatalogProofs.firstOpenWithFairness(obligations, SOLVER).isPresent()
              ? ProofStatus.OPEN
              : ProofStatus.PROVED;
        });
  }

  private static Set<String> provedLiveness(SpecFiles files) throws IOException, SpecException {
    Optional<ProofSource> source = ProofSource.ofLiveness(files);
    return source.isEmpty()
        ? Set.of()
        : source.get().parse().theorems().stream()
            .flatMap(theorem -> theorem.liveness().stream())
            .map(Claim::name)
            .collect(Collectors.toSet());
  }

  private Proof proofWith(SpecFiles files, String modelModule, Map<String, String> mistake)
      throws Exception {
    return proofWith(files, files.protocol().proofModule(), modelModule, mistake);
  }

  /** Returns a proof of the protocol, with replacements that a model's module defines. */
  private Proof proofWith(
      SpecFiles files, String proof, String modelModule, Map<String, String> mistake)
      throws Exception {
    // The model's own module may define names that the proof defines too, such as HistorySpec.
    ModuleTree model = ModuleTrees.parse(modelModule, List.of(files.directory()), Map.of());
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
      for (SpecMutant mutant : shuffledMutantsOfShard(plan)) {
        MutatedModule.of(mutant).write(folder);
        Deque<MutationModel> unchecked = new ArrayDeque<>(models);
        while (!unchecked.isEmpty()) {
          MutationModel model = unchecked.remove();
          SpecSource source = MutatedModule.in(folder, model.source());
          Optional<Conclusion> run =
              plan.reached().getOrDefault(model.name(), Set.of()).contains(mutant.mutation())
                  ? MutantChecks.check(source, model.total().orElseThrow())
                  : Optional.empty();
          Optional<String> broken = run.flatMap(Conclusion::property).filter(proved::contains);
          if (broken.isEmpty()) {
            continue;
          }
          System.out.printf("%s violates %s in %s%n", mutant.id(), broken.get(), model.name());
          ProofStatus status = attempt(wrong::parse, order);
          if (status == ProofStatus.PROVED
              && MutantChecks.isOutsidePremises(run.orElseThrow(), source, files, folder)) {
            System.out.println("That run breaks a premise of the theorem.");
            unchecked.addFirst(MutantChecks.without(broken.get(), model));
            continue;
          }
          Optional<String> outcome = inferInvariant(files, source, Map.of(), broken.get());
          boolean isProved = status == ProofStatus.PROVED || outcome.equals(PROVED_BY_INFERENCE);
          Map<String, String> variant = isProved ? variant(files, source) : Map.of();
          // A mutation may harm only a variant of the protocol. Then that variant must not be
          // proved, and the search for a violation of the plain protocol goes on.
          boolean mayBeHarmless = !variant.isEmpty();
          if (mayBeHarmless) {
            status = attempt(() -> proofWith(files, source.module(), variant), order);
            outcome = inferInvariant(files, source, variant, broken.get());
          }
          if (outcome.equals(PROVED_BY_INFERENCE)
              && inference(files)
                  .holdsWithoutBounds(source, overrides(files, variant), broken.get())) {
            // Some models start after an election, for example, which a mutant may prevent.
            System.out.println("The mutant cannot reach the state in which that run starts.");
            outcome = Optional.empty();
          }
          String name = mayBeHarmless ? mutant.id() + " in " + model.name() : mutant.id();
          statuses.put(name, status);
          outcome.ifPresent(verdict -> inferred.put(name, verdict));
          if (!mayBeHarmless) {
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

  /** Returns the outcome of inference, unless the broken property is not an invariant. */
  private Optional<String> inferInvariant(
      SpecFiles files, SpecSource model, Map<String, String> variant, String broken)
      throws IOException, SpecException {
    return Configuration.of(model).names(Configuration.INVARIANT).contains(broken)
        ? Optional.of(inference(files).outcome(model, overrides(files, variant), List.of(broken)))
        : Optional.empty();
  }

  private WrongSpecInference inference(SpecFiles files) {
    return new WrongSpecInference(files, folder, SOLVER);
  }

  private static List<SpecMutant> shuffledMutantsOfShard(MutationPlan plan) {
    List<SpecMutant> mutants = new ArrayList<>(plan.mutants());
    Collections.shuffle(mutants, new Random(SEED));
    mutants.removeIf(mutant -> !SHARD.contains(mutant.id()));
    System.out.printf(
        "%d of %d mutants, in the order of -Dseed=%d%n",
        mutants.size(), plan.mutants().size(), SEED);
    return mutants;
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

  /** Returns the properties that the protocol's proofs of safety establish. */
  private static Set<String> proved(SpecFiles files) throws IOException, SpecException {
    Set<String> liveness = provedLiveness(files);
    return CatalogProofs.CATALOG.proof(files.protocol()).orElseThrow().theorems().stream()
        .flatMap(theorem -> theorem.properties().stream())
        .filter(name -> !liveness.contains(name))
        .collect(Collectors.toSet());
  }

  private static ObligationOrder order(ProofSource right) throws Exception {
    return withLargeStack(
        () ->
            new ObligationOrder(
                ProofObligations.of(right.parse(), Set.of(), /* useContracts= */ true)));
  }

  private static ProofStatus attempt(Callable<Proof> proof, ObligationOrder order)
      throws Exception {
    return unlessRefused(() -> solve(proof.call(), order));
  }

  private static ProofStatus unlessRefused(Callable<ProofStatus> attempt) throws Exception {
    try {
      return withLargeStack(attempt);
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
    for (Obligation obligation :
        order.of(ProofObligations.of(proof, Set.of(), /* useContracts= */ true))) {
      if (!portfolio.prove(obligation).proved()) {
        order.noteOpen(obligation);
        return ProofStatus.OPEN;
      }
    }
    return ProofStatus.PROVED;
  }
}
