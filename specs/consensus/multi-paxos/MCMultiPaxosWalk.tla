-------------------------- MODULE MCMultiPaxosWalk --------------------------
(***************************************************************************)
(* Random walks that keep the history variable of MultiPaxosProof, so that *)
(* all invariants of the proof can be checked.                             *)
(***************************************************************************)
EXTENDS MCMultiPaxosFree, MultiPaxosProof

ProofSpec ==
  /\ MultiInit /\ HistoryInit
  /\ [][MultiNext /\ HistoryNext /\ UNCHANGED winners]_<<vars, voted, winners>>

\* The ballots and slots that can occur.  These ranges extend beyond MaxBallot
\* and MaxSlot, because TLC also checks the first step that exceeds those
\* bounds.
BallotsInReach == 1..(MaxBallot + N)
SlotsInReach   == 1..(MaxSlot + 1)
=============================================================================
