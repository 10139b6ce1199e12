-------------------------- MODULE MCPaxosCommitFree -------------------------
(***************************************************************************)
(* Bounds for the free models and the walks, in which every step of the    *)
(* spec may happen.  They limit only sizes and counts.                     *)
(***************************************************************************)
EXTENDS PaxosCommit

CONSTANTS
  MaxBallot,                \* the last ballot
  MaxDown,                  \* how many processes are down at a time
  MaxInFlight               \* how many messages the network holds

One   == [tm1 |-> 1]
Two   == [tm1 |-> 1, tm2 |-> 2]
Three == [tm1 |-> 1, tm2 |-> 2, tm3 |-> 3]

Down ==
  Cardinality({r \in RM : rmState[r] = "crashed"})
    + Cardinality(Leader \ LeadersUp) + Cardinality(Acceptor \ AcceptorsUp)

InBounds ==
  /\ Cardinality(msgs) <= MaxInFlight
  /\ Down <= MaxDown
  /\ \A l \in Leader : tmBallot[l] <= MaxBallot
=============================================================================
