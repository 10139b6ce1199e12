package dev.lockstep.tlc.engine.internal.exhaustive;

import dev.lockstep.evaluator.internal.search.ReplayPosition;
import dev.lockstep.evaluator.internal.search.ReplayPosition.Phase;
import dev.lockstep.evaluator.internal.search.SearchOutcome;
import dev.lockstep.evaluator.internal.term.ReadJournal;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.tlc.engine.internal.TlcNodes;
import dev.lockstep.tlc.engine.internal.checking.EvaluationFailure;
import dev.lockstep.tlc.engine.internal.checking.ViolatedProperties;
import dev.lockstep.tlc.engine.internal.compiler.ValueConverter;
import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import dev.lockstep.tlc.internal.EngineErrors;
import dev.lockstep.tlc.internal.spec.Violation;
import dev.lockstep.tlc.internal.spec.Violation.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tlc2.tool.Action;
import tlc2.tool.EvalException;
import tlc2.tool.TLCState;
import tlc2.tool.TLCStateInfo;
import tlc2.tool.impl.FastTool;
import util.Assert;

/**
 * Uses TLC's evaluator to replay a run that Lockstep's engine has found. The replay confirms the
 * run, and the violation or error at its end.
 *
 * <p>All evaluation takes place at a {@link ReplayPosition}, so it has no side effects. A formula
 * that cannot be repeated there is not confirmed.
 */
final class TlcReplay {

  /**
   * An evaluation error in the form in which TLC's checker would report it.
   *
   * @param successor the state in which a property cannot be evaluated, or null if an action cannot
   *     be evaluated
   */
  record Failure(String message, RuntimeException cause, @Nullable TLCState successor) {}

  private static final int MAX_GENERATED_INITIAL_STATES = 10_000;

  private final LoadedSpec spec;
  private final FastTool tool;
  private final ValueConverter values;
  private final ReadJournal journal;

  TlcReplay(LoadedSpec spec, ValueConverter values, ReadJournal journal) {
    this.journal = journal;
    this.spec = spec;
    this.tool = spec.tool();
    this.values = values;
  }

  /**
   * Replays a run and returns its states as TLC generates them.
   *
   * @param mayLeaveModel whether the last state may violate the constraints
   */
  List<TLCStateInfo> replayRun(List<Value[]> states, boolean mayLeaveModel) {
    return replayRun(states, mayLeaveModel, this::findInitial);
  }

  private List<TLCStateInfo> replayRun(
      List<Value[]> states,
      boolean mayLeaveModel,
      Function<Value[], Optional<TLCStateInfo>> initial) {
    List<TLCStateInfo> run = new ArrayList<>();
    try {
      for (Value[] state : states) {
        int level = run.size();
        Value[] expanded = level == 0 ? null : states.get(level - 1);
        TLCState before = level == 0 ? null : run.getLast().state;
        TLCStateInfo step =
            attempt(
                    expanded,
                    level,
                    Phase.GENERATION,
                    () -> findStep(before, state, level + 1, initial))
                .orElseGet(() -> unconfirmedStep(before, state));
        run.add(step);
        if (!isInModel(expanded, level, before, step.state)
            && !(mayLeaveModel && run.size() == states.size())) {
          throw disagreement(
              "for TLC, state %d of a counterexample is outside of the constraints"
                  .formatted(run.size()));
        }
      }
    } catch (RuntimeException e) {
      throw TlcStateFinder.translateFailure(e);
    }
    return run;
  }

  /**
   * Replays a run that ends with an evaluation error. TLC's message depends on whether it holds a
   * function as a record, a tuple or a table, so TLC also generates the initial state itself.
   */
  List<TLCStateInfo> replayRunToError(List<Value[]> states) {
    return replayRun(
        states,
        /* mayLeaveModel= */ false,
        state -> generateInitial(state).or(() -> findInitial(state)));
  }

  /** Evaluates formulas as in the expansion of a state; see {@link ReplayPosition#attempt}. */
  <T> Optional<T> attempt(Value @Nullable [] expanded, int level, Phase phase, Supplier<T> work) {
    return new ReplayPosition(journal, expanded, level, phase).attempt(work);
  }

  /** Returns whether a step satisfies the constraints, as far as they can be evaluated again. */
  boolean isInModel(Value @Nullable [] expanded, int level, @Nullable TLCState from, TLCState to) {
    return attempt(expanded, level, Phase.SUCCESSOR, () -> tool.isInModel(to)).orElse(true)
        && (from == null
            || attempt(expanded, level, Phase.STEP, () -> tool.isInActions(from, to)).orElse(true));
  }

  private TLCStateInfo findStep(
      @Nullable TLCState before,
      Value[] state,
      int number,
      Function<Value[], Optional<TLCStateInfo>> initial) {
    Optional<TLCStateInfo> step =
        before == null
            ? initial.apply(state)
            : TlcStateFinder.findSuccessor(tool, before, sameAs(state));
    if (step.isEmpty()) {
      throw disagreement("TLC does not generate state %d of a counterexample".formatted(number));
    }
    spec.materialize(step.get().state);
    return step.get();
  }

