package dev.lockstep.prover.internal.infer;

import dev.lockstep.prover.internal.concrete.Action;
import dev.lockstep.prover.internal.concrete.ConcreteSpec;
import dev.lockstep.prover.internal.concrete.Instance;
import dev.lockstep.prover.internal.concrete.State;
import dev.lockstep.prover.internal.finite.ProofCounterexample;
import dev.lockstep.prover.internal.finite.SmallInstances;
import dev.lockstep.prover.internal.finite.SpecChanges;
import dev.lockstep.prover.internal.formula.Formula;
import dev.lockstep.prover.internal.lemma.LemmaSearch;
import dev.lockstep.prover.internal.lemma.Vocabulary;
import dev.lockstep.prover.internal.proof.Obligation;
import dev.lockstep.prover.internal.proof.Proof;
import dev.lockstep.prover.internal.run.ConstantDifferences;
import dev.lockstep.prover.internal.run.ObligationRunner;
import dev.lockstep.prover.internal.run.ProofFindings;
import dev.lockstep.prover.internal.run.ProofRun;
import dev.lockstep.prover.internal.run.ProofSource;
import dev.lockstep.prover.internal.run.RequestedProof;
import dev.lockstep.prover.internal.translation.TermSyntax;
import dev.lockstep.prover.internal.typing.SpecConstants;
import dev.lockstep.prover.internal.typing.StateTypes;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.internal.spec.Configuration;
import dev.lockstep.tlc.internal.term.ModuleTree;
import dev.lockstep.tlc.internal.term.ModuleTrees;
import dev.lockstep.tlc.internal.term.Operator;
import dev.lockstep.tlc.internal.term.Term;
import dev.lockstep.value.TlaValue;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The main loop of an inference. It samples reachable states, selects lemmas, and learns from the
 * prover's counterexamples. It tries a small {@link Vocabulary} first, and then a rich one. No
 * limit of this search depends on time, so the seed determines the lemmas.
 */
final class Inference {

  private static final int EXPLORED_STEPS = 20_000;
  private static final int STEPS_OF_ONE_INSTANCE = 3_000;
  private static final int TYPICAL_STATES = 500;
  private static final int QUICK_CHECKS = 4;

  private static final List<LemmaSearch.Size> SIZES =
      List.of(
          new LemmaSearch.Size(2, 2),
          new LemmaSearch.Size(3, 2),
          new LemmaSearch.Size(3, 3),
          new LemmaSearch.Size(4, 2),
          new LemmaSearch.Size(4, 3),
          new LemmaSearch.Size(3, 4),
          new LemmaSearch.Size(5, 2));

  /** The number of entries of {@link #SIZES} that are tried with the small vocabulary. */
  private static final int SMALL_SIZES = 4;

  private final SpecSource userSpec;
  private final Configuration config;
  private final ModuleTree module;
  private final InferenceGoal goal;
  private final List<ModuleTree.Statement> assumptions;
  private final boolean usesAllAssumptions;
  private final SearchLimits limits;
  private final ModuleChecker checker;
  private final InferenceReport report;
  private final ProofRun.Listener listener;
  private final SplittableRandom random;
  private final ConcreteSpec spec;
  private final SmallInstances small;
  private final List<Property> goals;
  private final ReachableStates reachable;
  private final ConfiguredModel model;
  private final long startNanos = System.nanoTime();

  /** Whether the configured model has shown that no proof exists. */
  private boolean isRefuted;

  private int checks;

