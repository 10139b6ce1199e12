------------------------ MODULE MCRaftMembershipWalk ------------------------
(***************************************************************************)
(* The steps of SteadySpec, with a record of past leaders and commits.     *)
(***************************************************************************)
EXTENDS MCRaftMembershipFree, RaftPast

SteadyPastSpec ==
  /\ Init /\ BeginPast
  /\ [][MembershipNext /\ Steady /\ RecordPast]_<<vars, pastLeaders, pastCommits>>
=============================================================================
