--------------------- MODULE MCQuorumRegisterFreeHistory --------------------
(***************************************************************************)
(* The free models with the history that the refinement needs.             *)
(***************************************************************************)
EXTENDS MCQuorumRegisterFree, QuorumRegisterHistory
=============================================================================