  /** Reads the spec and the goal. It throws {@code TranslationException} if the prover would. */
  Inference(
      ProofSource source,
      SearchLimits limits,
      ModuleChecker checker,
      ObligationRunner solving,
      InferenceReport report,
      ProofRun.Listener listener)
      throws SpecException, InterruptedException {
    this.userSpec = source.spec();
    this.config = Configuration.of(userSpec);
    this.module = source.module();
    InferenceGoal asked = InferenceGoal.of(module, config, source.invariants());
    InferenceGoal stated =
        catalogProof(source).map(one -> asked.withAssumptionsOf(one, module)).orElse(asked);
    this.limits = limits;
    this.checker = checker;
    this.report = report;
    this.listener = listener;
    this.random = new SplittableRandom(solving.seed());
    report.setGoals(stated.names());
    ProofSource statement = checker.write(new ProofModule(module, stated));
    RequestedProof request = new RequestedProof(statement, statement.module(), config, true);
    this.goal = stated.withElementTypes(request.plain().obligations(), config);
    if (!goal.equals(stated)) {
      statement = checker.write(new ProofModule(module, goal));
      request = new RequestedProof(statement, statement.module(), config, true);
    }
    Proof proof = request.plain().proof();
    this.usesAllAssumptions = request.unusedAssumptions().isEmpty();
    this.assumptions = proof.module().assumptions();
    this.small =
        new SmallInstances(
            proof,
            request.plain().obligations(),
            statement.spec(),
            source.overrides(),
            solving.solver());
    this.spec = new ConcreteSpec(proof, random);
    this.goals =
        proof.theorems().getFirst().claims().stream()
            .sorted(Comparator.comparing(claim -> !claim.isType()))
            .map(claim -> Property.goal(claim, spec))
            .toList();
    this.reachable = new ReachableStates(spec, random);
    this.model = new ConfiguredModel(source.spec(), goal, limits, solving.seed(), listener);
  }

  /** Returns the catalog's proof of a protocol, if there is one. Only its assumptions are used. */
  private static Optional<ModuleTree> catalogProof(ProofSource source) throws SpecException {
    String name = source.spec().module() + "Proof";
    List<Path> folders = source.spec().directories();
    return source.protocolSpec().isPresent()
            && folders.stream().anyMatch(folder -> Files.exists(folder.resolve(name + ".tla")))
        ? Optional.of(ModuleTrees.parse(name, folders, source.overrides()))
        : Optional.empty();
  }

  /** Runs the inference, and leaves its results in the report. */
  void run(BooleanSupplier isStopped) throws SpecException, InterruptedException {
    listener.onProgress("exploring small instances", 0, 0);
    if (!exploreInstances()) {
      return;
    }
    List<Formula> goalFormulas = goals.stream().map(one -> one.condition().formula()).toList();
    SpecConstants constants =
        new SpecConstants(
            spec,
            Stream.concat(Stream.of(spec.init(), spec.next()), goalFormulas.stream()).toList(),
            reachable.instances());
    CandidateInvariant invariant =
        new CandidateInvariant(new StateTypes(spec, constants, reachable.all(), random), goals);
    ObstacleSearch obstacles = new ObstacleSearch(spec, invariant, reachable, random);
    for (boolean rich : limits.vocabularies()) {
      List<State> typical = Stream.generate(reachable::any).limit(TYPICAL_STATES).toList();
      LemmaSearch lemmas =
          new LemmaSearch(
              spec,
              new Vocabulary(spec, invariant.types(), goalFormulas, typical, rich, random),
              rich ? SIZES : SIZES.subList(0, SMALL_SIZES),
              typical,
              random);
      LemmaSelection selection =
          new LemmaSelection(
              spec,
              invariant,
              obstacles,
              lemmas,
              limits.obstacles(),
              random,
              one -> onObstacle(invariant, one));
      selection.admit(reachable.all());
      boolean quick = !rich;
      while (selection.strengthen().isEmpty()) {
        ProofFindings result = check(invariant, quick);
        if (isStopped.getAsBoolean()
            || result.open().isEmpty()
            || isViolatedInModel()
            || lacksFiniteness(result)
            || ++checks >= limits.checks()) {
          return;
        }
        boolean learnt = learn(result, invariant, obstacles, selection);
        if (isViolated(reachable) || (!learnt && !quick)) {
          return;
        }
        quick &= learnt && checks < QUICK_CHECKS;
      }
      if (isRefuted) {
        return;
      }
      listener.onProgress("exploring small instances further", 0, 0);
      reachable.explore(2 * EXPLORED_STEPS);
      if (isViolated(reachable) || isViolatedInModel()) {
        return;
      }
    }
    report.note("Inference found no lemma that excludes this step and leads to a proof.");
  }

