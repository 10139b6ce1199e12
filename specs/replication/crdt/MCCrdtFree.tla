----------------------------- MODULE MCCrdtFree -----------------------------
(***************************************************************************)
(* Bounds for the free models and the walks, in which every step of the    *)
(* spec may happen.  They limit only sizes and counts.                     *)
(***************************************************************************)
EXTENDS Crdt, TLC

CONSTANTS
  MaxUpdates,               \* how many updates all users make together
  MaxInFlight               \* how many messages the network holds

Symmetry == Permutations(Replica) \cup Permutations(Item)

UpdatesOf(r) == counter[r].up[r] + counter[r].down[r] + items[r].clock[r]

InBounds ==
  /\ Cardinality(msgs) <= MaxInFlight
  /\ Sum([r \in Replica |-> UpdatesOf(r)]) <= MaxUpdates
=============================================================================
