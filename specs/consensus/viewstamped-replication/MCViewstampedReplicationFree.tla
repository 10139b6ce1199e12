-------------------- MODULE MCViewstampedReplicationFree --------------------
(***************************************************************************)
(* Free models: they begin in the initial state, and any replica may take  *)
(* any step.                                                               *)
(*                                                                         *)
(* Most states differ only in old messages.  So the network has a          *)
(* capacity: while more than MaxInFlight messages are in it, the next step *)
(* loses one of them, whichever.  A message that stays can still arrive    *)
(* twice, or views later.                                                  *)
(***************************************************************************)
EXTENDS MCViewstampedReplication

CONSTANTS
  MaxInFlight,              \* how many messages the network keeps
  MaxCrashing               \* how many replicas ever crash

Four == [r1 |-> 0, r2 |-> 1, r3 |-> 2, r4 |-> 3]

\* Patterns that every message matches.
Everything == {[to |-> node] : node \in Replica \cup Client}

-----------------------------------------------------------------------------
MayRequestAny(c, op) == requestNumber[c] < MaxRequests

Crashing == Failed \cup {r \in Replica : nonce[r] > 0}

MayCrashAny(r) == MayCrashFew(r) /\ Cardinality(Crashing \cup {r}) <= MaxCrashing

WithinCapacity == Cardinality(msgs) <= MaxInFlight

FreeNext ==
  \/ WithinCapacity /\ Next
  \/ ~ WithinCapacity /\ \E m \in msgs : LoseMessage(m)

\* The comparison with the code takes these bounds only as a constraint on states.
WithinBounds == WithinCapacity /\ Cardinality(Crashing) <= MaxCrashing
=============================================================================
