---------------------- MODULE MCShardHandoffFreeHistory ---------------------
(***************************************************************************)
(* Models of ShardHandoffHistory, within the bounds of MCShardHandoffFree. *)
(***************************************************************************)
EXTENDS MCShardHandoffFree, ShardHandoffHistory
=============================================================================