  /** Samples the reachable states, and returns whether there are some and they meet the goal. */
  private boolean exploreInstances() throws InterruptedException {
    InstanceChoice choice = new InstanceChoice(spec, assumptions, random);
    choice.choose(small).forEach(reachable::add);
    Optional<Instance> configured =
        small.configured().filter(choice::meetsAssumptions).map(spec::instance);
    // The configuration may have numbers in place of names, so it only serves to find a violation.
    ReachableStates own =
        reachable.instances().isEmpty() ? reachable : new ReachableStates(spec, random);
    configured.ifPresent(instance -> own.explore(instance, STEPS_OF_ONE_INSTANCE));
    if (reachable.instances().isEmpty()) {
      report.note(
          "Inference found no small constants that meet the assumptions and have an initial state."
              + " Look for a contradiction among them, or give values in a configuration.");
      return false;
    }
    if (isViolated(own)) {
      return false;
    }
    reachable.explore(EXPLORED_STEPS);
    return !isViolated(reachable);
  }

  private boolean isViolated(ReachableStates states) throws InterruptedException {
    Optional<List<State>> run = states.violation(goals);
    if (run.isPresent()) {
      Map<String, TlaValue> constants = run.get().getFirst().instance().constants();
      if (!confirmAndReport(constants, run.get().stream().map(spec::values).toList())) {
        report.note(
            ("A goal seems false or undefined in a run with the constants %s, but TLC does not"
                 + " confirm a violation. An ASSUME may be missing; lockstep check may say more.")
                .formatted(constants));
      }
    }
    return run.isPresent();
  }

  /** Shows an obstacle, and returns whether a proof is still possible. */
  private boolean onObstacle(CandidateInvariant invariant, Obstacle obstacle)
      throws InterruptedException {
    confirmRunOfModel(model.checkIfDue(Duration.ofNanos(System.nanoTime() - startNanos)));
    if (!isRefuted) {
      show(invariant, Optional.of(obstacle));
    }
    return !isRefuted;
  }

  /** Checks the configured model after a failed attempt at a proof. */
  private boolean isViolatedInModel() throws InterruptedException {
    confirmRunOfModel(model.checkAfterFailure());
    return isRefuted;
  }

  private void confirmRunOfModel(List<Map<String, TlaValue>> run) throws InterruptedException {
    if (!run.isEmpty()) {
      isRefuted = confirmAndReport(small.configured().orElse(Map.of()), run);
      if (!isRefuted) {
        report.noteIfInconclusive(
            "The configured model violates a goal, but Lockstep could not confirm that run for"
                + " the module as written. Use lockstep check to see the run.");
      }
    }
  }

  /** Reports a run if TLC confirms that it rules out a proof, and returns whether it does. */
  private boolean confirmAndReport(Map<String, TlaValue> constants, List<Map<String, TlaValue>> run)
      throws InterruptedException {
    SpecChanges changes = small.specChanges();
    Optional<ProofCounterexample> found =
        usesAllAssumptions ? small.confirm(constants, run) : Optional.empty();
    // The prover ignores fairness, so a run that may be unfair also rules out a proof.
    Optional<String> unfair = small.unconfirmedViolationNote();
    if (found.isEmpty() && unfair.isEmpty()) {
      return false;
    }
    report.discardProof();
    if (found.isPresent()) {
      reportViolation(found.get(), changes);
    } else {
      unfair.ifPresent(report::note);
    }
    return true;
  }

  private void reportViolation(ProofCounterexample run, SpecChanges changes)
      throws InterruptedException {
    if (goal.isOfTheorems() || changes.labels().isEmpty()) {
      report.setViolation(run);
      report.note("This is a run of " + goal.spec() + ".");
      changes.ignoredBoundsNote().ifPresent(report::note);
      boolean isInvariant = goal.invariants().contains(run.claim());
      ConstantDifferences.notes(run, isInvariant, userSpec, config, goal.spec())
          .forEach(report::note);
    } else {
      report.note(changes.explanation(run));
    }
  }

  private ProofModule moduleOf(CandidateInvariant invariant) {
    return new ProofModule(module, goal, invariant.types().invariant(), invariant.lemmas());
  }

  private void show(CandidateInvariant invariant, Optional<Obstacle> obstacle) {
    ProofModule current = moduleOf(invariant);
    report.setLemmas(current, obstacle.map(one -> step(one, current.claimOf(one))));
    obstacle.ifPresent(
        one ->
            listener.onProgress(
                "looking for lemma %d, so that %s"
                    .formatted(invariant.lemmas().size() + 1, current.claimOf(one)),
                0,
                0));
  }

