------------------------- MODULE MCPrimaryBackupWalk ------------------------
(***************************************************************************)
(* Models for random search ("walks") that also maintain the history       *)
(* variables of PrimaryBackupProof, so that they can check all invariants  *)
(* of the proof.                                                           *)
(***************************************************************************)
EXTENDS MCPrimaryBackupFree, PrimaryBackupProof

ProofSpec ==
  /\ Init /\ PastInit /\ RequestInit
  /\ [][Next /\ PastNext /\ UNCHANGED requestVars]_<<vars, pastVars, requestVars>>

\* The epochs and log indexes that these models can reach. Both sets go one
\* beyond the bounds, because TLC also checks the step that exceeds the bounds.
EpochsInReach  == 1..(MaxEpoch + 1)
IndexesInReach == 1..(MaxLength + 1)
=============================================================================
