-------------------------- MODULE MCReconcilerWalk --------------------------
(***************************************************************************)
(* For random walks that keep the history, and check the whole invariant   *)
(* of the proof.                                                           *)
(***************************************************************************)
EXTENDS MCReconcilerFree, ReconcilerProof

WalkSpec == Init /\ HistoryInit /\ [][Next /\ HistoryNext]_<<vars, written>>

=============================================================================
