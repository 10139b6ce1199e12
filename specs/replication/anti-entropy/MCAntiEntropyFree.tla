-------------------------- MODULE MCAntiEntropyFree -------------------------
(***************************************************************************)
(* Bounds for the free models and the walks, in which every step of the    *)
(* spec may happen.  They limit only sizes and counts.                     *)
(***************************************************************************)
EXTENDS AntiEntropy, FiniteSets

CONSTANTS
  MaxNumber,                \* the last number of a version
  MaxInFlight               \* how many messages the network holds

Three == [r1 |-> 1, r2 |-> 2, r3 |-> 3]
Five  == [r1 |-> 1, r2 |-> 2, r3 |-> 3, r4 |-> 4, r5 |-> 5]

InBounds ==
  /\ Cardinality(msgs) <= MaxInFlight
  /\ \A r \in Replica : \A a \in store[r] : a.number <= MaxNumber
=============================================================================
