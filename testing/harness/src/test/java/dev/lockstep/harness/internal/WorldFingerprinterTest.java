package dev.lockstep.harness.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.conformance.MessageSet;
import dev.lockstep.conformance.Network;
import dev.lockstep.conformance.NodeStatus;
import dev.lockstep.conformance.World;
import dev.lockstep.conformance.Worlds;
import dev.lockstep.core.NodeId;
import dev.lockstep.harness.internal.WorldFingerprinter.Identity;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class WorldFingerprinterTest {

  private static final NodeId A = new NodeId("a");
  private static final List<NodeId> NODES = List.of(A, new NodeId("b"));
  private static final Map<String, String> SWAP = Map.of("a", "b", "b", "a");
  private static final List<String> MESSAGES = List.of("a", "b", "c", "d", "e", "f");

  /** Checkpoints depend on these fingerprints. */
  @Test
  void a_fingerprint_is_that_of_the_whole_world_whichever_neighbour_it_starts_from() {
    long seed = Long.getLong("seed", 1);
    Random random = new Random(seed);
    var identities = new WorldFingerprinter<String>(NODES, List.of(SWAP));
    var structure = new StructuralHasher(List.of(Map.of(), SWAP));
    for (int round = 0; round < 500; round++) {
      World<String> world = world(random);
      long sum = 0;
      for (NodeId node : NODES) {
        sum += HashMixer.of(structure.hash(node, 0), structure.hash(world.status(node), 0));
      }
      long whole =
          HashMixer.of(
              HashMixer.of(sum, structure.hash(world.network(), 0)),
              structure.hash(world.used(), 0));
      Identity own = identities.neighbourhoodOf(world).identity();

      assertThat(own.exact()).as("seed %d, %s", seed, world).isEqualTo(whole);
      assertThat(identities.neighbourhoodOf(world(random)).identity(world))
          .as("seed %d, %s", seed, world)
          .usingRecursiveComparison()
          .isEqualTo(own);
    }
  }

  private static World<String> world(Random random) {
    NodeStatus[] statuses = {new NodeStatus.Up(random.nextInt(3)), new NodeStatus.Down("a")};
    List<String> sent = MESSAGES.stream().filter(message -> random.nextBoolean()).toList();
    Network<String> network = MessageSet.<String>to(message -> NODES).send(A, sent);
    return Worlds.of(NODES, statuses, network, random.nextInt(2));
  }
}
