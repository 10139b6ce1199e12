---------------------- MODULE RaftMembershipInvariants ----------------------
(***************************************************************************)
(* What changes of one server at a time add to RaftInvariants.  These      *)
(* properties fail in the step that is wrong, and hold with lost messages, *)
(* too.                                                                    *)
(***************************************************************************)
EXTENDS RaftMembership, RaftInvariants

-----------------------------------------------------------------------------
ChangesOf(i) == {n \in DOMAIN log[i] : IsConfiguration(log[i][n].value)}

LastConfiguration(i) ==
  IF ChangesOf(i) = {} THEN [voters |-> InitialVoters, learners |-> {}]
  ELSE log[i][CHOOSE n \in ChangesOf(i) : ChangesOf(i) \subseteq 1..n].value

\* A server that waited for the commit could be two configurations behind.
LatestVotersDecide == \A i \in Server : Voters(snapshot[i], log[i]) = {LastConfiguration(i).voters}

\* A change stands behind an entry of its own term that no later leader lacks, and
\* that entry behind all earlier changes.  So no rival change can return.
ChangesHaveNoRivals ==
  \A i \in Server : \A n \in ChangesOf(i) :
    \E k \in 1..n - 1 :
      /\ TermAt(i, k) = TermAt(i, n)
      /\ ChangesOf(i) \cap (k + 1 .. n - 1) = {}
      /\ CannotBeLost(i, k)

MembershipInv == ElectionInv /\ ReplicationInv /\ LatestVotersDecide /\ ChangesHaveNoRivals

-----------------------------------------------------------------------------
PlaceIn(c, j) == IF j \in c.voters THEN "voter" ELSE IF j \in c.learners THEN "learner" ELSE "none"

\* A leader knows that its change has no rival, and that a new voter is of use at once.
ChangesOneServer(i) ==
  Leader(i) /\ role'[i] = "leader" /\ Len(log[i]) + 1 \in ChangesOf(i)' =>
    LET old == LastConfiguration(i)
        new == LastConfiguration(i)'
    IN  /\ i \in old.voters
        /\ ChangesOf(i) \subseteq 1..commitIndex[i]
        /\ TermAt(i, commitIndex[i]) = currentTerm[i]
        /\ Cardinality({j \in Server : PlaceIn(old, j) # PlaceIn(new, j)}) = 1
        /\ \A j \in new.voters \ old.voters : j \in old.learners /\ matchIndex[i][j] >= commitIndex[i]

MembershipStepsHaveReasons == [][StepHasReason /\ \A i \in Server : ChangesOneServer(i)]_vars
=============================================================================
