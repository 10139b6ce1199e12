------------------------- MODULE MCPrimaryBackupFree ------------------------
(***************************************************************************)
(* Bounds for the free models and the walks, in which every step of the    *)
(* spec may happen.  They limit only sizes and counts.                     *)
(***************************************************************************)
EXTENDS PrimaryBackup, FiniteSets

CONSTANTS
  MaxEpoch,                 \* the last epoch
  MaxLength,                \* how long a log can get
  MaxDown,                  \* how many nodes are down at a time
  MaxInFlight               \* how many messages the network holds

InBounds ==
  /\ Cardinality(msgs) <= MaxInFlight
  /\ Cardinality({n \in Node : ~ up[n]}) <= MaxDown
  /\ view.epoch <= MaxEpoch
  /\ \A n \in Node : Len(log[n]) <= MaxLength
=============================================================================
