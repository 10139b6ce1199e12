------------------------ MODULE MCRaftSnapshotPaced -------------------------
(***************************************************************************)
(* A walk (a random search) of RaftSnapshot in which faults are rare.      *)
(***************************************************************************)
EXTENDS MCRaftSnapshotFreeHistory, MCRaftPaced

pacedVars == <<historyVars, untilFault>>

PacedSpec ==
  /\ HistoryInit /\ BeginPace
  /\ [][SnapshotNext /\ Paced(snapshotVars, FALSE) /\ committed' = Longer]_pacedVars
=============================================================================
