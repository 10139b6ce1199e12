-------------------------- MODULE MCRaftJointFree ---------------------------
(***************************************************************************)
(* Free models of RaftJoint: all of its steps, from the initial state,     *)
(* within the bounds of MCRaftFree.                                        *)
(***************************************************************************)
EXTENDS MCRaftJoint, MCRaftFree

-----------------------------------------------------------------------------
FreeJointNext ==
  \/ Unforced /\ JointNext
  \/ Forced

FreeJointSpec ==
  Init /\ [][FreeJointNext]_vars

VoterSymmetry == {p \in ServerSymmetry : \A i \in InitialVoters : p[i] \in InitialVoters}

SteadySpec ==
  Init /\ [][JointNext /\ Steady]_vars

\* For the walk with the code, which sends one batch at a time.
SteadyJointCodeSpec ==
  Init /\ [][MCJointNext /\ Steady]_vars

\* Of its own accord, the code tries only changes that leave out at most two servers.
EnterJointOfMost(i, voters) ==
  /\ Cardinality(Server \ voters) <= 2
  /\ LastIndex(i) + 1 < MaxLog
  /\ EnterJoint(i, voters)
=============================================================================
