-------------------------- MODULE MCRaftServiceWalk -------------------------
(***************************************************************************)
(* A walk that gets to promotions and transfers.  Left to chance, five     *)
(* servers spend most steps on crashes and pre-votes.                      *)
(***************************************************************************)
EXTENDS MCRaftServiceFree

HasCommittedAll(i) == commitIndex[i] = LastIndex(i)

\* A server crashes only if it has a commit to forget, and asks once for pre-votes.
\* A leader finishes one thing before it begins the next, and promotes its learner.
GetsOn(i) ==
  /\ Up(i) /\ ~ Up(i)' => commitIndex[i] > snapshot[i].index
  /\ preVotes'[i] = {i} => preVotes[i] \subseteq {i}
  /\ Leader(i) /\ ~ HasCommittedAll(i) /\ currentTerm'[i] = currentTerm[i] =>
       Leader(i)' /\ LastIndex(i)' = LastIndex(i) /\ transferTo'[i] = transferTo[i]
  /\ Leader(i) /\ LastIndex(i)' > LastIndex(i) /\ Leader(i)' =>
       M!ConfigurationOf(i).learners \subseteq Electorate(i)'

\* A member gets all that it lacks.
AppendRest(i, j, prev, count) ==
  /\ Leader(i)
  /\ prev + count = LastIndex(i)
  /\ prev = Max(nextIndex[i][j] - 1, snapshot[i].index)
  /\ j \in M!Members(i)
  /\ Plain!AppendEntries(i, j, prev, count)

Busy ==
  /\ Steady
  /\ \A i \in Server : GetsOn(i)
  /\ \A m \in msgs \ msgs' : m.term < currentTerm[m.to]

BusySpec == HistoryInit /\ [][ServiceNext /\ Busy /\ H!Watch]_historyVars
=============================================================================
