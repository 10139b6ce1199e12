------------------------- MODULE MCPrimaryBackupWalk ------------------------
(***************************************************************************)
(* Walks with the history of the proof, to check all of its invariants.    *)
(***************************************************************************)
EXTENDS MCPrimaryBackupFree, PrimaryBackupProof

ProofSpec ==
  /\ Init /\ PastInit
  /\ [][Next /\ PastNext]_<<vars, pastVars>>

\* The step that leaves the bounds is checked too.
EpochsInReach  == 1..(MaxEpoch + 1)
IndexesInReach == 1..(MaxLength + 1)
=============================================================================
