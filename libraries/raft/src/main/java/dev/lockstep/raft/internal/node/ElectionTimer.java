package dev.lockstep.raft.internal.node;

import dev.lockstep.consensus.raft.Input;
import dev.lockstep.consensus.raft.Raft;
import dev.lockstep.core.NodeId;
import dev.lockstep.raft.internal.replica.Replica;
import dev.lockstep.raft.internal.runtime.NodeSettings;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The election timer, and the timer with which a leader periodically checks that it still has a
 * quorum. The timers only choose when the Raft core gets an input. The core decides what happens.
 */
final class ElectionTimer {

  private static final Logger LOG = LoggerFactory.getLogger(ElectionTimer.class);

  /**
   * The time for which a node that is not ready leaves the election to others. It stands after
   * that, because it may be the only one whose log is recent enough to win.
   */
  private static final int DEFERRAL_TICKS = 5 * NodeSettings.TICKS_PER_TIMEOUT;

  private final NodeContext context;
  private final Replica replica;
  private final Readiness readiness;
  private final Set<NodeId> followers = new HashSet<>();
  private NodeId leader = Raft.NOBODY;
  private long term;
  private int ticks = NodeSettings.TICKS_PER_TIMEOUT;
  private long leaderlessTicks;
  private boolean isPreVoteScheduled;

  ElectionTimer(NodeContext context, Readiness readiness) {
    this.readiness = readiness;
    this.context = context;
    this.replica = context.replica();
    this.term = replica.state().currentTerm();
  }

  /**
   * Returns the leader that this node has recently heard from (or this node itself), or {@code
   * Raft.NOBODY}.
   */
  NodeId leader() {
    return leader;
  }

  /**
   * Records that the node {@code from} regards a node, possibly itself, as the leader of a term.
   */
  void onHeardFrom(NodeId from, long senderTerm, NodeId senderLeader) {
    if (senderTerm != term) {
      return;
    }
    if (senderLeader.equals(context.name())) {
      followers.add(from);
    } else if (senderLeader.equals(from)) {
      ticks = 0;
      setLeader(from);
    }
  }

  /**
   * Becomes a candidate if there are enough pre-votes, and the leader if there are enough votes.
   */
  void countVotes() {
    replica.step(new Input.Timeout());
    replica.step(new Input.Lead());
    syncWithCore();
  }

  /** Resets the timer and the known leader if the core's term or role has changed. */
  void syncWithCore() {
    if (term != replica.state().currentTerm()
        || replica.isLeader() != leader.equals(context.name())) {
      term = replica.state().currentTerm();
      ticks = 0;
      followers.clear();
      setLeader(replica.isLeader() ? context.name() : Raft.NOBODY);
    }
  }

  void tick() {
    leaderlessTicks = leader.equals(Raft.NOBODY) ? leaderlessTicks + 1 : 0;
    if (++ticks <= NodeSettings.TICKS_PER_TIMEOUT) {
      return;
    }
    if (replica.isLeader()) {
      checkQuorum();
    } else if (!isPreVoteScheduled) {
      setLeader(Raft.NOBODY);
      replica.step(new Input.LosePatience());
      isPreVoteScheduled = true;
      context
          .tasks()
          .schedule(
              context.random().nextLong(context.settings().electionTimeoutNanos()),
              this::startPreVote);
    }
  }

  private void checkQuorum() {
    followers.removeIf(follower -> !context.peers().isConnected(follower));
    followers.add(context.name());
    // The core's acknowledgements wait for the disks, but Alive frames do not. A quorum of Alive
    // frames therefore keeps the leader in office while disks are slow.
    boolean alive =
        !replica.isStalled() && replica.core().isQuorum(replica.state(), followers::contains);
    if (!replica.step(new Input.CheckQuorum()) && !alive && replica.step(new Input.StepDown())) {
      LOG.warn(
          "{} steps down: {}",
          context.name(),
          replica.isStalled() ? "its disk does not answer" : "it has not heard from a majority");
    }
    followers.clear();
    ticks = 0;
    syncWithCore();
  }

  private void startPreVote() {
    isPreVoteScheduled = false;
    if (ticks > NodeSettings.TICKS_PER_TIMEOUT
        && !replica.isSaving()
        && !defersToOthers()
        && replica.step(new Input.AskForPreVotes())) {
      ticks = NodeSettings.TICKS_PER_TIMEOUT / 2;
      countVotes();
    }
  }

  private boolean defersToOthers() {
    return !readiness.isReady()
        && leaderlessTicks <= DEFERRAL_TICKS
        && !readiness.readyVoters().isEmpty();
  }

  private void setLeader(NodeId newLeader) {
    if (!newLeader.equals(leader) && !newLeader.equals(Raft.NOBODY)) {
      LOG.info("{}: the leader of term {} is {}", context.name(), term, newLeader);
    }
    leader = newLeader;
  }
}