  private ProofCounterexample step(Obstacle obstacle, String claim) {
    State from = obstacle.state();
    List<ProofCounterexample.State> states = new ArrayList<>();
    states.add(new ProofCounterexample.State("", spec.values(from)));
    obstacle
        .target()
        .ifPresent(
            to ->
                states.add(
                    new ProofCounterexample.State(
                        obstacle.action().orElseThrow().label(from, to), spec.values(to))));
    return new ProofCounterexample(claim, from.instance().constants(), states);
  }

  private ProofFindings check(CandidateInvariant invariant, boolean quick) throws SpecException {
    show(invariant, Optional.empty());
    InferenceResult.Checked checked = checker.check(moduleOf(invariant), quick);
    report.setChecked(checked);
    report.setHints(
        checked.result().open().isEmpty()
            ? List.of()
            : AssumptionHints.of(invariant.types().invariant(), module, assumptions));
    return checked.result();
  }

  /**
   * Returns whether the proof needs a finite set, although no assumption says that any set is
   * finite.
   */
  private boolean lacksFiniteness(ProofFindings result) {
    Predicate<Term> isFiniteness = term -> TermSyntax.is(term, Operator.IS_FINITE_SET);
    return assumptions.stream().noneMatch(one -> TermSyntax.mentions(one.formula(), isFiniteness))
        && result.open().stream()
            .map(ProofFindings.Open::obligation)
            .anyMatch(Obligation::isFiniteness);
  }

  /** Learns from a failed check, and returns whether another attempt may succeed. */
  private boolean learn(
      ProofFindings result,
      CandidateInvariant invariant,
      ObstacleSearch obstacles,
      LemmaSelection selection) {
    ProofModule checked = moduleOf(invariant);
    for (ProofFindings.Open open : result.open()) {
      List<State> step = open.counterexample().map(this::states).orElse(List.of());
      if (!step.isEmpty()) {
        selection.admit(reachable.explore(step.getFirst().instance(), STEPS_OF_ONE_INSTANCE));
        invariant.types().widen(step);
      }
      if (step.isEmpty()
          ? !addFactsFor(open.obligation(), checked, selection)
          : obstacles.at(step.getFirst()).isEmpty()) {
        lemmaToDrop(open.obligation(), checked, invariant).ifPresent(selection::reject);
      }
    }
    return !moduleOf(invariant).definitions().equals(checked.definitions())
        || obstacles.history().stream()
            .anyMatch(
                one ->
                    one.target().isPresent() && invariant.concerns(one) && invariant.allows(one));
  }

  /** Adds simple facts for an open step of a goal, and returns whether there were any. */
  private boolean addFactsFor(Obligation open, ProofModule checked, LemmaSelection selection) {
    Optional<Action> action =
        spec.actions().stream().filter(one -> one.name().equals(open.detail())).findFirst();
    Optional<Property> subject =
        goals.stream().filter(one -> checked.nameOf(one).equals(open.subject())).findFirst();
    return open.kind() == Obligation.Kind.STEP
        && action.isPresent()
        && subject.isPresent()
        && selection.addSimpleFacts(action.get(), subject.get());
  }

  /** Returns the lemma to give up when the solver neither proves nor refutes an obligation. */
  private static Optional<Property> lemmaToDrop(
      Obligation open, ProofModule checked, CandidateInvariant invariant) {
    Predicate<Property> isSubject = one -> checked.nameOf(one).equals(open.subject());
    List<Property> lemmas = invariant.lemmas().reversed();
    return lemmas.stream()
        .filter(isSubject)
        .findFirst()
        .or(
            () ->
                lemmas.stream()
                    .filter(lemma -> open.kind() == Obligation.Kind.STEP && isHard(lemma))
                    .findFirst());
  }

  private static boolean isHard(Property lemma) {
    return lemma
        .condition()
        .formula()
        .mentions(
            part -> part instanceof Formula.Binder one && one.kind() == Term.Binder.Kind.EXISTS);
  }

  private List<State> states(ProofCounterexample run) {
    Instance instance = spec.instance(run.constants());
    return run.states().stream().map(state -> spec.state(instance, state.values())).toList();
  }
}
