----------------- MODULE WriteAheadLogCheckpointHistoryTwins ----------------
(***************************************************************************)
(* The weak twins of WriteAheadLogCheckpoint, and what clients see of      *)
(* them.                                                                   *)
(***************************************************************************)
EXTENDS MCWriteAheadLogCheckpointHistory, WriteAheadLogCheckpointTwins
=============================================================================
