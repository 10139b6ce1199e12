----------------------------- MODULE MCPaxosFree ----------------------------
(***************************************************************************)
(* Bounds for the free models and the walks, in which every step of the    *)
(* spec may happen.  They limit only sizes and counts.                     *)
(***************************************************************************)
EXTENDS Paxos, TLC

CONSTANTS
  MaxBallot,                \* the last ballot
  MaxDown,                  \* how many processes are down at a time
  MaxInFlight               \* how many messages the network holds

Three == [s1 |-> 1, s2 |-> 2, s3 |-> 3]
Four  == [s1 |-> 1, s2 |-> 2, s3 |-> 3, s4 |-> 4]
Five  == [s1 |-> 1, s2 |-> 2, s3 |-> 3, s4 |-> 4, s5 |-> 5]

Symmetry == Permutations(Value)

InBounds ==
  /\ Cardinality(msgs) <= MaxInFlight
  /\ Cardinality(Server \ Running) <= MaxDown
  /\ \A i \in Server : maxBal[i] <= MaxBallot
=============================================================================
