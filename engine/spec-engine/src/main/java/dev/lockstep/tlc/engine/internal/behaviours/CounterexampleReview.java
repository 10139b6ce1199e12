package dev.lockstep.tlc.engine.internal.behaviours;

import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.evaluator.internal.liveness.LtlFormula;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.engine.internal.behaviours.BehaviourGraph.Behaviour;
import dev.lockstep.tlc.engine.internal.checking.EvaluationFailure;
import dev.lockstep.tlc.engine.internal.checking.SafetyConjuncts;
import dev.lockstep.tlc.engine.internal.checking.StatePredicates;
import dev.lockstep.tlc.engine.internal.checking.StepChecker;
import dev.lockstep.tlc.engine.internal.checking.StepChecker.CheckFailure;
import dev.lockstep.tlc.engine.internal.checking.TlcLasso;
import dev.lockstep.tlc.engine.internal.checking.ViolatedProperties;
import dev.lockstep.tlc.engine.internal.interpreted.ActionCallFinder;
import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import dev.lockstep.tlc.engine.internal.interpreted.SideEffects;
import dev.lockstep.tlc.engine.internal.syntax.SourceText;
import dev.lockstep.tlc.internal.check.CheckReasons;
import dev.lockstep.tlc.internal.result.Conclusion;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.Printed;
import dev.lockstep.tlc.internal.spec.Progress;
import dev.lockstep.tlc.internal.spec.Violation;
import dev.lockstep.tlc.internal.spec.Violation.Kind;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import tlc2.tool.Action;
import tlc2.tool.TLCState;
import tlc2.tool.impl.Tool;

/**
 * Checks that a finite counterexample is a prefix of a behaviour of the specification. The searches
 * that find finite counterexamples ignore the temporal conjuncts of the specification, such as
 * fairness. Ignoring them is correct only if the specification is machine closed, which means that
 * these conjuncts rule out no finite run. If the temporal conjuncts do rule out the counterexample,
 * this class checks the model again and takes them into account.
 */
public final class CounterexampleReview {

  /**
   * The maximum number of states to search for the rest of a behaviour when the state space may be
   * infinite.
   */
  private static final int MAX_UNCONSTRAINED_STATES = 100_000;

  private static final int BYTES_PER_STATE = 4_000;

  /** Thrown if the search can neither find a behaviour nor show that there is none. */
  static final class UndecidedException extends Exception {
    private static final long serialVersionUID = 1L;

    UndecidedException(String reason) {
      super(reason, null, false, false);
    }
  }

  private final LoadedSpec spec;
  private final Tool tool;
  private final boolean isExhaustive;
  private final BooleanSupplier isCancelled;

  private CounterexampleReview(LoadedSpec spec, boolean isExhaustive, BooleanSupplier isCancelled) {
    this.spec = spec;
    this.tool = spec.tool();
    this.isExhaustive = isExhaustive;
    this.isCancelled = isCancelled;
  }

  /** Returns a review for the result of an exhaustive search. */
  public static CounterexampleReview ofSearch(LoadedSpec spec, BooleanSupplier isCancelled) {
    return new CounterexampleReview(spec, true, isCancelled);
  }

  /**
   * Returns a review for the result of a simulation. Such a review never gives the verdict
   * <i>holds</i>.
   */
  public static CounterexampleReview ofSimulation(LoadedSpec spec, BooleanSupplier isCancelled) {
    return new CounterexampleReview(spec, false, isCancelled);
  }

  /** Returns the {@link #correction} of a search result, or the result itself if it needs none. */
  public Conclusion review(Conclusion found, List<TLCState> run, Progress counts)
      throws SpecException {
    Optional<Violation> violation = found.violation();
    return violation.isEmpty() ? found : correction(violation.get(), run, counts).orElse(found);
  }

