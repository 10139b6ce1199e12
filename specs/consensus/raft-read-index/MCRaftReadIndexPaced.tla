------------------------ MODULE MCRaftReadIndexPaced ------------------------
(***************************************************************************)
(* A walk (a random search) of RaftReadIndex in which faults are rare.     *)
(***************************************************************************)
EXTENDS MCRaftReadIndexFreeHistory, MCRaftPaced

pacedVars == <<historyVars, untilFault>>

PacedSpec ==
  /\ HistoryInit /\ BeginPace
  /\ [][ReadNext /\ Paced(allVars, FALSE) /\ Watch]_pacedVars
=============================================================================
