----------------------------- MODULE MCPaxosWalk ----------------------------
(***************************************************************************)
(* Walks with the history of the proof, to check all of its invariants.    *)
(***************************************************************************)
EXTENDS MCPaxosFree, PaxosProof

ProofSpec ==
  /\ Init /\ HistoryInit
  /\ [][Next /\ HistoryNext]_<<vars, voted, told>>

\* The step that leaves the bounds is checked too.
BallotsInReach == 1..(MaxBallot + N)
=============================================================================
