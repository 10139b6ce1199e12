package dev.lockstep.tlc.engine.internal.simulation;

import dev.lockstep.evaluator.internal.search.SearchPosition;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.tlc.engine.internal.compiled.CompiledFormulas;
import dev.lockstep.tlc.engine.internal.compiled.DualState;
import dev.lockstep.tlc.engine.internal.compiled.DualStateFactory;
import dev.lockstep.tlc.engine.internal.compiled.LeafPath;
import dev.lockstep.tlc.engine.internal.interpreted.InterpretedState;
import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import dev.lockstep.tlc.engine.internal.temporal.CompiledTemporalFormula;
import dev.lockstep.tlc.internal.sessions.EvaluatorSession;
import dev.lockstep.tlc.internal.sessions.LazyTerm;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tlc2.tool.TLCState;

/**
 * The compiled formulas with which Lockstep's evaluator simulates behaviours. This class is
 * thread-safe.
 */
final class CompiledSimulationModel {

  private final LoadedSpec spec;
  private final CompiledFormulas program;
  private final LazyTerm invariants;
  private final LazyTerm properties;
  private final List<LazyTerm> actions;
  private final int keptStates;
  private volatile @Nullable CompiledTemporalFormula temporal;
  private @Nullable List<LeafPath> paths;

  /** Whether the spec uses random values. */
  final boolean draws;

  /**
   * Whether a behaviour has read a random value or the time. TLC's repetition can then differ
   * without a bug, for example because it draws from a lazy set in another way.
   */
  volatile boolean mayDiverge;

  /**
   * Prepares the translation.
   *
   * @param isLikeTlc whether the formulas of an {@link ActionWalk} are needed
   */
  CompiledSimulationModel(LoadedSpec spec, boolean isLikeTlc, boolean draws) {
    this.draws = draws;
    this.spec = spec;
    this.program = new CompiledFormulas(new DualStateFactory(spec));
    this.invariants = program.conjunction(List.of(spec.tool().getInvariants()));
    this.properties = program.conjunction(List.of(spec.tool().getImpliedActions()));
    this.actions =
        isLikeTlc ? Stream.of(spec.tool().getActions()).map(program::action).toList() : List.of();
    this.keptStates = spec.tool().livenessIsTrue() ? 0 : LoopSearch.MAX_PREFIX;
    if (isLikeTlc && !spec.tool().livenessIsTrue()) {
      temporal();
    }
  }

  LoadedSpec spec() {
    return spec;
  }

  CompiledFormulas program() {
    return program;
  }

  /**
   * Returns the path to each {@link Disjunct} in the next-state relation, indexed by the disjunct's
   * number.
   */
  synchronized List<LeafPath> paths() {
    if (paths == null) {
      paths = LeafPath.all(program);
    }
    return paths;
  }

  /** Returns the action with an index among TLC's actions. */
  LazyTerm action(int index) {
    return actions.get(index);
  }

  /** Returns the temporal formula. Threads that ask for it first may each translate it. */
  CompiledTemporalFormula temporal() {
    CompiledTemporalFormula known = temporal;
    if (known == null) {
      known =
          program.translate(
              (translator, pool) -> new CompiledTemporalFormula(spec.tool(), translator, pool));
      temporal = known;
    }
    return known;
  }

  /** Appends a state to the prefix of a behaviour, if a {@link LoopSearch} may need it. */
  void keep(Value[] state, List<Value[]> prefix) {
    if (prefix.size() < keptStates) {
      prefix.add(state);
    }
  }

  TLCState toTlc(Value[] state) {
    return program.states().of(state).toInterpreted().state();
  }

  DualState state(TLCState state) {
    return program.states().of(new InterpretedState(spec, state));
  }

  /** Returns the successors by a leaf of the next-state relation, which may draw random values. */
  List<Value[]> targets(EvaluatorSession session, LazyTerm leaf) {
    if (!draws) {
      return session.targets(leaf);
    }
    SearchPosition.setCurrent(new SimulationPosition(this));
    try {
      return session.targets(leaf);
    } finally {
      SearchPosition.setCurrent(null);
    }
  }

  boolean checksDeadlock() {
    return spec.tool().getModelConfig().getCheckDeadlock();
  }

  /**
   * Checks a step. Unless the step is a violation, the session's current state is {@code from}
   * afterwards.
   */
  StepStatus check(EvaluatorSession session, Value[] from, Value[] target) {
    boolean isInside = program.isWithinConstraints(session, from, target);
    session.setState(target);
    if (!session.holds(invariants)) {
      return StepStatus.VIOLATED;
    }
    session.setState(from);
    session.setNext(target);
    if (!session.holds(properties)) {
      return StepStatus.VIOLATED;
    }
    return isInside ? StepStatus.INSIDE : StepStatus.OUTSIDE;
  }

  /** Checks a step like the other method, and tells {@code position} which state is checked. */
  StepStatus check(
      EvaluatorSession session, Value[] from, Value[] target, SearchPosition position) {
    position.setSuccessor(0);
    boolean isInside = program.isWithinConstraints(session, target);
    boolean isSafe = session.holds(invariants);
    position.setSuccessor(SearchPosition.NO_SUCCESSOR);
    session.setState(from);
    session.setNext(target);
    if (!isSafe || !session.holds(properties)) {
      return StepStatus.VIOLATED;
    }
    return isInside && program.satisfiesActionConstraints(session, from, target)
        ? StepStatus.INSIDE
        : StepStatus.OUTSIDE;
  }
}
