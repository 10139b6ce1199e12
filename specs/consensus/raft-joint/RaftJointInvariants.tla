------------------------ MODULE RaftJointInvariants -------------------------
(***************************************************************************)
(* What joint consensus adds to RaftInvariants.  These properties fail in  *)
(* the step that is wrong, and hold with lost messages, too.               *)
(***************************************************************************)
EXTENDS RaftJoint, RaftInvariants

-----------------------------------------------------------------------------
ChangesOf(i) == {n \in DOMAIN log[i] : IsConfiguration(log[i][n].value)}

LastConfiguration(i) ==
  IF ChangesOf(i) = {} THEN [from |-> InitialVoters, to |-> InitialVoters]
  ELSE log[i][CHOOSE n \in ChangesOf(i) : ChangesOf(i) \subseteq 1..n].value

\* Others may go by either set alone, so a quorum needs a majority of each.
BothSetsDecide ==
  \A i \in Server :
    Voters(snapshot[i], log[i]) = {LastConfiguration(i).from, LastConfiguration(i).to}

\* So no server can win with a configuration that is two changes behind.
OnlyLastChangeCanBeLost == \A i \in Server : \A k, n \in ChangesOf(i) : k < n => CannotBeLost(i, k)

JointInv == ElectionInv /\ ReplicationInv /\ BothSetsDecide /\ OnlyLastChangeCanBeLost

-----------------------------------------------------------------------------
\* Only its commit index tells a leader that the change before cannot be lost.
ChangesAfterCommit(i) ==
  role'[i] = "leader" /\ Len(log[i]) + 1 \in ChangesOf(i)' =>
    i \in Electorate(i) /\ ChangesOf(i) \subseteq 1..commitIndex[i]

JointStepsHaveReasons == [][StepHasReason /\ \A i \in Server : ChangesAfterCommit(i)]_vars
=============================================================================
