-------------------------- MODULE MCMultiPaxosWalk --------------------------
(***************************************************************************)
(* Walks with the history of the proof, to check all of its invariants.    *)
(***************************************************************************)
EXTENDS MCMultiPaxosFree, MultiPaxosProof

ProofSpec ==
  /\ MultiInit /\ HistoryInit
  /\ [][MultiNext /\ HistoryNext]_<<vars, voted>>

\* The step that leaves the bounds is checked too.
BallotsInReach == 1..(MaxBallot + N)
SlotsInReach   == 1..(MaxSlot + 1)
=============================================================================
