package dev.lockstep.consensus.raft;

import dev.lockstep.core.Action;
import dev.lockstep.core.Step;
import java.util.Collection;
import java.util.List;

/**
 * Reads of a state machine that the caller runs. An entry is handed to it when it is committed, and
 * a read takes its turn behind these entries. So the commit index stands for {@code lastApplied}.
 */
final class ServiceReadIndex extends ReadIndex {

  ServiceReadIndex(Collection<?> reads) {
    super(reads);
  }

  @Override
  protected boolean canApply(State state, Reads mine) {
    return false;
  }

  @Override
  protected boolean canAnswer(Raft raft, State state, Reads mine, Waiting waiting) {
    return super.canAnswer(raft, state, mine.withApplied(state.commitIndex()), waiting);
  }

  @Override
  protected Step<State, Message> answerRead(Raft raft, State state, Reads mine, Waiting waiting) {
    return new Step<>(
        Action.of("AnswerRead", raft.i(), waiting.read(), state.commitIndex()),
        state.remembering(mine, mine.without(waiting)),
        List.of());
  }
}
