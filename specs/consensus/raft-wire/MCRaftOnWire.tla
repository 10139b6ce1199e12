---------------------------- MODULE MCRaftOnWire ----------------------------
(* RaftOnWire within the bounds of Raft's free models. *)
EXTENDS RaftOnWire, MCRaftFree

CONSTANT MaxWaiting         \* with more messages in the outbox, one of them is sent next

MCOnWireNext ==
  \/ Cardinality(outbox) <= MaxWaiting /\ FreeNext /\ Post
  \/ \E m \in outbox : Transmit(m)

MCOnWireSpec == OnWireInit /\ [][MCOnWireNext]_<<vars, outbox, lacking, wireVars>>

\* For random search: no limit on messages, and a new leader gets to commit.
SteadyOnWireNext ==
  \/ Cardinality(outbox) <= MaxWaiting /\ Next /\ Steady /\ Post
  \/ \E m \in outbox : Transmit(m)

SteadyOnWireSpec == OnWireInit /\ [][SteadyOnWireNext]_<<vars, outbox, lacking, wireVars>>

\* For a twin: a Raft that RaftWire must not allow.
AnyServers(i, servers) == TRUE
=============================================================================
