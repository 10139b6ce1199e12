package dev.lockstep.site.internal.playground;

import static java.util.stream.Collectors.joining;

import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.value.TlaValue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Presses all buttons of a playground, and checks its properties, captions and the claims of its
 * sentences after each step. A cut link needs no step of its own: it only keeps Play from choosing
 * some steps.
 */
final class ButtonSearch {

  private static final int STEPS_OF_WALK = 60;

  private static final int STEPS_BETWEEN_STORMS = 15;
  private static final int STEPS_OF_STORM = 15;

  private record Visit(SpecState state, List<Choices.Edge> run) {}

  private final Playground playground;
  private final Claims claims;
  private final CaptionCheck captions;
  private final List<String> expected;
  private final Map<SpecState, TlaValue> facts = new HashMap<>();
  private final Map<SpecState, List<String>> violatedIn = new HashMap<>();
  private final SortedMap<String, List<Choices.Edge>> problems = new TreeMap<>();
  private long checked;

  /** Creates a search. The properties in {@code expected} may be violated. */
  ButtonSearch(Playground playground, Claims claims, CaptionCheck captions, List<String> expected) {
    this.playground = playground;
    this.claims = claims;
    this.captions = captions;
    this.expected = expected;
  }

  /** Checks up to a number of steps breadth first, and returns whether those were all. */
  boolean exhaust(int maxSteps) throws SpecException {
    Set<SpecState> seen = new HashSet<>(playground.initialStates());
    Queue<Visit> waiting = new ArrayDeque<>();
    for (SpecState state : playground.initialStates()) {
      waiting.add(new Visit(state, List.of()));
      playground.violated(null, state).stream()
          .filter(name -> !expected.contains(name))
          .forEach(name -> note(name + " is violated", List.of()));
    }
    for (long end = checked + maxSteps; !waiting.isEmpty() && checked < end; ) {
      Visit visit = waiting.remove();
      for (Choices.Edge edge : moves(visit.state())) {
        List<Choices.Edge> run = check(visit.state(), visit.run(), edge);
        if (seen.add(edge.target())) {
          waiting.add(new Visit(edge.target(), run));
        }
      }
    }
    return waiting.isEmpty();
  }

  /** Checks a run from the first initial state. */
  void follow(List<Choices.Edge> run) throws SpecException {
    for (int length = 0; length < run.size(); length++) {
      check(endOf(run.subList(0, length)), run.subList(0, length), run.get(length));
    }
  }

  /**
   * Checks a number of steps in random walks, each of which begins with a part of a given run. A
   * walk mixes the steps of Play, which make progress, with its own selection of the other actions.
   */
  void walk(List<Choices.Edge> guide, int steps, Random random) throws SpecException {
    for (long end = checked + steps; checked < end; checked++) {
      List<Choices.Edge> run = guide.subList(0, random.nextInt(guide.size() + 1));
      double obedience = 0.3 + 0.6 * random.nextDouble();
      Map<String, Double> weights = new HashMap<>();
      for (int step = 0; step < STEPS_OF_WALK; step++) {
        SpecState state = endOf(run);
        List<Choices.Edge> edges = moves(state);
        if (edges.isEmpty()) {
          break;
        }
        Rules.Plan plan = playground.rules().plan(playground.spec(), state, edges);
        List<Choices.Edge> planned = edges.stream().filter(edge -> plan.has(edge.step())).toList();
        if (random.nextInt(STEPS_BETWEEN_STORMS) == 0) {
          storm(run, random);
        }
        boolean obeys = !planned.isEmpty() && random.nextDouble() < obedience;
        run = check(state, run, choose(obeys ? planned : edges, weights, random));
      }
    }
  }

  /** Checks many faults in a row, because a fact may be forgotten only with its last copy. */
  private void storm(List<Choices.Edge> before, Random random) throws SpecException {
    List<Choices.Edge> run = before;
    for (int step = 0; step < STEPS_OF_STORM; step++) {
      List<Choices.Edge> faults =
          moves(endOf(run)).stream().filter(edge -> edge.step().call().isFault()).toList();
      if (faults.isEmpty()) {
        return;
      }
      run = check(endOf(run), run, faults.get(random.nextInt(faults.size())));
    }
  }

  /** Chooses an action by its weight, so that one with many instances does not crowd out others. */
  private static Choices.Edge choose(
      List<Choices.Edge> edges, Map<String, Double> weights, Random random) {
    SortedMap<String, List<Choices.Edge>> byAction = new TreeMap<>();
    for (Choices.Edge edge : edges) {
      byAction
          .computeIfAbsent(edge.step().call().action().name(), name -> new ArrayList<>())
          .add(edge);
    }
    double total = 0;
    List<Choices.Edge> chosen = edges;
    for (var action : byAction.entrySet()) {
      double weight =
          weights.computeIfAbsent(action.getKey(), name -> Math.pow(4, -random.nextInt(3)));
      total += weight;
      if (random.nextDouble() * total < weight) {
        chosen = action.getValue();
      }
    }
    return chosen.get(random.nextInt(chosen.size()));
  }

  private SpecState endOf(List<Choices.Edge> run) {
    return run.isEmpty() ? playground.initialStates().getFirst() : run.getLast().target();
  }

  private List<Choices.Edge> moves(SpecState state) throws SpecException {
    return playground.possible(state).stream().filter(edge -> !edge.step().isIdle()).toList();
  }

  /** Checks a step from the end of a run, and returns the longer run. */
  private List<Choices.Edge> check(SpecState from, List<Choices.Edge> before, Choices.Edge edge)
      throws SpecException {
    checked++;
    List<Choices.Edge> run = new ArrayList<>(before);
    run.add(edge);
    List<String> violated =
        new ArrayList<>(playground.properties().violatedBy(from, edge.target()));
    if (!violatedIn.containsKey(edge.target())) {
      violatedIn.put(edge.target(), playground.properties().violatedIn(edge.target()));
    }
    violated.addAll(violatedIn.getOrDefault(edge.target(), List.of()));
    violated.removeAll(expected);
    violated.forEach(name -> note(name + " is violated", run));
    claims.refutedBy(factsOf(from), factsOf(edge.target())).forEach(problem -> note(problem, run));
    captions.check(from, edge);
    return run;
  }

  private TlaValue factsOf(SpecState state) throws SpecException {
    TlaValue known = facts.get(state);
    if (known == null) {
      known = playground.spec().evaluate("PlayFacts", state);
      facts.put(state, known);
    }
    return known;
  }

  private void note(String problem, List<Choices.Edge> run) {
    problems.merge(problem, run, (old, added) -> added.size() < old.size() ? added : old);
  }

  /** Returns each problem with the shortest run that has shown it. */
  List<String> problems() {
    return problems.entrySet().stream()
        .map(each -> each.getKey() + " after " + describe(each.getValue()))
        .toList();
  }

  static String describe(List<Choices.Edge> run) {
    return run.stream().map(edge -> edge.step().call().action().toString()).collect(joining("; "));
  }
}
