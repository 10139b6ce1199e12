--------------------- MODULE ShardMigrationHistoryTwins ---------------------
(***************************************************************************)
(* The weak twins of ShardMigration, and what clients see of them.         *)
(***************************************************************************)
EXTENDS MCShardMigrationHistory, ShardMigrationTwins
=============================================================================
