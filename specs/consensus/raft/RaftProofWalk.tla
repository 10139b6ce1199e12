--------------------------- MODULE RaftProofWalk ----------------------------
(***************************************************************************)
(* The behaviours of which RaftProof speaks, as one formula for random     *)
(* search.                                                                 *)
(***************************************************************************)
EXTENDS RaftProof

PastSpec ==
  HistoryInit /\ PastInit /\ [][Next /\ Remember /\ PastNext]_<<historyVars, pastVars>>
=============================================================================
