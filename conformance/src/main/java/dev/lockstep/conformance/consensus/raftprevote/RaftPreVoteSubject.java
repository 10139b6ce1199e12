package dev.lockstep.conformance.consensus.raftprevote;

import dev.lockstep.conformance.Cluster;
import dev.lockstep.conformance.Transition;
import dev.lockstep.conformance.consensus.raft.internal.ExtensionSubject;
import dev.lockstep.conformance.internal.ForwardingFactory;
import dev.lockstep.consensus.raft.Input;
import dev.lockstep.consensus.raft.Message;
import dev.lockstep.core.NodeId;
import dev.lockstep.simulation.Property;
import dev.lockstep.simulation.Span;
import dev.lockstep.simulation.Subject;
import dev.lockstep.simulation.Timer;
import java.util.List;
import java.util.Map;

/**
 * A cluster whose servers ask before they begin an election, and whose leaders look whom they
 * heard, until everybody has what clients asked for.
 *
 * <p>A server stays with its leader for 150 milliseconds without a word, and asks after 150 to 300;
 * a leader looks whom it heard every 200 to 300.
 *
 * @see "RaftPreVote.tla, whose properties are those here"
 */
public final class RaftPreVoteSubject extends ExtensionSubject {

  private static final Timer PATIENCE = Timer.after(Span.ofMillis(150, 150));
  private static final Timer ELECTION = Timer.after(Span.ofMillis(150, 300));
  private static final Timer CHECK = Timer.after(Span.ofMillis(200, 300));

  private static final List<Property<Message>> ADDED =
      List.of(
          Property.invariant("TouchByRole", RaftPreVoteProperties::touchByRole),
          Property.step("PreVotedByQuorum", RaftPreVoteProperties::preVotedByQuorum),
          Property.step("ContentWithLeader", RaftPreVoteProperties::contentWithLeader),
          Property.step("StepsDownInNeed", RaftPreVoteProperties::stepsDownInNeed),
          Property.step("GoesOnInContact", RaftPreVoteProperties::goesOnInContact));

  /** Makes the same subjects as {@link RaftPreVoteBinding}, where the tools find them. */
  public static final class Factory extends ForwardingFactory<Message> {
    public Factory() {
      super(new RaftPreVoteBinding());
    }
  }

  RaftPreVoteSubject(int size) {
    super(new RaftPreVoteBinding(), size, Map.of(), ADDED, "heard", "preVotes", "contacts");
  }

  private RaftPreVoteSubject(RaftPreVoteSubject subject, Cluster<Message> cluster) {
    super(subject, cluster);
  }

  @Override
  public Subject<Message> with(Cluster<Message> other) {
    return new RaftPreVoteSubject(this, other);
  }

  @Override
  public Timer timer(NodeId node, Object input) {
    return switch ((Input) input) {
      case Input.LosePatience ignored -> PATIENCE;
      case Input.AskForPreVotes ignored -> ELECTION;
      case Input.Timeout ignored -> Timer.AT_ONCE;
      case Input.CheckQuorum ignored -> CHECK;
      case Input.StepDown ignored -> CHECK;
      default -> super.timer(node, input);
    };
  }

  /** As in Raft; but what wears out is the patience with a leader, and that before asking. */
  @Override
  public boolean restarts(NodeId node, Object input, Transition<Message> step) {
    return (input instanceof Input.LosePatience || input instanceof Input.AskForPreVotes)
        && super.restarts(node, new Input.Timeout(), step);
  }
}
