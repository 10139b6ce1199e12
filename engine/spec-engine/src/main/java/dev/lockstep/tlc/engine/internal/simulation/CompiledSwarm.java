package dev.lockstep.tlc.engine.internal.simulation;

import dev.lockstep.evaluator.internal.liveness.LabeledGraph;
import dev.lockstep.evaluator.internal.search.SearchOutcome;
import dev.lockstep.evaluator.internal.search.SearchOutcome.Kind;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.engine.internal.compiled.CompiledFormulas;
import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import dev.lockstep.tlc.internal.sessions.EvaluatorSession;
import dev.lockstep.tlc.internal.spec.Search;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import tlc2.tool.Action;

/**
 * Runs the behaviours of a {@link SwarmWalk} one at a time, with Lockstep's evaluator alone. They
 * are the same as those of a simulation with the same plan. The formulas are translated anew, so
 * that they share no counters, memos or warnings with a search of the same loaded spec.
 *
 * <p>This class is not thread-safe. An instance must be discarded once a method has thrown an
 * exception, such as an {@link EvaluationException}.
 */
public final class CompiledSwarm {

  private final Search.Simulation limits;
  private final SwarmWalk.Settings settings;
  private final SwarmPlanner planner;
  private final CompiledSimulationModel model;
  private final EvaluatorSession session;
  private final List<Value[]> initial;
  private final Queue<SwarmPlanner.Plan> plans = new ArrayDeque<>();
  private final Optional<LoopBudget> loops;
  private long behaviours;

  /**
   * Computes the initial states, which must not violate a property.
   *
   * @param seeksLoops whether to check the temporal properties, if a simulation can check them
   */
  public CompiledSwarm(LoadedSpec spec, Search.Swarm plan, boolean seeksLoops)
      throws SpecException {
    this.limits = plan.simulation();
    this.loops =
        seeksLoops && LoopSearch.obstacleIn(spec).isEmpty()
            ? Optional.of(new LoopBudget(spec, limits))
            : Optional.empty();
    this.settings = SwarmWalk.Settings.of(spec, plan);
    if (settings.hasSideEffects()) {
      throw EvaluationException.unsupported("a step that depends on more than its state");
    }
    this.planner = new SwarmPlanner(settings.actions(), limits);
    this.model = new CompiledSimulationModel(spec, /* isLikeTlc= */ false, /* draws= */ false);
    CompiledFormulas program = model.program();
    this.session = program.openSession();
    this.initial =
        session.targets(program.translate((terms, pool) -> pool.lazily(terms::init))).stream()
            .filter(state -> program.isWithinConstraints(session, state))
            .toList();
    while (plans.size() < SwarmWalk.LAG) {
      plans.add(planner.next(initial.size()));
    }
  }

  /** Returns the number of behaviours that have begun. */
  public long behaviours() {
    return behaviours;
  }

  /** Returns the least number of behaviours with which a simulation explores the same graphs. */
  public long runsToRepeatGraphs() {
    return Math.max(behaviours, LoopBudget.FEW_BEHAVIOURS + 1L);
  }

  /** A counterexample that TLC has yet to confirm. */
  public sealed interface Counterexample {}

  /** A run that ends in a violation. */
  public record Finite(SearchOutcome.Violated run) implements Counterexample {}

  /**
   * A fair run that violates a temporal property.
   *
   * @param states the states up to the one that closes the loop, which has the index {@code
   *     loopsBackTo} too
   */
  public record Lasso(List<Value[]> states, int loopsBackTo) implements Counterexample {}

  /** A violation that a behaviour has led to. */
  public interface Finding {
    /** Returns the shortest run that is found before {@code isOver} returns true. */
    Counterexample shorten(BooleanSupplier isOver);
  }

  /** Runs the next behaviour, and returns the violation that it leads to, if any. */
  public Optional<Finding> runNext() {
    SwarmPlanner.Plan plan = plans.remove();
    behaviours++;
    SwarmBehaviour behaviour =
        new SwarmBehaviour(
            settings,
            behaviours,
            plan,
            cursor(plan),
            RandomSimulation.generator(limits.seed(), behaviours));
    boolean continues = true;
    while (continues && behaviour.length() < limits.depth()) {
      continues = behaviour.grow(_ -> {});
    }
    if (behaviour.outcome().isViolated()) {
      return Optional.of(isOver -> new Finite(shorten(behaviour, isOver)));
    }
    planner.learn(behaviour);
    plans.add(planner.next(initial.size()));
    return loops.flatMap(budget -> lassoAround(behaviour, budget));
  }

  private Optional<Finding> lassoAround(SwarmBehaviour behaviour, LoopBudget budget) {
    Optional<LoopBudget.Grant> grant = budget.earn(behaviours, behaviour.length());
    if (grant.isEmpty()) {
      return Optional.empty();
    }
    CompiledGraphs ours = new CompiledGraphs(model, settings.actions(), session);
    SampledGraph<Value[]> graph =
        new SampledGraph<>(ours, behaviour.compiledPrefix(), StepCursor::hash);
    graph.explore(from -> Optional.of(ours.successors(from)), grant.get(), () -> false);
    budget.pay(behaviours, graph.cost());
    return graph
        .findLasso(() -> false)
        .map(lasso -> isOver -> lassoIn(ours.shorten(graph, lasso, isOver)));
  }

  private static Lasso lassoIn(SampledGraph<Value[]> graph) {
    LabeledGraph.Run lasso = graph.findLasso(() -> false).orElseThrow();
    return new Lasso(
        SampledGraph.closed(lasso).stream().map(graph::state).toList(), lasso.loopsBackTo());
  }

  private StepCursor cursor(SwarmPlanner.Plan plan) {
    Value[] first = initial.get(plan.prefix().initial());
    return new CompiledCursor(model, session, settings.actions().maxNesting(), first);
  }

  private SearchOutcome.Violated shorten(SwarmBehaviour behaviour, BooleanSupplier isOver) {
    List<SwarmMove> moves =
        new CounterexampleShrinker(
                settings.actions(),
                () -> cursor(behaviour.plan()),
                isOver,
                /* throwsErrors= */ false)
            .shorten(behaviour.moves());
    StepCursor cursor = cursor(behaviour.plan());
    List<Value[]> run = new ArrayList<>();
    run.add(cursor.state());
    for (SwarmMove move : moves) {
      cursor.take(move.disjunct(), move.replay(cursor, null));
      run.add(cursor.state());
    }
    return violationAtEndOf(run);
  }

  /** Identifies the violated formula, which a walk checks only as part of a conjunction. */
  private SearchOutcome.Violated violationAtEndOf(List<Value[]> run) {
    session.setState(run.getLast());
    int index = firstFalse(model.spec().tool().getInvariants());
    if (index >= 0) {
      return new SearchOutcome.Violated(Kind.INVARIANT, index, run);
    }
    if (run.size() > 1) {
      session.setState(run.get(run.size() - 2));
      session.setNext(run.getLast());
      index = firstFalse(model.spec().tool().getImpliedActions());
    }
    return index >= 0
        ? new SearchOutcome.Violated(Kind.IMPLIED_ACTION, index, run)
        : new SearchOutcome.Violated(Kind.DEADLOCK, 0, run);
  }

  private int firstFalse(Action[] formulas) {
    for (int i = 0; i < formulas.length; i++) {
      if (!session.holds(model.program().conjunction(List.of(formulas[i])))) {
        return i;
      }
    }
    return -1;
  }
}
