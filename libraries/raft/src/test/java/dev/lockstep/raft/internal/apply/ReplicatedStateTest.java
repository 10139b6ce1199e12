package dev.lockstep.raft.internal.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.consensus.raft.Snapshot;
import dev.lockstep.raft.internal.wire.CallResult;
import dev.lockstep.raft.internal.wire.ClientFrame;
import dev.lockstep.raft.internal.wire.ClientOperation;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ReplicatedStateTest {

  private int applied;
  private int resultBytes = 1;
  private ReplicatedState state = fresh(2);

  @Test
  void a_retried_batch_gets_its_original_result_even_after_a_snapshot() throws IOException {
    open();
    byte[] first = submit(1, 1, 1).encode();
    submit(1, 2, 1);
    restore();
    assertThat(submit(1, 1, 1).encode()).isEqualTo(first);
    assertThat(applied).isEqualTo(2);
  }

  @Test
  void a_batch_waits_for_an_earlier_one_unless_the_client_has_abandoned_that_one() {
    open();
    assertThat(submit(1, 2, 1)).isInstanceOf(ClientFrame.Retry.class);
    assertThat(outcome(submit(1, 2, 2))).isEqualTo(CallResult.Outcome.DONE);
    submit(1, 1, 1);
    assertThat(applied).isOne();
  }

  @Test
  void a_snapshot_keeps_the_order_in_which_sessions_expire() throws IOException {
    open();
    open();
    submit(1, 1, 1);
    restore();
    open();
    assertThat(submit(2, 1, 1)).isInstanceOf(ClientFrame.SessionExpired.class);
    submit(1, 2, 2);
    submit(3, 1, 1);
    assertThat(applied).isEqualTo(3);
  }

  @Test
  void large_results_are_forgotten_but_their_commands_are_not_applied_again() {
    state = fresh(100);
    resultBytes = CallResult.MAX_BYTES;
    open();
    submit(1, 1, 1);
    assertThat(outcome(submit(1, 2, 1))).isEqualTo(CallResult.Outcome.DONE);
    assertThat(outcome(submit(1, 2, 1))).isEqualTo(CallResult.Outcome.UNKNOWN);
    for (int session = 2; session <= 8; session++) {
      open();
      submit(session, 1, 1);
    }
    assertThat(submit(1, 1, 1)).isInstanceOf(ClientFrame.SessionExpired.class);
    assertThat(applied).isEqualTo(9);
  }

  private void open() {
    state.apply(
        1,
        new ClientFrame.Request(ClientOperation.OPEN_SESSION, 1, 0, 0, 0, List.of()),
        answer -> {});
  }

  private ClientFrame submit(long session, long sequence, long firstOpen) {
    List<ClientFrame> answers = new ArrayList<>();
    state.apply(
        2,
        new ClientFrame.Request(
            ClientOperation.SUBMIT, 1, session, sequence, firstOpen, List.of(new byte[0])),
        answers::add);
    assertThat(answers).hasSize(1);
    return answers.getFirst();
  }

  private static CallResult.Outcome outcome(ClientFrame reply) {
    return ((ClientFrame.Reply) reply).results().getFirst().outcome();
  }

  private void restore() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    state.snapshot().writeTo(out);
    state = fresh(2);
    state.restore(new ByteArrayInputStream(out.toByteArray()), () -> {});
  }

  private ReplicatedState fresh(int sessions) {
    return new ReplicatedState(new CountingApplication(), 0, sessions, 1_000, () -> 0);
  }

  private final class CountingApplication implements InternalStateMachine {
    @Override
    public byte[] apply(byte[] command, long entryIndex, int offset) {
      applied++;
      return query(command);
    }

    @Override
    public byte[] query(byte[] query) {
      return Arrays.copyOf(new byte[] {(byte) applied}, resultBytes);
    }

    @Override
    public Snapshot snapshot() {
      int now = applied;
      return out -> out.write(now);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      applied = in.read();
    }
  }
}
