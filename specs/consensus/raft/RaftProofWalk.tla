--------------------------- MODULE RaftProofWalk ----------------------------
(***************************************************************************)
(* The behaviours of which RaftProof speaks, as one formula for random     *)
(* search.                                                                 *)
(***************************************************************************)
EXTENDS RaftProof

PastSpec == HistoryInit /\ PastInit /\ [][HistoryNext /\ PastNext]_<<historyVars, pastVars>>
=============================================================================