  /** Returns a step that TLC cannot repeat. It is attributed to the whole next-state relation. */
  private TLCStateInfo unconfirmedStep(@Nullable TLCState before, Value[] state) {
    return before == null
        ? new TLCStateInfo(values.toTlc(state))
        : new TLCStateInfo(values.toTlc(state), tool.getNextStateSpec().getLocation());
  }

  /**
   * Finds an initial state. It first evaluates the initial predicate on the state, because there
   * may be millions of initial states to enumerate.
   */
  private Optional<TLCStateInfo> findInitial(Value[] state) {
    TLCState converted = values.toTlc(state);
    return isSurelyInitial(converted)
        ? Optional.of(new TLCStateInfo(converted))
        : TlcStateFinder.findInitial(tool, sameAs(state));
  }

  /** Returns an initial state as TLC generates it, unless it comes after too many others. */
  private Optional<TLCStateInfo> generateInitial(Value[] state) {
    AtomicLong left = new AtomicLong(MAX_GENERATED_INITIAL_STATES);
    return TlcStateFinder.findInitial(tool, sameAs(state).or(other -> left.decrementAndGet() == 0))
        .filter(found -> left.get() > 0);
  }

  private Predicate<TLCState> sameAs(Value[] state) {
    return generated -> Value.sequence(values.fromTlc(generated)).is(Value.sequence(state));
  }

  private boolean isSurelyInitial(TLCState state) {
    try {
      return TlcNodes.toList(tool.getInitStateSpec(), Action.class).stream()
          .allMatch(conjunct -> tool.isValid(conjunct, state));
    } catch (RuntimeException e) {
      // For example, x = 1 \/ x = "one" generates two states, but cannot be evaluated in the
      // second.
      return false;
    }
  }

  /** A counterexample as TLC sees it. */
  record Confirmed(Violation violation, List<TLCStateInfo> run) {}

  /** Confirms the steps of a counterexample, and the violation at its end. */
  Confirmed confirm(SearchOutcome.Violated found) {
    List<TLCStateInfo> run =
        replayRun(found.run(), /* mayLeaveModel= */ found.kind() != SearchOutcome.Kind.DEADLOCK);
    return new Confirmed(confirmViolation(found, CounterexampleReporter.states(run)), run);
  }

  /**
   * Confirms the violation at the end of a run, and returns it with its name from the
   * configuration.
   */
  private Violation confirmViolation(SearchOutcome.Violated found, List<TLCState> run) {
    List<Value[]> states = found.run();
    // A deadlock is found in the expansion of the last state, and the others in the one before.
    int level = found.kind() == SearchOutcome.Kind.DEADLOCK ? run.size() : run.size() - 1;
    Phase phase =
        switch (found.kind()) {
          case INVARIANT, IMPLIED_INIT -> Phase.SUCCESSOR;
          case IMPLIED_ACTION -> Phase.STEP;
          case DEADLOCK -> Phase.GENERATION;
        };
    try {
      // If a temporal property cannot be evaluated in an initial state, TLC stops before it takes
      // any step.
      attempt(
          states.getFirst(),
          1,
          Phase.STEP,
          () -> {
            EvaluationFailure.evaluateTemporalProperties(tool, run.getFirst());
            return true;
          });
      return attempt(
              level == 0 ? null : states.get(level - 1), level, phase, () -> confirm(found, run))
          .orElseGet(() -> unconfirmedViolation(found));
    } catch (RuntimeException e) {
      throw TlcStateFinder.translateFailure(e);
    }
  }

  private Violation confirm(SearchOutcome.Violated found, List<TLCState> run) {
    TLCState last = run.getLast();
    int index = found.index();
    ViolatedProperties properties = new ViolatedProperties(tool);
    return switch (found.kind()) {
      case INVARIANT ->
          requireViolated(
              tool.isValid(tool.getInvariants()[index], last),
              properties.ofInvariant(tool.getInvNames()[index], last));
      case IMPLIED_INIT ->
          requireViolated(
              tool.isValid(tool.getImpliedInits()[index], last),
              properties.ofInitialState(tool.getImpliedInitNames()[index], last));
      case IMPLIED_ACTION -> {
        TLCState before = run.get(run.size() - 2);
        yield requireViolated(
            tool.isValid(tool.getImpliedActions()[index], before, last),
            properties.ofStep(tool.getImpliedActNames()[index], before, last));
      }
      case DEADLOCK ->
          requireViolated(
              TlcStateFinder.findSuccessor(tool, last, any -> true).isPresent(),
              ViolatedProperties.deadlock());
    };
  }

