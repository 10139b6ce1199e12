package dev.lockstep.partitioning.shardmigration;

import dev.lockstep.core.NodeId;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/** What stores and clients send to each other. Immutable. */
public sealed interface Message extends Comparable<Message> {

  /** Returns the sender. */
  NodeId from();

  /** Returns the receiver. */
  NodeId to();

  /** Orders messages by their type, and within it by their text. */
  @Override
  default int compareTo(Message other) {
    if (!getClass().equals(other.getClass())) {
      return getClass().getName().compareTo(other.getClass().getName());
    }
    return equals(other) ? 0 : toString().compareTo(other.toString());
  }

  /** A client asks for an operation. A retry has the same number. */
  record Request(NodeId from, NodeId to, int number, Operation op) implements Message {}

  /** The operation has ended. The value is 0 for a write, and for a key that was never written. */
  record Answer(NodeId from, NodeId to, int number, int val) implements Message {}

  /** The sender has given the shard away. */
  record Moved(NodeId from, NodeId to, Assignment route) implements Message {}

  /** A message between donor and recipient. */
  sealed interface OfMigration extends Message {

    /** Returns the number of the migration. */
    int epoch();
  }

  /** A message that a store refuses when it has left the migration. */
  sealed interface Question extends OfMigration {}

  /** The donor sends one key. */
  record Copy(NodeId from, NodeId to, int epoch, Key key, Item item) implements Question {}

  /** The recipient has this version of the key or a newer one, perhaps only in memory. */
  record Copied(NodeId from, NodeId to, int epoch, Key key, int version) implements OfMigration {}

  /** The copy is complete, and contains the writes of each client up to this number. */
  record Prepare(NodeId from, NodeId to, int epoch, Map<NodeId, Integer> applied)
      implements Question {

    /** Copies the numbers. */
    public Prepare {
      applied = Collections.unmodifiableSortedMap(new TreeMap<>(applied));
    }
  }

  /** The recipient has the copy on disk, and keeps it until it knows the decision. */
  record Prepared(NodeId from, NodeId to, int epoch) implements OfMigration {}

  /** The donor has cut over. */
  record Commit(NodeId from, NodeId to, int epoch) implements OfMigration {}

  /** The recipient knows of the cut-over. */
  record Done(NodeId from, NodeId to, int epoch) implements OfMigration {}

  /** The recipient asks whether the donor has given up. */
  record Inquiry(NodeId from, NodeId to, int epoch) implements Question {}

  /** The sender has left the migration for good. */
  record Refused(NodeId from, NodeId to, int epoch) implements OfMigration {}
}
