---------------- MODULE MCViewstampedReplicationFreeHistory -----------------
(***************************************************************************)
(* The free models of MCViewstampedReplicationFree, with the history.      *)
(***************************************************************************)
EXTENDS MCViewstampedReplicationFree, ViewstampedReplicationHistory

FreeHistorySpec ==
  HistoryInit /\ [][FreeNext /\ Remember]_historyVars
=============================================================================
