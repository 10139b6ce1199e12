------------------- MODULE MCRaftMembershipSnapshotPaced --------------------
(***************************************************************************)
(* A walk (a random search) of RaftMembershipSnapshot in which faults are  *)
(* rare.                                                                   *)
(***************************************************************************)
EXTENDS MCRaftMembershipSnapshotWalk, MCRaftPaced

PacedInit ==
  /\ BeginWithLeader(InitialVoters)
  /\ snapshot = [i \in Server |-> NothingCompacted]
  /\ incoming = [i \in Server |-> S!NothingYet]
  /\ nextOffset = [i \in Server |-> S!FromTheStart]

pacedVars == <<pastVars, untilFault>>

PacedSpec ==
  /\ PacedInit /\ BeginPast /\ BeginPace
  /\ [][MembershipSnapshotNext /\ Paced(allVars, RemovesVoter) /\ RecordPast]_pacedVars
=============================================================================
