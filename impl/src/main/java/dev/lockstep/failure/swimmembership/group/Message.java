package dev.lockstep.failure.swimmembership.group;

import dev.lockstep.core.NodeId;
import dev.lockstep.failure.swimmembership.Rumour;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;

/** What members send to each other. Immutable, and ordered for whoever keeps messages. */
public sealed interface Message extends Comparable<Message> {

  /** Returns the sender. */
  NodeId from();

  /** Returns the receiver. */
  NodeId to();

  /** Returns what the sender says of some members. */
  Map<NodeId, Rumour> gossip();

  /** A message of a probe or a join. */
  sealed interface OfProbe extends Message {

    /** Returns to which one it belongs. */
    ProbeId id();
  }

  /** Asker or helper to target: are you there? */
  record Ping(NodeId from, NodeId to, ProbeId id, Map<NodeId, Rumour> gossip) implements OfProbe {

    /** Copies the gossip. */
    public Ping {
      gossip = Collections.unmodifiableSortedMap(new TreeMap<>(gossip));
    }
  }

  /** Asker to helper: please ping the target for me. */
  record PingReq(NodeId from, NodeId to, ProbeId id, Map<NodeId, Rumour> gossip)
      implements OfProbe {

    /** Copies the gossip. */
    public PingReq {
      gossip = Collections.unmodifiableSortedMap(new TreeMap<>(gossip));
    }
  }

  /** The answer of the target, on its way back to the asker. */
  record Ack(NodeId from, NodeId to, ProbeId id, Map<NodeId, Rumour> gossip) implements OfProbe {

    /** Copies the gossip. */
    public Ack {
      gossip = Collections.unmodifiableSortedMap(new TreeMap<>(gossip));
    }
  }

  /** The sender has left, and the gossip is its death. */
  record Goodbye(NodeId from, NodeId to, Map<NodeId, Rumour> gossip) implements Message {

    /** Copies the gossip. */
    public Goodbye {
      gossip = Collections.unmodifiableSortedMap(new TreeMap<>(gossip));
    }
  }

  @Override
  default int compareTo(Message other) {
    return equals(other)
        ? 0
        : Comparator.comparing(Message::from)
            .thenComparing(Message::to)
            .thenComparing(Message::toString)
            .compare(this, other);
  }
}
