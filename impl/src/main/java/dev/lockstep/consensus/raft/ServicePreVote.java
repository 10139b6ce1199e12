package dev.lockstep.consensus.raft;

import dev.lockstep.consensus.raft.Message.Refused;
import dev.lockstep.consensus.raft.Message.RequestVote;
import dev.lockstep.core.Action;
import dev.lockstep.core.Step;
import java.util.List;
import java.util.Optional;

/** Pre-vote and check quorum beside transfers, changes of the voters and slow snapshots. */
final class ServicePreVote extends PreVote {

  private final Membership membership;

  ServicePreVote(Membership membership) {
    this.membership = membership;
  }

  @Override
  public boolean allows(Raft raft, State state, Touch mine, Input input) {
    return switch (input) {
      // The candidate has the pre-votes of a quorum, or its leader told it to stand.
      case Input.Received(RequestVote ignored) -> true;
      case Input.StepDown() ->
          !isInContact(raft, state, mine) || membership.isRetired(raft.i(), state);
      default -> super.allows(raft, state, mine, input);
    };
  }

  @Override
  public Optional<Step<State, Message>> step(Raft raft, State state, Touch mine, Input input) {
    if (input instanceof Input.Received(Refused m)
        && Raft.isCurrent(state, m, Role.LEADER)
        && m.prevIndex() != state.progress().next(m.from()) - 1) {
      return Optional.of(noteContact(raft, state, mine, m));
    }
    return super.step(raft, state, mine, input);
  }

  /**
   * A follower refuses all heartbeats until its snapshot has arrived, but it is there.
   *
   * @see "RaftService.tla, NoteContact"
   */
  private static Step<State, Message> noteContact(Raft raft, State state, Touch mine, Refused m) {
    return new Step<>(
        Action.of("NoteContact", raft.i(), m),
        state.remembering(mine, mine.withContacts(with(mine.contacts(), m.from()))),
        List.of());
  }
}
