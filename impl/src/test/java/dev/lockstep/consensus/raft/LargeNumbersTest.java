package dev.lockstep.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.core.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests Raft with very large terms and indexes. Models and simulated runs have only small ones, so
 * they would not detect a comparison of boxed numbers by identity, or a cast to {@code int}.
 */
class LargeNumbersTest {

  private static final List<NodeId> SERVER = Stream.of("s1", "s2", "s3").map(NodeId::new).toList();
  private static final int RUNS = 50;
  private static final int STEPS = 600;
  private static final int BATCH = 3;

  @Test
  @Tag("ci")
  void cluster_with_large_terms_and_indexes_behaves_like_a_new_cluster() {
    int committed = 0;
    for (int seed = 0; seed < RUNS; seed++) {
      RandomCluster young = new RandomCluster(0, seed);
      RandomCluster old = new RandomCluster(5_000_000_000L, seed);
      for (int step = 0; step < STEPS; step++) {
        young.step();
        old.step();
        assertThat(old.view()).as("seed %d, step %d", seed, step).isEqualTo(young.view());
      }
      committed += young.states.stream().anyMatch(state -> state.commitIndex() > 2) ? 1 : 0;
    }
    assertThat(committed).as("runs that commit more than two entries").isGreaterThan(RUNS / 2);
  }

  /** A randomly driven cluster whose initial term and snapshot index are both {@code past}. */
  private static final class RandomCluster {

    private final long past;
    private final Random random;
    private final List<Raft> cores = new ArrayList<>();
    private final List<State> states = new ArrayList<>();
    private final List<Message> inFlight = new ArrayList<>();

    RandomCluster(long past, long seed) {
      this.past = past;
      this.random = new Random(seed);
      Log log = Log.startingWith(new Snapshot(past, past, List.of()));
      for (NodeId i : SERVER) {
        Raft core = new Raft(i, SERVER, List.of(), BATCH);
        cores.add(core);
        states.add(core.restart(new Disk(past, Raft.NOBODY, log)).state());
      }
    }

    /**
     * Takes a random step at a random server. Most steps deliver a message, which sometimes stays
     * in flight as a duplicate.
     */
    void step() {
      int i = random.nextInt(SERVER.size());
      State state = states.get(i);
      int kind = random.nextInt(100);
      if (kind == 0) {
        take(i, new Input.Timeout());
      } else if (kind == 1) {
        states.set(i, cores.get(i).restart(cores.get(i).durable(state)).state());
      } else if (kind < 5) {
        take(i, new Input.Request("v" + random.nextInt()));
      } else if (kind < 25) {
        NodeId j = SERVER.get(random.nextInt(SERVER.size()));
        long prev = Math.max(past, state.progress().next(j) - 1) + random.nextInt(2);
        long rest = Math.max(0, state.log().lastIndex() - prev);
        take(i, new Input.Replicate(j, prev, (int) Math.min(BATCH, rest)));
      } else if (!inFlight.isEmpty()) {
        int position = random.nextInt(inFlight.size());
        Message message =
            random.nextInt(10) == 0 ? inFlight.get(position) : inFlight.remove(position);
        take(SERVER.indexOf(message.to()), new Input.Received(message));
      }
      for (int each = 0; each < SERVER.size(); each++) {
        take(each, new Input.Lead());
        take(each, new Input.Commit());
      }
    }

    private void take(int i, Input input) {
      cores
          .get(i)
          .step(states.get(i), input)
          .ifPresent(
              step -> {
                states.set(i, step.state());
                inFlight.addAll(step.messages());
              });
    }

    /** Returns the observable state, with terms and indexes relative to their initial value. */
    List<Object> view() {
      List<Object> view = new ArrayList<>();
      for (State state : states) {
        view.add(state.role());
        view.add(state.currentTerm() - past);
        view.add(state.disk().votedFor());
        view.add(state.votesGranted());
        view.add(state.commitIndex() - past);
        state.log().entries().forEach(e -> view.add(new Entry(e.term() - past, e.value())));
        for (NodeId j : SERVER) {
          view.add(Math.max(state.progress().next(j) - past, 1));
          view.add(Math.max(state.progress().match(j) - past, 0));
        }
      }
      view.add(inFlight.size());
      return view;
    }
  }
}
