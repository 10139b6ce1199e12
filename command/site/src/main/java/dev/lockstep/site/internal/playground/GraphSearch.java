package dev.lockstep.site.internal.playground;

import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Visits the states of a playground in the order in which readers are likely to reach them, until a
 * budget of work is spent. In a playground, the states that need the fewest faults come first. In
 * an exercise, its solution comes first, then the other shortest solutions, and then the states
 * nearest to them. A playground without bounds follows Play, and takes the runs first in which the
 * reader intervenes least.
 */
final class GraphSearch {

  /** The work of a state apart from its steps. One step or refusal is one unit. */
  private static final int WORK_OF_STATE = 10;

  /** The additional work of explaining why the right spec forbids a step. */
  private static final int WORK_OF_FORBIDDEN_STEP = 40;

  /** The distance by which a step leads away from the solutions of an exercise. */
  private static final int DISTANCE_OF_STEP = 2;

  private static final int DISTANCE_OF_FAULT = 5;

  /** The cost of a request, a timeout, a crash or a restart while no step is urgent. */
  private static final int COST_OF_INTERVENTION = 4;

  /** The cost of such a step at another time, or of an urgent step out of turn. */
  private static final int COST_OF_INTERRUPTION = 14;

  /** The cost of any other step that Play would not take next. */
  private static final int COST_OF_DEVIATION = 20;

  /** The number of states up to which all shortest solutions come before any other state. */
  private static final int MAX_STATES_OF_SOLUTIONS = 1000;

  /** For this much of the budget, one state with a node cut off is stored. */
  private static final int WORK_PER_STATE_AFTER_CUT = 200;

  /** For this much of the budget, one state after a crash is stored. */
  private static final int WORK_PER_STATE_AFTER_CRASH = 300;

  /**
   * The level of the normal run, a solution and the runs after a cut or a crash. A negative level
   * is exempt from the budget.
   */
  private static final int LEVEL_OF_RUN = -1;

  /** The level of the path on which Play heads for the goal. */
  private static final int LEVEL_OF_GOAL = -2;

  /**
   * The place of a state in the order of the search.
   *
   * @param level the number of faults or, in an exercise, of violations that the reader has passed.
   *     Without bounds, it is the sum of the costs of the steps
   * @param distance the number of steps from an initial state or, in an exercise, from the solution
   */
  record Rank(int level, int distance) {
    static final Comparator<Rank> ORDER =
        Comparator.comparingInt(Rank::level).thenComparingInt(Rank::distance);
  }

  /** A state that the search has seen. */
  static final class Node {
    final SpecState state;
    Rank rank = new Rank(Integer.MAX_VALUE, 0);

    /** The position in the order of visits, which is the largest integer until the visit. */
    int number = Integer.MAX_VALUE;

    @Nullable List<String> violated;
    List<Arc> arcs = List.of();
    TlaValue plan = TlaValue.sequence(List.of());
    List<Refusal> refused = List.of();

    private Node(SpecState state) {
      this.state = state;
    }
  }

  /** A step with the action properties that it violates. */
  record Move(Step step, List<String> violated) {}

  /** A move from a node. It has no target if a bound stops it. */
  record Arc(Move move, @Nullable Node target) {}

  private record Waiting(Node node, Rank rank, int arrival) {}

  private final Playground playground;
  private final SafetyProperties properties;
  private final boolean isExercise;
  private final Map<SpecState, Node> nodes = new HashMap<>();
  private final Map<Move, Move> moves = new HashMap<>();
  private final Map<Refusal, Refusal> refusals = new HashMap<>();
  private final List<Node> visited = new ArrayList<>();
  private final Queue<Waiting> waiting =
      new PriorityQueue<>(
          Comparator.comparing(Waiting::rank, Rank.ORDER).thenComparingInt(Waiting::arrival));
  private int arrivals;
  private long work;

  /** Searches a playground. The states of both runs are visited whatever the budget is. */
  GraphSearch(Playground playground, List<SpecState> run, List<SpecState> toGoal, long budget)
      throws SpecException {
    this.playground = playground;
    this.properties = playground.properties();
    this.isExercise = !playground.solution().isEmpty();
    toGoal.forEach(state -> offer(node(state), new Rank(LEVEL_OF_GOAL, 0)));
    run.forEach(state -> offer(node(state), new Rank(LEVEL_OF_RUN, 0)));
    if (playground.isUnbounded() && playground.rules().json().has("assumes")) {
      new CutSearch(playground)
          .states(toGoal, (int) (budget / WORK_PER_STATE_AFTER_CUT))
          .forEach(state -> offer(node(state), new Rank(LEVEL_OF_RUN, 0)));
    }
    if (playground.isUnbounded()) {
      new CrashSearch(playground, (int) (budget / WORK_PER_STATE_AFTER_CRASH))
          .states(toGoal)
          .forEach(state -> offer(node(state), new Rank(LEVEL_OF_RUN, 0)));
    }
    playground.initialStates().forEach(state -> offer(node(state), new Rank(0, 0)));
    while (!waiting.isEmpty() && (work < budget || waiting.element().rank().level() < 0)) {
      Node node = waiting.remove().node();
      if (node.number == Integer.MAX_VALUE) {
        visit(node);
      }
    }
  }

