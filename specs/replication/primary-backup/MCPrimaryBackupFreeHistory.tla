--------------------- MODULE MCPrimaryBackupFreeHistory ---------------------
(***************************************************************************)
(* The free models with the history that the refinement needs.             *)
(***************************************************************************)
EXTENDS MCPrimaryBackupFree, PrimaryBackupHistory

\* The step that leaves the bounds is checked too.
ClientsInReach == (1..MaxEpoch) \X (1..(MaxLength + 1))

\* Each request without an answer multiplies what the register can be.
HistoryInBounds == InBounds /\ Cardinality({c \in Client : asked[c] # {}}) <= 4
=============================================================================
