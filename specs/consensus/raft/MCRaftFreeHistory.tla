------------------------- MODULE MCRaftFreeHistory --------------------------
(***************************************************************************)
(* The free models of MCRaftFree, with the history.                        *)
(***************************************************************************)
EXTENDS MCRaftFree, RaftHistory

FreeHistorySpec ==
  HistoryInit /\ [][FreeNext /\ Remember]_historyVars

SteadySpec ==
  HistoryInit /\ [][Next /\ Steady /\ Remember]_historyVars
=============================================================================
