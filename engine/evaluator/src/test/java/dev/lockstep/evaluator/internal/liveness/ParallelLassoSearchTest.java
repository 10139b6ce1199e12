package dev.lockstep.evaluator.internal.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.evaluator.internal.liveness.Lasso.Step;
import dev.lockstep.evaluator.internal.store.LongLog;
import dev.lockstep.evaluator.internal.value.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the search for loops on several threads with an oracle that removes edges until only
 * fair loops remain. Use {@code -Dlockstep.lasso.tries=10000} for a long run.
 */
final class ParallelLassoSearchTest {

  private static final int TRIES = Integer.getInteger("lockstep.lasso.tries", 120);
  private static final long SEED = Long.getLong("lockstep.lasso.seed", 1);
  private static final String EAGER = "lockstep.evaluator.eager";

  // The bits of a label: the state predicates P and Q, and a request and a response for each pair.
  private static final int P = 0;
  private static final int Q = 1;
  private static final int REQUEST = 2;
  private static final int PAIRS = 3;
  private static final int RESPONSE = REQUEST + PAIRS;

  private record Edge(int source, int target, long label) {
    boolean has(int bit) {
      return (label >> bit & 1) != 0;
    }
  }

  private final String wasEager = System.getProperty(EAGER, "false");
  @TempDir private Path folder;

  @AfterEach
  void restoreThresholds() {
    System.setProperty(EAGER, wasEager);
  }

  @Test
  @Tag("ci")
  void any_number_of_threads_finds_the_fair_loops_of_the_oracle() {
    int violated = 0;
    for (long seed = SEED; seed < SEED + TRIES; seed++) {
      Random random = new Random(Value.mix(seed));
      // Threads rarely meet in a small graph, and share it only if their portions are tiny.
      int size = seed % 20 == 0 ? 8_000 : 2 + random.nextInt(300);
      System.setProperty(EAGER, String.valueOf(size < 1_000 || random.nextBoolean()));
      List<List<Edge>> rows = randomRows(random, size);
      List<Edge> edges = rows.stream().flatMap(List::stream).toList();
      BitSet fair = fairStates(edges);
      // P ~> Q is violated if a fair loop can be reached from P without passing Q.
      List<Edge> withoutQ = edges.stream().filter(edge -> !edge.has(Q)).toList();
      int[] starts = edges.stream().filter(edge -> edge.has(P)).mapToInt(Edge::source).toArray();
      boolean isViolated = reachable(withoutQ, starts).intersects(fairStates(withoutQ));
      violated += isViolated ? 1 : 0;
      try (StateGraph graph = new StateGraph(1, folder, Long.MAX_VALUE, Long.MAX_VALUE)) {
        graph.addInitial(0);
        rows.forEach(row -> add(row, graph, graph.newWriter()));
        for (int threads : new int[] {1, 2, 8}) {
          String about = "-Dlockstep.lasso.seed=%d with %d threads".formatted(seed, threads);
          Optional<Lasso> lasso = LassoSearch.find(graph, violation(), threads);

          assertThat(fairStates(graph, threads)).as(about).isEqualTo(fair);
          assertThat(lasso.isPresent()).as(about).isEqualTo(isViolated);
          lasso.ifPresent(found -> assertViolates(found, graph, rows, about));
        }
      }
    }
    assertThat(violated).isBetween(TRIES / 5, TRIES - TRIES / 5);
  }

  @Test
  void rows_that_eight_threads_add_are_stored_spilled_and_restored() throws InterruptedException {
    List<List<Edge>> rows = randomRows(new Random(SEED), 20_000);
    try (LongLog log = LongLog.at(folder.resolve("log"));
        StateGraph graph = new StateGraph(1, folder, 10_000, Long.MAX_VALUE)) {
      graph.recordIn(log);
      List<Thread> threads = new ArrayList<>();
      for (int i = 0; i < 8; i++) {
        IntStream states = IntStream.iterate(i, state -> state < rows.size(), state -> state + 8);
        PagedIntRows.Writer writer = graph.newWriter();
        Runnable task = () -> states.forEach(state -> add(rows.get(state), graph, writer));
        threads.add(Thread.ofPlatform().start(task));
      }
      for (Thread thread : threads) {
        thread.join();
      }
      log.flush();
      assertHasRows(graph, rows);
    }
    try (LongLog log = LongLog.at(folder.resolve("log"));
        StateGraph graph = new StateGraph(1, folder, 10_000, Long.MAX_VALUE)) {
      log.load();
      graph.recordIn(log);
      assertHasRows(graph, rows);
    }
  }

