package dev.lockstep.conformance.internal.consensus;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.catalog.internal.Catalog;
import dev.lockstep.catalog.internal.Protocol;
import dev.lockstep.catalog.internal.SpecFiles;
import dev.lockstep.conformance.Cluster;
import dev.lockstep.conformance.World;
import dev.lockstep.consensus.viewstampedreplication.Message;
import dev.lockstep.consensus.viewstampedreplication.State;
import dev.lockstep.core.NodeId;
import dev.lockstep.harness.internal.LoadedModel;
import dev.lockstep.scenario.internal.Scenario;
import dev.lockstep.simulation.internal.Subjects;
import dev.lockstep.value.TlaValue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Compares Viewstamped Replication with the counterexample that Jack Vanlightly found with his own
 * spec: {@code state_transfer_violation_trace.txt} in Vanlightly/vsr-tlaplus, commit 7566e8a.
 */
class PublishedViewChangeTest {

  /**
   * The 24 states of the counterexample. Each replica has its status (N for normal, V for view
   * change), its view, its last normal view, its commit number, and its log, in which the three
   * operations are numbered. Views start at 0 here, and at 1 in the original.
   */
  private static final List<String> PUBLISHED =
      """
      N 0 0 0 [] | N 0 0 0 [] | N 0 0 0 []
      N 0 0 0 [1] | N 0 0 0 [] | N 0 0 0 []
      N 0 0 0 [1] | N 0 0 0 [] | V 1 0 0 []
      N 0 0 0 [1] | N 0 0 0 [] | V 2 0 0 []
      N 0 0 0 [1] | N 0 0 0 [1] | V 2 0 0 []
      N 0 0 0 [1] | N 0 0 0 [1] | V 2 0 0 []
      N 0 0 1 [1] | N 0 0 0 [1] | V 2 0 0 []
      N 0 0 1 [12] | N 0 0 0 [1] | V 2 0 0 []
      V 2 0 1 [12] | N 0 0 0 [1] | V 2 0 0 []
      V 2 0 1 [12] | N 0 0 0 [1] | V 2 0 0 []
      V 2 0 1 [12] | N 0 0 0 [1] | V 2 0 0 []
      V 3 0 1 [12] | N 0 0 0 [1] | V 2 0 0 []
      V 3 0 1 [12] | N 0 0 0 [1] | V 2 0 0 []
      V 3 0 1 [12] | N 0 0 0 [1] | V 2 0 0 []
      V 3 0 1 [12] | N 0 0 0 [1] | N 2 2 1 [12]
      V 3 0 1 [12] | N 0 0 0 [1] | N 2 2 1 [123]
      V 3 0 1 [12] | N 2 2 0 [] | N 2 2 1 [123]
      V 3 0 1 [12] | V 3 2 0 [] | N 2 2 1 [123]
      V 3 0 1 [12] | V 3 2 0 [] | N 2 2 1 [123]
      V 3 0 1 [12] | V 3 2 0 [] | N 2 2 1 [123]
      V 3 0 1 [12] | V 3 2 0 [] | N 2 2 1 [123]
      V 3 0 1 [12] | V 3 2 0 [] | N 2 2 1 [123]
      N 3 3 1 [] | V 3 2 0 [] | N 2 2 1 [123]
      N 3 3 1 [] | V 3 2 0 [] | N 3 3 1 []
      """
          .lines()
          .toList();

  /** The number of messages in {@code PublishedRun}. */
  private static final int RUN = 13;

  private final ViewstampedReplicationCode code = new ViewstampedReplicationCode();
  private final Catalog catalog = Catalog.load();
  private final Protocol protocol = catalog.protocol(code.protocol());

  @Test
  void the_state_transfer_of_the_paper_goes_through_the_published_states() throws Exception {
    Map<String, Object> constants =
        Map.of(
            "Rank",
            TlaValue.record(
                Map.of("r1", TlaValue.of(0), "r2", TlaValue.of(1), "r3", TlaValue.of(2))),
            "Client",
            Set.of(new NodeId("c1"), new NodeId("c2"), new NodeId("c3")),
            "Operation",
            Set.of(1, 4, 7));
    Cluster<Message> cluster =
        code.mutant("paper-state-transfer")
            .orElseThrow()
            .cluster()
            .apply(Subjects.constants(constants, Map.of()));
    String text = catalog.scenarios(protocol).get("published-counterexample");

    World<Message> world = cluster.initial();
    List<String> states = new ArrayList<>(List.of(row(world)));
    for (Scenario.Block block : Scenario.parse(Objects.requireNonNull(text)).blocks()) {
      if (block.command().endsWith(")")) {
        world =
            cluster.transitions(world).stream()
                .filter(step -> Scenario.words(step.action()).equals(block.command()))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no step " + block.command()))
                .target();
        states.add(row(world));
      }
    }

    // The two specs divide their steps differently, so each has steps that change none of these
    // values.
    assertThat(states.stream().distinct()).isEqualTo(PUBLISHED.stream().distinct().toList());
  }

  @Test
  void the_fixed_run_of_the_model_leads_to_the_sixteenth_state() throws Exception {
    try (SpecFiles files = catalog.extract(protocol);
        LoadedModel<Message> model = LoadedModel.load(files, protocol.model("published"), code)) {
      Cluster<Message> cluster = model.cluster();
      Set<World<Message>> seen = new HashSet<>();
      Deque<World<Message>> open = new ArrayDeque<>(List.of(cluster.initial()));
      List<String> ends = new ArrayList<>();
      while (!open.isEmpty()) {
        World<Message> world = open.remove();
        if (world.used().equals(RUN)) {
          ends.add(row(world));
        } else if (seen.add(world)) {
          cluster.transitions(world).forEach(step -> open.add(step.target()));
        }
      }

      assertThat(ends).containsOnly(PUBLISHED.get(15));
    }
  }

  private static String row(World<Message> world) {
    return Stream.of("r1", "r2", "r3")
        .map(name -> formatState(ViewstampedReplicationCode.replica(world, new NodeId(name))))
        .collect(joining(" | "));
  }

  /**
   * Formats the state of a replica. Each operation comes from a different client, whose number
   * identifies it.
   */
  private static String formatState(State state) {
    return "%s %d %d %d [%s]"
        .formatted(
            state.status().name().charAt(0),
            state.viewNumber(),
            state.lastNormalView(),
            state.commitNumber(),
            state.log().stream().map(e -> e.client().name().substring(1)).collect(joining()));
  }
}