  /**
   * Returns the result that replaces a counterexample, or empty if the counterexample is valid.
   *
   * @param run the states from an initial state to the violation, or an empty list if they are not
   *     known
   */
  public Optional<Conclusion> correction(Violation violation, List<TLCState> run, Progress counts)
      throws SpecException {
    boolean isAboutRun =
        violation.kind() != Kind.ASSUMPTION && violation.kind() != Kind.POSTCONDITION;
    List<Action> doubtful =
        isAboutRun
            ? MachineClosure.unprovenConjuncts(tool, run.isEmpty() ? null : run.getLast())
            : List.of();
    if (doubtful.isEmpty()) {
      return Optional.empty();
    }
    String conjuncts =
        doubtful.stream()
            .map(conjunct -> SourceText.of(SafetyConjuncts.withoutSubstitutions(conjunct)))
            .distinct()
            .collect(Collectors.joining(" /\\ "));
    String found =
        "without the conjunct %s of the specification, a run %s"
            .formatted(
                conjuncts,
                violation.kind() == Kind.DEADLOCK
                    ? "ends in a deadlock"
                    : "violates " + violation.property());
    String reason;
    try {
      return decide(run, conjuncts, found);
    } catch (UndecidedException e) {
      reason = e.getMessage();
    } catch (OutOfMemoryError e) {
      reason = CheckReasons.MEMORY_RAN_OUT.text();
    } catch (RuntimeException | StackOverflowError e) {
      reason =
          isCancelled.getAsBoolean()
              ? CheckReasons.ENDED_EARLY.text()
              : undecidedBecauseOf(e).getMessage();
    }
    return Optional.of(
        StepChecker.noViolation(counts)
            .inconclusive(
                ResultCode.UNDECIDED_FAIRNESS.with(
                    "%s, but it is not known whether a behaviour with the conjunct does: %s. To see the run, leave the conjunct out"
                        .formatted(found, reason))));
  }

  /** Returns whether a counterexample is certain to pass the review, without a warning. */
  public boolean accepts(List<TLCState> run) {
    if (MachineClosure.unprovenConjuncts(tool, run.getLast()).isEmpty()) {
      return true;
    }
    StepLabels labels = new StepLabels(tool);
    BehaviourGraph extensions =
        new BehaviourGraph(spec, labels, labels.add(tool.getTemporals(), /* isNegated= */ false));
    try {
      extensions.addCounterexample(run);
      return search(extensions, Math.min(stateLimit(), MAX_UNCONSTRAINED_STATES)).isPresent();
    } catch (UndecidedException e) {
      return false;
    }
  }

  private static long stateLimit() {
    return Runtime.getRuntime().maxMemory() / BYTES_PER_STATE;
  }

  private Optional<Conclusion> decide(List<TLCState> run, String doubtful, String found)
      throws UndecidedException, SpecException {
    long limit = stateLimit();
    long shortLimit = Math.min(limit, MAX_UNCONSTRAINED_STATES);
    StepLabels labels = new StepLabels(tool);
    LtlFormula conjuncts = labels.add(tool.getTemporals(), /* isNegated= */ false);
    boolean requiresActions = labels.hasActions();
    boolean isRuledOut = true;
    try {
      if (!run.isEmpty()) {
        BehaviourGraph extensions = new BehaviourGraph(spec, labels, conjuncts);
        extensions.addCounterexample(run);
        if (extendsToBehaviour(extensions, shortLimit, doubtful)) {
          return Optional.empty();
        }
      }
    } catch (UndecidedException e) {
      // Another counterexample may be easier to confirm.
      isRuledOut = false;
    }
    SideEffects uses = new SideEffects(spec);
    Optional<SideEffects.Use> effect =
        uses.writes().or(uses::reads).or(uses::draws).or(uses::files);
    if (effect.isPresent()) {
      throw new UndecidedException("the search for one does not support " + effect.get().name());
    }
    LtlFormula breaksProperty =
        isExhaustive
            ? labels.add(tool.getImpliedTemporals(), /* isNegated= */ true)
            : LtlFormula.FALSE;
    BehaviourGraph graph = fromInitialStates(labels, conjuncts);
    Optional<Behaviour> violating = search(graph, isRuledOut && isExhaustive ? limit : shortLimit);
    if (violating.isPresent()) {
      return Optional.of(safetyViolation(violating.get(), graph.counts()));
    }
    Optional<Behaviour> looping = graph.find(breaksProperty);
    return Optional.of(
        looping.isPresent()
            ? livenessViolation(looping.get(), graph.counts())
            : resultWithoutViolation(graph, found, requiresActions));
  }

