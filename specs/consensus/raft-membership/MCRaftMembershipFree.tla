------------------------ MODULE MCRaftMembershipFree ------------------------
(***************************************************************************)
(* Free models of RaftMembership: all of its steps, from the initial       *)
(* state, within the bounds of MCRaftFree.                                 *)
(***************************************************************************)
EXTENDS MCRaftMembership, MCRaftFree

-----------------------------------------------------------------------------
FreeMembershipNext ==
  \/ Unforced /\ MembershipNext
  \/ Forced

FreeMembershipSpec ==
  Init /\ [][FreeMembershipNext]_vars

VoterSymmetry == {p \in ServerSymmetry : \A i \in InitialVoters : p[i] \in InitialVoters}

SteadySpec ==
  Init /\ [][MembershipNext /\ Steady]_vars

\* For the walk with the code, which sends one batch at a time.
SteadyMembershipCodeSpec ==
  Init /\ [][MCMembershipNext /\ Steady]_vars
=============================================================================
