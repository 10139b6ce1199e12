-------------------------- MODULE MCRaftJointWalk ---------------------------
(***************************************************************************)
(* The steps of SteadySpec, with a record of past leaders and commits.     *)
(***************************************************************************)
EXTENDS MCRaftJointFree, RaftPast

SteadyPastSpec ==
  /\ Init /\ BeginPast
  /\ [][JointNext /\ Steady /\ RecordPast]_<<vars, pastLeaders, pastCommits>>
=============================================================================
