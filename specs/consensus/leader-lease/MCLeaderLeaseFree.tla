-------------------------- MODULE MCLeaderLeaseFree -------------------------
(***************************************************************************)
(* Bounds for the free models and the walks, in which every step of the    *)
(* spec may happen.  They limit only sizes and counts.                     *)
(***************************************************************************)
EXTENDS MCLeaderLease, FiniteSets, TLC

CONSTANT MaxInFlight        \* how many messages the network holds

Symmetry == Permutations(Client)

InBounds == Cardinality(msgs) <= MaxInFlight
=============================================================================
