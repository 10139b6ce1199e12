package dev.lockstep.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.core.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What models cannot show: names that nobody listed, long logs, and messages of other cores. */
class RaftServiceTest {

  private static final NodeId A = new NodeId("a");
  private static final NodeId NEW = new NodeId("b@127.0.0.1:7002");

  private final RaftService core = new RaftService(A, List.of(A));

  @Test
  void any_name_but_nobody_can_join() {
    State leader =
        after(
            core.initial(),
            new Input.AskForPreVotes(),
            new Input.Timeout(),
            new Input.Lead(),
            new Input.Commit());

    State grown =
        after(
            leader,
            new Input.AddLearner(NEW),
            new Input.Commit(),
            new Input.Replicate(NEW, 0, 2),
            new Input.Received(new Message.Appended(1, NEW, A, 2)),
            new Input.PromoteLearner(NEW));

    assertThat(core.configuration(grown.log()).voters()).containsExactly(A, NEW);
    assertThat(core.step(leader, new Input.AddLearner(Raft.NOBODY))).isEmpty();
  }

  @Test
  void hints_are_those_of_plain_raft() {
    Raft plain = new Raft(A, List.of(A), List.of(), 1);
    Log log = Log.startingWith(new Snapshot(5, 2, List.of()));
    for (int n = 6; n < 200; n++) {
      log = log.append(new Entry((long) Math.sqrt(n), n));
    }

    for (long prev = 5; prev <= 201; prev++) {
      assertThat(core.hint(log, prev)).as("at %d", prev).isEqualTo(plain.hint(log, prev));
    }
  }

  @Test
  void a_part_of_a_snapshot_is_ignored() {
    Message part = new Message.InstallSnapshot(1, NEW, A, 3, 1, 0, List.of(), false);

    assertThat(core.step(core.initial(), new Input.Received(part))).isEmpty();
  }

  private State after(State start, Input... inputs) {
    State state = start;
    for (Input input : inputs) {
      state = core.step(state, input).orElseThrow().state();
    }
    return state;
  }
}
