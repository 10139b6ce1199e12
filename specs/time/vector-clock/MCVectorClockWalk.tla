-------------------------- MODULE MCVectorClockWalk -------------------------
(***************************************************************************)
(* For random walks that keep the history, and check the whole invariant   *)
(* of the proof.                                                           *)
(***************************************************************************)
EXTENDS MCVectorClockHistory, VectorClockProof

=============================================================================