  private Violation unconfirmedViolation(SearchOutcome.Violated found) {
    int index = found.index();
    return switch (found.kind()) {
      case INVARIANT -> new Violation(Kind.INVARIANT, tool.getInvNames()[index], "");
      case IMPLIED_INIT ->
          new Violation(Kind.INITIAL_PROPERTY, tool.getImpliedInitNames()[index], "");
      case IMPLIED_ACTION ->
          new Violation(Kind.ACTION_PROPERTY, tool.getImpliedActNames()[index], "");
      case DEADLOCK -> ViolatedProperties.deadlock();
    };
  }

  private Violation requireViolated(boolean holds, Violation violation) {
    if (holds) {
      throw disagreement("TLC does not confirm the counterexample for " + violation.property());
    }
    return violation;
  }

  /**
   * Makes TLC generate and check the given number of initial states, so that TLC issues its own
   * warnings for them.
   */
  void repeatInitialWarnings(long states) {
    AtomicLong left = new AtomicLong(states);
    try {
      Predicate<TLCState> stops =
          state ->
              attempt(null, 0, Phase.SUCCESSOR, () -> stopsAtInitial(state)).orElse(false)
                  || left.decrementAndGet() <= 0;
      attempt(null, 0, Phase.GENERATION, () -> TlcStateFinder.findInitial(tool, stops));
    } catch (RuntimeException e) {
      throw TlcStateFinder.translateFailure(e);
    }
  }

  private boolean stopsAtInitial(TLCState state) {
    tool.isInModel(state);
    state.fingerPrint();
    return !Stream.of(tool.getInvariants(), tool.getImpliedInits())
        .flatMap(Stream::of)
        .allMatch(property -> tool.isValid(property, state));
  }

  /**
   * Makes TLC generate and check the steps from the given states, so that TLC issues its own
   * warnings for them.
   */
  void repeatWarnings(List<Value[]> states) {
    for (Value[] state : states) {
      findFailure(state, values.toTlc(state), ReplayPosition.UNKNOWN_LEVEL);
    }
  }

  /**
   * Returns the evaluation error at which TLC's checker would stop among the steps from a state, if
   * there is one.
   *
   * @param from the same state for TLC's evaluator
   */
  Optional<Failure> findFailure(Value[] state, TLCState from, int level) {
    List<Failure> failures = new ArrayList<>();
    Supplier<Boolean> search =
        () -> {
          try {
            return stopsAfter(state, from, level, failures);
          } catch (Assert.TLCRuntimeException | EvalException e) {
            return failures.add(new Failure(String.valueOf(e.getMessage()), e, null));
          }
        };
    try {
      return attempt(state, level, Phase.GENERATION, search)
          .flatMap(stops -> failures.stream().findFirst());
    } catch (RuntimeException e) {
      // TLC's checker has its own messages for other exceptions, so leave the report to it.
      return Optional.empty();
    }
  }

  /** Returns whether TLC's checker would stop, for any reason, among the steps from a state. */
  boolean stopsAfter(Value[] state) {
    int level = ReplayPosition.UNKNOWN_LEVEL;
    try {
      return attempt(
              state,
              level,
              Phase.GENERATION,
              () -> stopsAfter(state, values.toTlc(state), level, new ArrayList<>()))
          .orElse(false);
    } catch (RuntimeException | StackOverflowError e) {
      return true;
    }
  }

  private boolean stopsAfter(Value[] state, TLCState from, int level, List<Failure> failures) {
    return TlcStateFinder.findSuccessor(tool, from, to -> stopsAt(state, level, from, to, failures))
        .isPresent();
  }

  private boolean stopsAt(
      Value[] state, int level, TLCState from, TLCState to, List<Failure> failures) {
    if (isInModel(state, level, from, to)) {
      // Computing the fingerprint forces the evaluation of the state's lazy values.
      attempt(state, level, Phase.SUCCESSOR, to::fingerPrint);
    }
    String property = "";
    try {
      for (int i = 0; i < tool.getInvariants().length; i++) {
        Action invariant = tool.getInvariants()[i];
        property = "invariant " + tool.getInvNames()[i];
        if (!attempt(state, level, Phase.SUCCESSOR, () -> tool.isValid(invariant, to))
            .orElse(true)) {
          return true;
        }
      }
      for (int i = 0; i < tool.getImpliedActions().length; i++) {
        Action action = tool.getImpliedActions()[i];
        property = "action property " + tool.getImpliedActNames()[i];
        if (!attempt(state, level, Phase.STEP, () -> tool.isValid(action, from, to)).orElse(true)) {
          return true;
        }
      }
      return false;
    } catch (Assert.TLCRuntimeException | EvalException e) {
      failures.add(new Failure("Evaluating " + property + " failed.\n" + e.getMessage(), e, to));
      return true;
    }
  }

  private RuntimeException disagreement(String difference) {
    return EngineErrors.disagreement(spec.module(), difference);
  }
}
