-------------------- MODULE MCRaftMembershipSnapshotFree --------------------
(***************************************************************************)
(* Free models of RaftMembershipSnapshot: all of its steps, from the       *)
(* initial state, within the bounds of MCRaftFree.                         *)
(***************************************************************************)
EXTENDS MCRaftMembershipSnapshot, MCRaftFree

-----------------------------------------------------------------------------
FreeMembershipSnapshotNext ==
  \/ Unforced /\ MembershipSnapshotNext
  \/ Forced /\ UNCHANGED transferVars

FreeMembershipSnapshotSpec ==
  MembershipSnapshotInit /\ [][FreeMembershipSnapshotNext]_allVars

VoterSymmetry == {p \in ServerSymmetry : \A i \in InitialVoters : p[i] \in InitialVoters}

SteadySpec ==
  MembershipSnapshotInit /\ [][MembershipSnapshotNext /\ Steady]_allVars

\* For the walk with the code, which sends one batch at a time.
SteadyMembershipSnapshotCodeSpec ==
  MembershipSnapshotInit /\ [][MCMembershipSnapshotNext /\ Steady]_allVars
=============================================================================
