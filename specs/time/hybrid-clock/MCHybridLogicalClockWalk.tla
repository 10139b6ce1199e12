---------------------- MODULE MCHybridLogicalClockWalk ----------------------
(***************************************************************************)
(* For random walks that keep the history, and check the whole invariant   *)
(* of the proof.                                                           *)
(***************************************************************************)
EXTENDS MCHybridLogicalClockHistory, HybridLogicalClockProof

=============================================================================
