--------------------- MODULE ThreePhaseCommitInvariants ---------------------
(***************************************************************************)
(* The models check the whole inductive invariant of the proof: its Inv,   *)
(* and the part that holds even if timeouts do not tell the truth.         *)
(***************************************************************************)
EXTENDS ThreePhaseCommitProof

ActsOnItsLog == MemoryIsDisk /\ BackupsTakePart /\ OrdersAreLogged
=============================================================================
