----------------------- MODULE MCRaftLeaseFreeHistory -----------------------
(***************************************************************************)
(* The free models of MCRaftLeaseFree, with the history.                   *)
(***************************************************************************)
EXTENDS MCRaftLeaseFree, RaftLeaseHistory

FreeHistorySpec ==
  HistoryInit /\ [][FreeLeaseNext /\ Watch]_historyVars

SteadySpec == HistoryInit /\ [][HistoryNext /\ Steady]_historyVars
=============================================================================
