-------------------------- MODULE MCRaftLeasePaced --------------------------
(***************************************************************************)
(* A walk (a random search) of RaftLease in which faults are rare.         *)
(***************************************************************************)
EXTENDS MCRaftLeaseFreeHistory, MCRaftPaced

pacedVars == <<historyVars, untilFault>>

PacedSpec ==
  /\ HistoryInit /\ BeginPace
  /\ [][LeaseNext /\ Paced(allVars, FALSE) /\ Watch]_pacedVars
=============================================================================
