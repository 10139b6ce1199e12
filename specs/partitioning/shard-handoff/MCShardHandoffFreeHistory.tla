---------------------- MODULE MCShardHandoffFreeHistory ---------------------
(***************************************************************************)
(* Models of ShardHandoffHistory, within the bounds of MCShardHandoffFree. *)
(***************************************************************************)
EXTENDS MCShardHandoffFree, ShardHandoffHistory

MCHistoryNext == MCNext /\ Remember

MCHistorySpec == HistoryInit /\ [][MCHistoryNext]_historyVars
=============================================================================