  private static void assertHasRows(StateGraph graph, List<List<Edge>> rows) {
    assertThat(graph.size()).as("seed %d", SEED).isEqualTo(rows.size());
    StateGraph.Edges edges = graph.new Edges();
    for (int state = 0; state < graph.size(); state++) {
      List<Edge> row = new ArrayList<>();
      for (int edge = 0, degree = edges.open(state); edge < degree; edge++) {
        row.add(edge(new Step(state, edges.label(edge), edges.target(edge)), graph));
      }
      assertThat(row).as("seed %d", SEED).isEqualTo(rows.get((int) graph.key(state)));
    }
  }

  /** Returns rows whose states are all reachable. Components range from single states to all. */
  private static List<List<Edge>> randomRows(Random random, int size) {
    int reach = 1 + random.nextInt(1 << random.nextInt(12));
    int backwardPercent = random.nextInt(40);
    int rarity = 2 + random.nextInt(1 << random.nextInt(6));
    List<List<Edge>> rows = new ArrayList<>();
    for (int state = 0; state < size; state++) {
      long label = random.nextInt(rarity) == 0 ? 1 << P : 0;
      label |= random.nextInt(3) == 0 ? 1 << Q : 0;
      label |= random.nextLong(random.nextInt(2 * size) == 0 ? 0 : 1, 1 << PAIRS) << REQUEST;
      rows.add(new ArrayList<>(List.of(new Edge(state, state, label))));
    }
    for (int state = 1; state < size; state++) {
      addStep(random, rows.get(Math.max(0, state - 1 - random.nextInt(reach))), state, rarity);
      for (int count = random.nextInt(4); count > 0; count--) {
        int distance =
            (1 + random.nextInt(reach)) * (random.nextInt(100) < backwardPercent ? -1 : 1);
        addStep(random, rows.get(state), Math.clamp(state + distance, 0, size - 1), rarity);
      }
    }
    return rows;
  }

  private static void addStep(Random random, List<Edge> row, int target, int rarity) {
    long responses = random.nextInt(rarity) == 0 ? random.nextLong(1 << PAIRS) << RESPONSE : 0;
    row.add(new Edge(row.getFirst().source, target, row.getFirst().label | responses));
  }

  private static void add(List<Edge> row, StateGraph graph, PagedIntRows.Writer writer) {
    long[] batch = new long[1 + 2 * row.size()];
    batch[0] = row.size();
    for (int i = 0; i < row.size(); i++) {
      batch[1 + 2 * i] = row.get(i).target;
      batch[2 + 2 * i] = row.get(i).label;
    }
    graph.add(batch, batch.length, writer);
  }

  private static LtlFormula fairness() {
    List<LtlFormula> pairs = new ArrayList<>();
    for (int i = 0; i < PAIRS; i++) {
      LtlFormula requested = LtlFormula.proposition(REQUEST + i).eventually().always();
      LtlFormula answered = LtlFormula.proposition(RESPONSE + i).eventually().always();
      pairs.add(LtlFormula.or(List.of(requested.not(), answered)));
    }
    return LtlFormula.and(pairs);
  }

  private static LtlFormula violation() {
    LtlFormula neverQ = LtlFormula.proposition(Q).not().always();
    LtlFormula waitsForEver = LtlFormula.and(List.of(LtlFormula.proposition(P), neverQ));
    return LtlFormula.and(List.of(fairness(), waitsForEver.eventually()));
  }

  private static void assertViolates(
      Lasso lasso, StateGraph graph, List<List<Edge>> rows, String about) {
    List<Edge> run = new ArrayList<>();
    int state = 0;
    for (Step step : Stream.concat(lasso.prefix().stream(), lasso.loop().stream()).toList()) {
      run.add(edge(step, graph));
      assertThat(rows.get(state)).as(about).contains(run.getLast());
      state = run.getLast().target;
    }
    if (lasso.loop().isEmpty()) {
      run.add(rows.get(state).getFirst());
    }
    List<Edge> loop = run.subList(lasso.prefix().size(), run.size());
    assertThat(loop.getFirst().source).as(about).isEqualTo(state);
    assertThat(loop).as(about).noneMatch(edge -> edge.has(Q));
    assertThat(answered(loop)).as(about).isEqualTo(loop);
    Stream<Edge> afterLastQ = run.reversed().stream().takeWhile(edge -> !edge.has(Q));
    assertThat(afterLastQ).as(about).anyMatch(edge -> edge.has(P));
  }

