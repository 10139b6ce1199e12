----------------------- MODULE MCThreePhaseCommitFree -----------------------
(***************************************************************************)
(* Bounds for the free models and the walks, in which every step of the    *)
(* spec may happen.  They limit only sizes and counts.                     *)
(***************************************************************************)
EXTENDS ThreePhaseCommit, FiniteSets

CONSTANT MaxInFlight        \* how many messages the network holds

Two   == [rm1 |-> 1, rm2 |-> 2]
Three == [rm1 |-> 1, rm2 |-> 2, rm3 |-> 3]
Five  == [rm1 |-> 1, rm2 |-> 2, rm3 |-> 3, rm4 |-> 4, rm5 |-> 5]

InBounds == Cardinality(msgs) <= MaxInFlight
=============================================================================
