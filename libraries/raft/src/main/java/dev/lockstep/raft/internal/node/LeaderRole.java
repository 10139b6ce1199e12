package dev.lockstep.raft.internal.node;

import static java.util.Objects.requireNonNull;

import dev.lockstep.consensus.raft.Input;
import dev.lockstep.core.NodeId;
import dev.lockstep.raft.internal.replica.Replica;
import dev.lockstep.raft.internal.runtime.NodeSettings;
import dev.lockstep.raft.internal.wire.CallResult;
import dev.lockstep.raft.internal.wire.ClusterMember;
import dev.lockstep.raft.internal.wire.NodeReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state and the components that a node has only while it is the leader. An instance lasts for
 * one term.
 */
final class LeaderRole {

  private static final Logger LOG = LoggerFactory.getLogger(LeaderRole.class);
  private static final int MAX_ADMINISTRATIVE_BYTES = 1 << 20;

  private final NodeContext context;
  private final Replica replica;
  private final EntryApplier applier;
  private final Supplier<NodeReport> status;
  private final ProposalQueue proposals;
  private final ReadQueue reads;
  private final ClusterChangeHandler changes;
  private final Map<NodeId, FollowerReplicator> replicators = new LinkedHashMap<>();
  private long ticks;

  LeaderRole(
      NodeContext context,
      EntryApplier applier,
      Readiness readiness,
      MemberMonitor monitor,
      Supplier<NodeReport> status) {
    this.context = context;
    this.replica = context.replica();
    this.applier = applier;
    this.status = status;
    this.proposals = new ProposalQueue(context, applier);
    this.changes = new ClusterChangeHandler(context, readiness, monitor);
    this.reads = new ReadQueue(context, this::onLeadershipConfirmed, this::onReadIndexGranted);
  }

  /** Queues a request, and returns false if too many requests are already waiting. */
  boolean offer(PendingRequest request) {
    return switch (request.operation()) {
      case OPEN_SESSION, SUBMIT -> proposals.offer(request);
      case STATUS, CHANGE -> reads.offer(request, MAX_ADMINISTRATIVE_BYTES);
      case QUERY -> reads.offer(request, context.limits().queueBytes() - applier.queryBytes());
    };
  }

  Optional<FollowerReplicator> replicator(NodeId follower) {
    return Optional.ofNullable(replicators.get(follower));
  }

  List<ClusterMember> joiningMembers() {
    return changes.joiningMembers();
  }

  /** Sets the members to which the log is replicated from now on. */
  void replicateTo(List<ClusterMember> members) {
    for (NodeId name : List.copyOf(replicators.keySet())) {
      if (ClusterMember.find(members, name).isEmpty()) {
        requireNonNull(replicators.remove(name)).close();
      }
    }
    for (ClusterMember member : members) {
      if (!member.name().equals(context.name())) {
        replicators.computeIfAbsent(member.name(), name -> new FollowerReplicator(context, name));
      }
    }
  }

  /** Returns the index up to which no connected follower needs entries. */
  long discardableIndex() {
    long discardableIndex = Long.MAX_VALUE;
    for (FollowerReplicator replicator : replicators.values()) {
      discardableIndex = Math.min(discardableIndex, replicator.discardableIndex());
    }
    return discardableIndex;
  }

  void tick() {
    ticks++;
    changes.tick();
    if (!replica.isStalled()) {
      replicators.values().forEach(FollowerReplicator::tick);
      reads.tick();
    }
  }

  void advance() {
    boolean waitsForLearner = promoteLearners();
    if (replica.state().commitIndex() < replica.lastIndex()) {
      replica.step(new Input.Commit());
    }
    reads.advance();
    changes.advance();
    if (!waitsForLearner && !changes.isTransferring()) {
      proposals.advance();
    }
    replicate();
    if (replica.core().isRetired(replica.state())) {
      replicators.values().forEach(FollowerReplicator::tick);
      replica.step(new Input.StepDown());
    }
  }

  /**
   * Lets each replicator send its entries. A commit needs only a majority, so the voters that are
   * furthest ahead get each entry at once, and the other voters get several entries together.
   */
  private void replicate() {
    Set<NodeId> voters = replica.members().configuration().voters();
    int needed = voters.size() / 2 + (voters.contains(context.name()) ? 0 : 1);
    for (FollowerReplicator replicator : replicatorsByProgress()) {
      if (voters.contains(replicator.follower())) {
        replicator.advance(needed > 0 || changes.isTransferring());
        needed--;
      } else {
        // A learner is promoted only when it has caught up.
        replicator.advance(true);
      }
    }
  }

  private List<FollowerReplicator> replicatorsByProgress() {
    List<FollowerReplicator> sorted = new ArrayList<>(replicators.values());
    sorted.sort(Comparator.comparingLong(FollowerReplicator::matchIndex).reversed());
    return sorted;
  }

  void close() {
    replicators.values().forEach(FollowerReplicator::close);
    applier.forgetCallers();
  }

  /**
   * Promotes each learner that has caught up to a voter, and returns whether new commands should
   * wait. Under load, a learner may always be slightly behind. So once per election timeout,
   * commands wait for up to one tick to let it catch up.
   */
  private boolean promoteLearners() {
    boolean waits = false;
    for (NodeId learner : replica.members().configuration().learners()) {
      if (replicator(learner).filter(FollowerReplicator::isAlmostCaughtUp).isPresent()) {
        if (replica.step(new Input.PromoteLearner(learner))) {
          LOG.info("{} makes {} a voter", context.name(), learner);
        } else {
          waits = ticks % NodeSettings.TICKS_PER_TIMEOUT == 0;
        }
      }
    }
    return waits;
  }

  /** Encodes the status. An older client sends an empty item, and could not read the details. */
  private byte[] encodeStatus(PendingRequest request) {
    boolean wantsDetails = request.request().items().stream().anyMatch(item -> item.length > 0);
    return wantsDetails ? status.get().encode() : status.get().status().encode();
  }

  private void onReadIndexGranted(NodeId follower, long index) {
    replicator(follower).ifPresent(replicator -> replicator.announceCommit(index));
  }

  private void onLeadershipConfirmed(List<PendingRequest> requests) {
    List<PendingRequest> queries = new ArrayList<>();
    for (PendingRequest request : requests) {
      switch (request.operation()) {
        case STATUS -> request.reply(CallResult.done(encodeStatus(request)));
        case CHANGE -> changes.add(request);
        default -> queries.add(request);
      }
    }
    applier.query(replica.state().commitIndex(), queries);
  }
}
