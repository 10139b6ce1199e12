-------------------- MODULE MCChainReplicationFreeHistory -------------------
(***************************************************************************)
(* The free models with the history that the refinement needs.             *)
(***************************************************************************)
EXTENDS MCChainReplicationFree, ChainReplicationHistory
=============================================================================
