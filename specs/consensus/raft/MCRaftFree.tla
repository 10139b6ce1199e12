----------------------------- MODULE MCRaftFree -----------------------------
(***************************************************************************)
(* Bounds for free models of Raft and its extensions: they begin in the    *)
(* initial state, and any server may take any step with any arguments.     *)
(*                                                                         *)
(* Most states of Raft differ only in old messages.  So the network has a  *)
(* capacity: while more than MaxInFlight messages are in it, the next step *)
(* loses one of them, whichever.  A message that stays can still arrive    *)
(* twice, or terms later.                                                  *)
(*                                                                         *)
(* A crashed server restarts in the next step.  The others cannot tell a   *)
(* server that stays down from one that takes no step.                     *)
(***************************************************************************)
EXTENDS MCRaft

CONSTANT MaxInFlight        \* how many messages the network keeps

-----------------------------------------------------------------------------
\* Messages are lost, so MaxElections counts terms.
WithinSizes == \A i \in Server : currentTerm[i] <= MaxElections /\ LastIndex(i) <= MaxLog

WithinCapacity == Cardinality(msgs) <= MaxInFlight

Overflow == ~ WithinCapacity /\ \E m \in msgs : LoseMessage(m)

Unforced == WithinCapacity /\ AllUp
Forced   == Overflow \/ \E i \in Server : Restart(i)

FreeNext == (Unforced /\ Next) \/ Forced

\* The comparison with the code takes bounds only as a constraint on states.
WithinBounds == WithinSizes /\ WithinCapacity

-----------------------------------------------------------------------------
\* i may win the latest term, or has won it and not yet committed in it.
IsTakingOffice(i) ==
  /\ role[i] \in {"candidate", "leader"}
  /\ \A j \in Server : currentTerm[j] <= currentTerm[i]
  /\ IF Leader(i) THEN TermAt(i, commitIndex[i]) < currentTerm[i]
     ELSE IsQuorum(i, {j \in Server : UpToDate(j, LastIndex(i), LastTerm(i))})

\* Random steps of five servers seldom get to a commit, and most extensions only
\* begin there.  In a walk with this condition, no crash, loss or other election
\* gets in the way of a new leader until its first commit.
Steady ==
  \A i \in Server :
    IsTakingOffice(i) =>
      /\ role'[i] \in {"candidate", "leader"}
      /\ msgs \subseteq msgs'
      /\ \A j \in Server :
           /\ Up(j) => Up(j)'
           /\ role'[j] = "candidate" => currentTerm'[j] = currentTerm[j]

\* For the walk with the code, which sends one batch at a time.
SteadyCodeSpec ==
  Init /\ [][MCNext /\ Steady]_vars
=============================================================================
