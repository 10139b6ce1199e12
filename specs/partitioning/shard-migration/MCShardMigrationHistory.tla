----------------------- MODULE MCShardMigrationHistory ----------------------
(***************************************************************************)
(* Models of ShardMigrationHistory, within the bounds of MCShardMigration. *)
(***************************************************************************)
EXTENDS MCShardMigration, ShardMigrationHistory

MCHistoryNext == MCNext /\ Remember

MCHistorySpec == HistoryInit /\ [][MCHistoryNext]_historyVars
=============================================================================
