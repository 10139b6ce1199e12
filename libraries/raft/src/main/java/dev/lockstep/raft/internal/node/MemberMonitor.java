package dev.lockstep.raft.internal.node;

import dev.lockstep.core.NodeId;
import dev.lockstep.raft.internal.peer.PeerConnections;
import dev.lockstep.raft.internal.replica.Replica;
import dev.lockstep.raft.internal.wire.ClusterMember;
import dev.lockstep.raft.internal.wire.EntryPayload;
import dev.lockstep.raft.internal.wire.MemberReport;
import dev.lockstep.raft.internal.wire.NodeReport;
import dev.lockstep.raft.internal.wire.PeerFrame;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Collects what a node knows about the members for its status, and for changes of the cluster. */
final class MemberMonitor {

  private static final class Contact {
    long nanos;
    long stableIndex;

    /** The latest presence of the peer. An older node sends none. */
    PeerFrame.@Nullable Presence presence;
  }

  private final NodeContext context;
  private final Replica replica;
  private final Readiness readiness;
  private final EntryApplier applier;
  private final Map<NodeId, Contact> contacts = new HashMap<>();
  private boolean isReady;
  private boolean wasToldOfRemoval;
  private NodeReport.@Nullable Details recent;
  private EntryPayload.@Nullable Members recentStableMembers;

  MemberMonitor(NodeContext context, Readiness readiness, EntryApplier applier) {
    this.applier = applier;
    this.context = context;
    this.replica = context.replica();
    this.readiness = readiness;
  }

  void onConnected(NodeId peer) {
    heardFrom(peer);
    sendPresence();
    invalidate();
  }

  void onAlive(NodeId from, PeerFrame.Alive alive) {
    heardFrom(from).stableIndex = alive.stableIndex();
  }

  void onPresence(NodeId from, PeerFrame.Presence presence) {
    Contact contact = heardFrom(from);
    if (!presence.equals(contact.presence)) {
      contact.presence = presence;
      invalidate();
    }
    // A node that was down during its removal never gets the entry.
    wasToldOfRemoval |= presence.isReceiverRemoved();
  }

  void tick() {
    sendPresence();
    invalidate();
  }

  /** Records whether this node is ready, and tells the peers if that has changed. */
  void advance(boolean isReadyNow) {
    if (isReady != isReadyNow) {
      isReady = isReadyNow;
      tick();
    }
  }

  private void sendPresence() {
    context
        .peers()
        .sendPresence(
            isReady,
            replica.isRepairing(),
            replica.stableMembers()::hasRemoved,
            applier.appliedIndex());
  }

  /** Makes the next call of {@link #recentDetails} return current ones. */
  void invalidate() {
    recent = null;
  }

  /**
   * Returns details that are at most one tick old, which is cheap enough to do after each event.
   */
  NodeReport.Details recentDetails() {
    if (recent == null || !Objects.equals(recentStableMembers, replica.stableMembers())) {
      recentStableMembers = replica.stableMembers();
      recent = details();
    }
    return recent;
  }

  NodeReport.Details details() {
    List<MemberReport> members = new ArrayList<>();
    replica.members().voters().forEach(member -> members.add(report(member, true)));
    replica.members().learners().forEach(member -> members.add(report(member, false)));
    members.sort(Comparator.comparing(MemberReport::name));
    boolean isRemoved = wasToldOfRemoval || replica.stableMembers().hasRemoved(context.name());
    return new NodeReport.Details(context.peers().incarnation(), isRemoved, List.copyOf(members));
  }

  /** Returns whether a member is connected, and was heard within an election timeout. */
  boolean isReachable(NodeId name) {
    return wasHeardSince(name, context.tasks().nanos() - context.settings().electionTimeoutNanos());
  }

  /** Returns whether a member is connected, and was heard at or after the given time. */
  boolean wasHeardSince(NodeId name, long nanos) {
    Contact contact = contacts.get(name);
    return name.equals(context.name())
        || (contact != null && contact.nanos - nanos >= 0 && context.peers().isConnected(name));
  }

  private MemberReport report(ClusterMember member, boolean isVoter) {
    PeerConnections peers = context.peers();
    NodeId name = member.name();
    String address = peers.addresses().resolve(member).address();
    if (name.equals(context.name())) {
      return new MemberReport(
          name,
          address,
          "",
          isVoter,
          true,
          isReady,
          replica.isRepairing(),
          lag(replica.lastIndex()),
          OptionalLong.of(0));
    }
    Contact contact = contacts.get(name);
    long match = replica.isLeader() ? replica.state().progress().match(name) : 0;
    if (contact == null) {
      return new MemberReport(
          name, address, "", isVoter, false, false, false, lag(match), OptionalLong.empty());
    }
    long silentNanos = context.tasks().nanos() - contact.nanos;
    boolean isReachable = isReachable(name);
    return new MemberReport(
        name,
        address,
        peers.fallbackInUse(name),
        isVoter,
        isReachable,
        isReachable
            && (contact.presence == null ? readiness.isReady(name) : contact.presence.isReady()),
        contact.presence != null && contact.presence.isRepairing(),
        // A new leader has no acknowledgement from a member that is down.
        lag(Math.max(match, contact.stableIndex)),
        OptionalLong.of(silentNanos));
  }

  private OptionalLong lag(long storedIndex) {
    return replica.isLeader()
        ? OptionalLong.of(Math.max(0, replica.lastIndex() - storedIndex))
        : OptionalLong.empty();
  }

  private Contact heardFrom(NodeId peer) {
    Contact contact = contacts.computeIfAbsent(peer, name -> new Contact());
    contact.nanos = context.tasks().nanos();
    return contact;
  }
}