  private BehaviourGraph fromInitialStates(StepLabels labels, LtlFormula conjuncts) {
    BehaviourGraph graph = new BehaviourGraph(spec, labels, conjuncts);
    tool.getInitStates(
        state -> {
          graph.addInitial(state);
          return state;
        });
    return graph;
  }

  /** Returns whether the conjuncts that contain no action are enough to rule out all violations. */
  private boolean isSafeWithoutActions(long limit) {
    Action[] aboutStates =
        Arrays.stream(tool.getTemporals()).filter(this::isAboutStates).toArray(Action[]::new);
    if (aboutStates.length == 0) {
      return false;
    }
    StepLabels labels = new StepLabels(tool);
    LtlFormula conjuncts = labels.add(aboutStates, /* isNegated= */ false);
    try {
      return search(fromInitialStates(labels, conjuncts), limit).isEmpty();
    } catch (UndecidedException e) {
      return false;
    }
  }

  private boolean isAboutStates(Action conjunct) {
    StepLabels labels = new StepLabels(tool);
    labels.add(new Action[] {conjunct}, /* isNegated= */ false);
    return !labels.hasActions();
  }

  /**
   * Returns whether some behaviour begins with the graph's counterexample. After a type error, some
   * steps cannot be evaluated, so a search may find no fair loop. The run then counts if the search
   * has seen all states that it can compute, and the next-state relation blocks no fair action in
   * them.
   */
  private boolean extendsToBehaviour(BehaviourGraph graph, long limit, String doubtful)
      throws UndecidedException {
    try {
      return search(graph, limit).isPresent();
    } catch (UndecidedException e) {
      if (!graph.isExhausted()
          || graph.blocksFairAction()
          || isCancelled.getAsBoolean()
          || !MachineClosure.hasOnlyFairness(tool)) {
        throw e;
      }
      spec.diagnostics()
          .warn(
              ResultCode.NOT_MACHINE_CLOSED.with(
                  ("the verdict assumes that %s is fairness of parts of the next-state relation."
                          + " This was tested in states after the counterexample, but not proved")
                      .formatted(doubtful)));
      return true;
    }
  }

  /** Returns a behaviour that violates a safety property, or empty if there is none. */
  private Optional<Behaviour> search(BehaviourGraph graph, long limit) throws UndecidedException {
    LtlFormula violates = LtlFormula.proposition(StepLabels.AFTER_VIOLATION).eventually();
    for (long round = Math.max(1, graph.size()); ; round *= 2) {
      boolean isFull = false;
      for (long i = 0; i < round && !isFull && !graph.isExhausted(); i++) {
        if (isCancelled.getAsBoolean()) {
          throw new UndecidedException(CheckReasons.ENDED_EARLY.text());
        }
        graph.grow();
        isFull = graph.size() > limit || graph.outsideOfConstraints() > MAX_UNCONSTRAINED_STATES;
      }
      Optional<Behaviour> found = graph.find(violates);
      if (found.isPresent() || (graph.isExhausted() && graph.failure().isEmpty())) {
        return found;
      } else if (graph.isExhausted()) {
        throw undecidedBecauseOf(graph.failure().orElseThrow());
      } else if (isFull) {
        throw new UndecidedException(
            String.format(Locale.ROOT, "there is none among the first %,d states", graph.size()));
      }
    }
  }

