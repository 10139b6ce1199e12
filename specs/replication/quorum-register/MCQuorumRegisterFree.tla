------------------------ MODULE MCQuorumRegisterFree ------------------------
(***************************************************************************)
(* Bounds for the free models and the walks, in which every step of the    *)
(* spec may happen.  They limit only sizes and counts.                     *)
(***************************************************************************)
EXTENDS QuorumRegister, TLC

CONSTANTS
  MaxOperations,            \* how many operations all clients begin together
  MaxDown,                  \* how many replicas are down at a time
  MaxInFlight               \* how many messages the network holds

One   == [c1 |-> 1]
Two   == [c1 |-> 1, c2 |-> 2]
Three == [c1 |-> 1, c2 |-> 2, c3 |-> 3]

Symmetry == Permutations(Replica)

InBounds ==
  /\ Cardinality(msgs) <= MaxInFlight
  /\ Cardinality({r \in Replica : ~ up[r]}) <= MaxDown
  /\ Cardinality(UNION {{c} \X (1..id[c]) : c \in Client}) <= MaxOperations
=============================================================================
