-------------------------- MODULE MCRaftServiceWalk -------------------------
(***************************************************************************)
(* A walk that gets to promotions and transfers.  Left to chance, five     *)
(* servers spend most steps on crashes and pre-votes.                      *)
(***************************************************************************)
EXTENDS MCRaftServiceFree

HasCommittedAll(i) == commitIndex[i] = LastIndex(i)

\* A server crashes only if it has a commit to forget, and asks once for pre-votes.
\* A leader finishes one thing before it begins the next, or gives up.
GetsOn(i) ==
  /\ Up(i) /\ ~ Up(i)' => commitIndex[i] > snapshot[i].index
  /\ preVotes'[i] = {i} => preVotes[i] \subseteq {i}
  /\ Leader(i) /\ ~ HasCommittedAll(i) /\ currentTerm'[i] = currentTerm[i] =>
       Leader(i)' /\ LastIndex(i)' = LastIndex(i) /\ transferTo'[i] = transferTo[i]

IsUseful(m) ==
  m.type = "AppendEntries" =>
    /\ m.to \in M!Members(m.from)
    /\ m.prevIndex + Len(m.entries) = LastIndex(m.from)

Busy ==
  /\ Steady
  /\ \A i \in Server : GetsOn(i)
  /\ \A m \in msgs' \ msgs : IsUseful(m)
  /\ \A m \in msgs \ msgs' : m.term < currentTerm[m.to]

BusySpec == HistoryInit /\ [][ServiceNext /\ Busy /\ H!Watch]_historyVars
=============================================================================
