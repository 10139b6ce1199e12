-------------------------- MODULE MCReconcilerFree --------------------------
(***************************************************************************)
(* The bounds of the free models, in which every fault can happen at any   *)
(* time.                                                                   *)
(***************************************************************************)
EXTENDS MCReconciler, FiniteSets

CONSTANTS
  MaxRevision,              \* how often the store changes
  MaxCall,                  \* how many requests the controller makes
  MaxInFlight               \* how many messages are in flight, at most

WithinBounds ==
  /\ store.revision <= MaxRevision
  /\ call <= MaxCall
  /\ Cardinality(msgs) <= MaxInFlight

=============================================================================
