----------------------- MODULE MCRaftMembershipPaced ------------------------
(***************************************************************************)
(* A walk (a random search) of RaftMembership in which faults are rare.    *)
(***************************************************************************)
EXTENDS MCRaftMembershipWalk, MCRaftPaced

PacedInit == BeginWithLeader(InitialVoters) /\ snapshot = [i \in Server |-> NoSnapshot]

pacedVars == <<vars, pastLeaders, pastCommits, untilFault>>

PacedSpec ==
  /\ PacedInit /\ BeginPast /\ BeginPace
  /\ [][MembershipNext /\ Paced(vars, RemovesVoter) /\ RecordPast]_pacedVars
=============================================================================
