package dev.lockstep.site.internal.playground;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.site.internal.project.PageFileException;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.spec.SpecState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds a run that passes the stages of a playground's goal in their order. It prefers the steps
 * that Play takes anyway, so the run has only the requests and faults that the goal needs. The
 * search returns to an earlier stage only if the later one leads nowhere.
 */
final class GoalSearch {

  /** The number of states after which the search gives up, because a reader waits for it. */
  private static final int MAX_STATES = 4_000;

  /** The cost of Play's next step. It is not zero, because Play may go on for ever. */
  private static final int COST_OF_USUAL_STEP = 1;

  /** The cost of a request or a background step while no step is urgent. */
  private static final int COST_OF_CHOICE = 6;

  /** The cost of another step of the plan. */
  private static final int COST_OF_REORDERING = 15;

  /** The cost of a fault, or of another step that Play never takes by itself. */
  private static final int COST_OF_INTERVENTION = 30;

  /** A state, with the number of stages that the run to it has passed. */
  private record Progress(SpecState state, int stages) {}

  /** A run, which is linked from its last step to its first. */
  private record Run(Progress end, int cost, int arrival, @Nullable Run before, String id) {}

  private final Playground playground;
  private final JsonNode goal;
  private final Set<Progress> visited = new HashSet<>();
  private final Queue<Run> waiting =
      new PriorityQueue<>(
          Comparator.<Run>comparingInt(run -> -run.end().stages())
              .thenComparingInt(Run::cost)
              .thenComparingInt(Run::arrival));
  private int arrivals;

  GoalSearch(Playground playground, JsonNode goal) {
    this.playground = playground;
    this.goal = goal;
  }

  /**
   * Returns the ids of the steps from the first initial state to the goal.
   *
   * @throws PageFileException if the search does not reach the goal
   */
  List<String> run() throws SpecException {
    Progress start = new Progress(playground.initialStates().getFirst(), 0);
    waiting.add(new Run(start, 0, 0, null, ""));
    int passed = 0;
    while (!waiting.isEmpty() && visited.size() < MAX_STATES) {
      Run run = waiting.remove();
      passed = Math.max(passed, run.end().stages());
      if (passed == goal.size()) {
        List<String> ids = new ArrayList<>();
        for (Run part = run; part.before() != null; part = part.before()) {
          ids.add(part.id());
        }
        return ids.reversed();
      }
      if (visited.add(run.end())) {
        extend(run);
      }
    }
    throw new PageFileException(
        "no run within %d states passes stage %d of the goal, %s; correct it, or add a stage before it"
            .formatted(visited.size(), passed + 1, goal.get(passed)));
  }

  private void extend(Run run) throws SpecException {
    SpecState state = run.end().state();
    List<Choices.Edge> edges = playground.possible(state);
    Rules.Plan plan = playground.rules().plan(playground.spec(), state, edges);
    for (Choices.Edge edge : edges) {
      if (!edge.step().isIdle()) {
        Progress next = new Progress(edge.target(), passedAfter(run.end().stages(), edge));
        int cost = run.cost() + cost(edge.step(), plan);
        waiting.add(new Run(next, cost, ++arrivals, run, edge.step().id()));
      }
    }
  }

  /**
   * Returns the number of stages that a run has passed after one more step. A stage that names no
   * action needs no step of its own.
   */
  int passedAfter(int stages, Choices.Edge edge) throws SpecException {
    String action = edge.step().call().action().name();
    int passed = stages;
    for (; passed < goal.size(); passed++) {
      JsonNode step = goal.get(passed).path("step");
      boolean fits =
          step.isMissingNode()
              || (passed == stages && List.of(step.asText().split("\\|")).contains(action));
      if (!fits || !playground.spec().holds(Rules.stageName(passed), edge.target())) {
        break;
      }
    }
    return passed;
  }

  private static int cost(Step step, Rules.Plan plan) {
    boolean isQuiet = plan.urgent().isEmpty();
    if ((isQuiet ? plan.background() : plan.urgent()).indexOf(step.id()) == 0) {
      return COST_OF_USUAL_STEP;
    }
    if (!plan.has(step)) {
      return COST_OF_INTERVENTION;
    }
    return isQuiet ? COST_OF_CHOICE : COST_OF_REORDERING;
  }
}
