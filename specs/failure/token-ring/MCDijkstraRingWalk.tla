------------------------- MODULE MCDijkstraRingWalk -------------------------
(***************************************************************************)
(* A sample of the initial states, for a ring that has too many to list.   *)
(***************************************************************************)
EXTENDS DijkstraRing

SomeInit == \E a, b \in Number : counter = [i \in Node |-> (a * i * i + b * i) % K]
=============================================================================