  private static Edge edge(Step step, StateGraph graph) {
    long[] words = graph.label(step.label()).toLongArray();
    long label = words.length == 0 ? 0 : words[0];
    return new Edge((int) graph.key(step.source()), (int) graph.key(step.target()), label);
  }

  private static BitSet fairStates(StateGraph graph, int threads) {
    LtlFormula formula = fairness();
    ProductGraph product = new ProductGraph(graph, formula, new PairMarks(graph, List.of(formula)));
    BitSet keys = new BitSet();
    try (PortionRunner runner = new PortionRunner(threads)) {
      FairComponents.of(product, IntStream.range(0, graph.size()).toArray(), runner)
          .states()
          .stream()
          .forEach(state -> keys.set((int) graph.key(state)));
    }
    return keys;
  }

  /** The oracle: removes the edges between components and the unanswered requests within them. */
  private static BitSet fairStates(List<Edge> edges) {
    Map<Integer, Integer> component = components(edges);
    List<Edge> kept =
        edges.stream()
            .filter(edge -> Objects.equals(component.get(edge.source), component.get(edge.target)))
            .collect(Collectors.groupingBy(edge -> component.get(edge.source)))
            .values()
            .stream()
            .flatMap(inside -> answered(inside).stream())
            .toList();
    if (kept.size() < edges.size()) {
      return fairStates(kept);
    }
    BitSet states = new BitSet();
    kept.forEach(edge -> states.set(edge.source));
    return states;
  }

  /** Returns the edges whose requests all have a response among the given edges. */
  private static List<Edge> answered(List<Edge> edges) {
    long responses = edges.stream().mapToLong(Edge::label).reduce(0, (a, b) -> a | b) >> RESPONSE;
    long unanswered = (~responses & ((1 << PAIRS) - 1)) << REQUEST;
    return edges.stream().filter(edge -> (edge.label & unanswered) == 0).toList();
  }

  /** Maps each state to one state of its strongly connected component, by Kosaraju's algorithm. */
  private static Map<Integer, Integer> components(List<Edge> edges) {
    Map<Integer, List<Integer>> forward = successors(edges);
    Map<Integer, List<Integer>> backward =
        successors(
            edges.stream()
                .map(edge -> new Edge(/* source= */ edge.target, /* target= */ edge.source, 0))
                .toList());
    List<Integer> order = new ArrayList<>();
    BitSet seen = new BitSet();
    edges.forEach(edge -> order.addAll(postOrder(forward, edge.source, seen)));
    seen.clear();
    Map<Integer, Integer> component = new HashMap<>();
    for (int root : order.reversed()) {
      postOrder(backward, root, seen).forEach(state -> component.put(state, root));
    }
    return component;
  }

  private static BitSet reachable(List<Edge> edges, int[] starts) {
    Map<Integer, List<Integer>> forward = successors(edges);
    BitSet seen = new BitSet();
    IntStream.of(starts).forEach(start -> postOrder(forward, start, seen));
    return seen;
  }

  private static Map<Integer, List<Integer>> successors(List<Edge> edges) {
    return edges.stream()
        .collect(
            Collectors.groupingBy(
                Edge::source, Collectors.mapping(Edge::target, Collectors.toList())));
  }

  /**
   * Returns the unseen states that a root reaches. On the stack, ~state marks the end of a visit.
   */
  private static List<Integer> postOrder(Map<Integer, List<Integer>> next, int root, BitSet seen) {
    List<Integer> order = new ArrayList<>();
    for (List<Integer> stack = new ArrayList<>(List.of(root)); !stack.isEmpty(); ) {
      int state = stack.removeLast();
      if (state < 0) {
        order.add(~state);
      } else if (!seen.get(state)) {
        seen.set(state);
        stack.add(~state);
        stack.addAll(next.getOrDefault(state, List.of()));
      }
    }
    return order;
  }
}