  /** Returns the visited states. Each is initial, or is the target of a step of an earlier one. */
  List<Node> visited() {
    return visited;
  }

  /** Returns the lowest rank of a state that is not among the first {@code count} visited ones. */
  Optional<Rank> firstOmitted(int count) {
    return nodes.values().stream()
        .filter(node -> node.number >= count)
        .map(node -> node.rank)
        .min(Rank.ORDER);
  }

  Node node(SpecState state) {
    return nodes.computeIfAbsent(state, Node::new);
  }

  /** Returns the invariants that the state of a node violates. */
  List<String> violatedIn(Node node) throws SpecException {
    List<String> known = node.violated;
    if (known == null) {
      known = properties.violatedIn(node.state);
      node.violated = known;
    }
    return known;
  }

  private void offer(Node node, Rank rank) {
    if (node.number == Integer.MAX_VALUE && Rank.ORDER.compare(rank, node.rank) < 0) {
      node.rank = rank;
      waiting.add(new Waiting(node, rank, arrivals++));
    }
  }

  private void visit(Node node) throws SpecException {
    Choices choices = playground.choices(node.state);
    node.number = visited.size();
    visited.add(node);
    Rules.Plan plan = playground.rules().plan(playground.spec(), node.state, choices.possible());
    node.plan = playground.valueOf(plan, node.state);
    List<Arc> arcs = new ArrayList<>();
    for (Choices.Edge edge : choices.possible()) {
      Move move = move(edge.step(), properties.violatedBy(node.state, edge.target()));
      Node target = node(edge.target());
      arcs.add(new Arc(move, target));
      offer(
          target,
          playground.isUnbounded() ? rank(node, edge.step(), plan) : rank(node, move, target));
      work += edge.step().forbidden().isPresent() ? WORK_OF_FORBIDDEN_STEP : 0;
    }
    choices.bounded().forEach(step -> arcs.add(new Arc(move(step, List.of()), null)));
    node.arcs = arcs;
    node.refused =
        choices.refused().stream()
            .map(each -> refusals.computeIfAbsent(each, same -> same))
            .toList();
    if (node.rank.level() >= 0 || !playground.isUnbounded()) {
      work += WORK_OF_STATE + arcs.size() + node.refused.size();
    }
  }

  /** Returns the one instance of a move, so that equal moves take no further memory. */
  private Move move(Step step, List<String> violated) {
    return moves.computeIfAbsent(new Move(step, violated), same -> same);
  }

  /** Ranks Play's urgent step before all waiting states, so that its run is stored to the end. */
  private static Rank rank(Node from, Step step, Rules.Plan plan) {
    // Following the normal run counts as two interventions.
    boolean isOnRun = from.number > 0 && from.rank.level() == LEVEL_OF_RUN;
    int level = isOnRun ? 2 * COST_OF_INTERVENTION : Math.max(0, from.rank.level());
    boolean isQuiet = plan.urgent().isEmpty();
    if ((isQuiet ? plan.background() : plan.urgent()).indexOf(step.id()) == 0) {
      return new Rank(level + (isQuiet ? 1 : 0), from.rank.distance() - 1);
    }
    Call call = step.call();
    boolean isUsual = plan.has(step) || call.isRepair() || (call.isFault() && !call.isLoss());
    int cost = isQuiet ? COST_OF_INTERVENTION : COST_OF_INTERRUPTION;
    return new Rank(level + (isUsual ? cost : COST_OF_DEVIATION), 0);
  }

  private Rank rank(Node from, Move move, Node target) throws SpecException {
    int level = Math.max(0, from.rank.level());
    int distance = from.rank.distance();
    boolean isFault = move.step().call().isFault();
    if (!isExercise) {
      return new Rank(level + (isFault ? 1 : 0), distance + 1);
    }
    if (!violatedIn(from).isEmpty()) {
      return new Rank(level + 1, distance + 1);
    }
    // A reader who has found a winning step must be able to take it.
    if (!move.violated().isEmpty() || !violatedIn(target).isEmpty()) {
      return new Rank(level, 0);
    }
    Set<SpecState> solutions = playground.statesOfSolutions();
    if (solutions.contains(target.state)) {
      return new Rank(level, distance + (solutions.size() > MAX_STATES_OF_SOLUTIONS ? 1 : 0));
    }
    return new Rank(level, distance + (isFault ? DISTANCE_OF_FAULT : DISTANCE_OF_STEP));
  }
}
