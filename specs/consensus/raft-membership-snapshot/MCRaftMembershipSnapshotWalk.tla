-------------------- MODULE MCRaftMembershipSnapshotWalk --------------------
(***************************************************************************)
(* The steps of SteadySpec, with a record of past leaders and commits.     *)
(***************************************************************************)
EXTENDS MCRaftMembershipSnapshotFree, RaftPast

pastVars == <<allVars, pastLeaders, pastCommits>>

SteadyPastSpec ==
  /\ MembershipSnapshotInit /\ BeginPast
  /\ [][MembershipSnapshotNext /\ Steady /\ RecordPast]_pastVars
=============================================================================
