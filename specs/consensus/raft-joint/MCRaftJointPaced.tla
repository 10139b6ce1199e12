-------------------------- MODULE MCRaftJointPaced --------------------------
(***************************************************************************)
(* A walk (a random search) of RaftJoint in which faults are rare.         *)
(***************************************************************************)
EXTENDS MCRaftJointWalk, MCRaftPaced

pacedVars == <<vars, pastLeaders, pastCommits, untilFault>>

PacedSpec ==
  /\ Init /\ BeginPast /\ BeginPace
  /\ [][JointNext /\ Paced(vars, FALSE) /\ RecordPast]_pacedVars
=============================================================================