  private static UndecidedException undecidedBecauseOf(Throwable cause) {
    return new UndecidedException(
        "the search for one fails with \"%s\""
            .formatted(EvaluationFailure.toSingleLine(StepChecker.tlcMessage(cause))));
  }

  private Conclusion safetyViolation(Behaviour behaviour, Progress counts)
      throws SpecException, UndecidedException {
    List<TLCState> run = behaviour.states().subList(0, behaviour.violatesAt() + 1);
    List<TLCState> before = run.subList(0, run.size() - 1);
    StepChecker checker = new StepChecker(spec);
    try {
      if (before.isEmpty()) {
        checker.checkInitialState(run.getFirst(), (state, isInside) -> {});
      } else if (spec.materialize(before.getLast())
          .values()
          .equals(spec.materialize(run.getLast()).values())) {
        // The graph represents a deadlock or a failing action as a step that changes no variable.
        checker.requireSteps(before.getLast());
      }
      if (!before.isEmpty()) {
        checker.checkStep(before.getLast(), run.getLast(), /* invariants= */ true);
      }
    } catch (RuntimeException | StackOverflowError e) {
      return checker.result(CheckFailure.of(e), before, actions(run), counts, Printed.NOTHING);
    }
    throw new UndecidedException("a property has different values when it is evaluated again");
  }

  private Conclusion livenessViolation(Behaviour behaviour, Progress counts) {
    List<TLCState> run = behaviour.states();
    int loop = behaviour.loopsBackTo();
    Violation violation =
        new ViolatedProperties(tool).ofRun(new TlcLasso(tool, run, loop, run.get(loop)));
    return new StepChecker(spec).result(violation, run, loop, actions(run), counts);
  }

  private IntFunction<Optional<ActionCall>> actions(List<TLCState> run) {
    ActionCallFinder names = new ActionCallFinder(spec);
    return index ->
        names.find(
            spec.materialize(run.get(index - 1)),
            target -> target.values().equals(spec.materialize(run.get(index)).values()));
  }

  /**
   * Returns the result for the case that no behaviour violates a property. The bounds of a model
   * often forbid a step that a fairness condition requires, and so rule out a run that shows a real
   * bug. Such a model must not get the verdict <i>holds</i>.
   */
  private Conclusion resultWithoutViolation(
      BehaviourGraph graph, String found, boolean requiresActions) {
    String ruledOut = found + ", but no behaviour with the conjunct does";
    if (!isExhaustive) {
      return StepChecker.noViolation(graph.counts())
          .inconclusive(
              ResultCode.UNDECIDED_FAIRNESS.with(ruledOut + "; the simulation ended at that run"));
    }
    if (graph.find(LtlFormula.TRUE).isEmpty()) {
      return StepChecker.noViolation(graph.counts())
          .inconclusive(
              ResultCode.UNDECIDED_FAIRNESS.with(
                  "the specification allows no behaviour at all; "
                      + found
                      + ". To see the run, leave the conjunct out"));
    }
    if (requiresActions && !isSafeWithoutActions(graph.size())) {
      return StepChecker.noViolation(graph.counts())
          .inconclusive(
              ResultCode.UNDECIDED_FAIRNESS.with(
                  ruledOut
                      + ". That may be due to a bound of the model, if the conjunct asks for a step"
                      + " that the bound forbids. To see the run, leave the conjunct out"));
    }
    spec.diagnostics()
        .warn(
            ResultCode.NOT_MACHINE_CLOSED.with(
                "the specification is not machine closed: " + ruledOut));
    spec.postconditionNames()
        .forEach(
            name ->
                spec.diagnostics()
                    .warn(
                        ResultCode.UNCHECKED_PROPERTY.with(
                            name + " was not checked, since TLC's search ended at that run")));
    StatePredicates.review(spec);
    return StepChecker.noViolation(graph.counts());
  }
}
