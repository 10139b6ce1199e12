--------------------------- MODULE RaftInvariants ---------------------------
(***************************************************************************)
(* Why Raft is safe.  These properties fail in the step in which a server  *)
(* counts, copies or commits without a reason, long before two leaders or  *)
(* two logs disagree.                                                      *)
(*                                                                         *)
(* They say what the argument of RaftProof means for one state or one      *)
(* step, so they need no history.  They hold with lost messages and with   *)
(* snapshots and, except for CommittedIsOnMajority, with voters that       *)
(* change.                                                                 *)
(***************************************************************************)
EXTENDS Raft

-----------------------------------------------------------------------------
(* Helpers.  They avoid IsQuorum and UpToDate, which are to be checked. *)

OfType(type) == {m \in msgs : m.type = type}
JustSent     == msgs' \ msgs

IsMajority(servers, of) == Cardinality(of \cap servers) > Cardinality(of \ servers)
DecideFor(i, servers)   == \A of \in Voters(snapshot[i], log[i]) : IsMajority(servers, of)

StandsIn(i, t) == role[i] = "candidate" /\ currentTerm[i] = t
LeadsIn(i, t)  == Leader(i) /\ currentTerm[i] = t

\* What remains of j's vote for i in term t, and of i's having led that term.
MayHaveVoted(j, t, i) == currentTerm[j] > t \/ (currentTerm[j] = t /\ votedFor[j] = i)
MayHaveLed(i, t)      == MayHaveVoted(i, t, i) /\ (currentTerm[i] = t => LastTerm(i) = t)

Indexes(i)    == snapshot[i].index + 1 .. LastIndex(i)
EntryAt(i, n) == log[i][n - snapshot[i].index]

\* j has the first n entries of i.
Shares(j, i, n) == n <= LastIndex(i) /\ n <= LastIndex(j) /\ SameUpTo(i, j, n)

EndsBefore(i, j) ==
  IF LastTerm(i) = LastTerm(j) THEN LastIndex(i) < LastIndex(j) ELSE LastTerm(i) < LastTerm(j)

\* No server could win an election without the first n entries of i.
CannotBeLost(i, n) ==
  \A j \in Server : Shares(j, i, n) \/ ~ DecideFor(j, {k \in Server : ~ EndsBefore(j, k)})

\* An answer of j to i is in flight whose field is at least n.
HasAnswer(i, j, type, field, n) ==
  \E m \in OfType(type) : m.from = j /\ m.to = i /\ m.term = currentTerm[i] /\ m[field] >= n

-----------------------------------------------------------------------------
(* Elections. *)

\* A term is on disk before anything is said in it.
SentTermsAreOnDisk ==
  \A m \in msgs : m.type \in MessageType => m.from # m.to /\ m.term <= currentTerm[m.from]

\* Voters judge by the request, and a log stays as it is while its server stands.
RequestsDescribeLog ==
  \A m \in OfType("RequestVote") :
    /\ MayHaveVoted(m.from, m.term, m.from)
    /\ StandsIn(m.from, m.term) => m.lastIndex = LastIndex(m.from) /\ m.lastTerm = LastTerm(m.from)

\* A vote that is sent or counted binds its voter for the rest of that term.
VotesWereGiven ==
  /\ \A m \in OfType("Vote") : m.granted => MayHaveVoted(m.from, m.term, m.to)
  /\ \A i \in Server : \A j \in votesGranted[i] :
       role[i] = "candidate" /\ MayHaveVoted(j, currentTerm[i], i)

\* A leader writes an entry at once, and never stands in its term again.
RolesFitTerms ==
  \A i \in Server :
    /\ role[i] = "candidate" => votedFor[i] = i /\ LastTerm(i) < currentTerm[i]
    /\ Leader(i) => MayHaveLed(i, currentTerm[i])

ElectionInv == SentTermsAreOnDisk /\ RequestsDescribeLog /\ VotesWereGiven /\ RolesFitTerms

-----------------------------------------------------------------------------
(* Replication. *)

\* Otherwise the last entry would not say how recent a log is.
EntryTermsRise ==
  \A i \in Server :
    /\ LastTerm(i) <= currentTerm[i]
    /\ \A n \in Indexes(i) : TermAt(i, n - 1) <= TermAt(i, n)

\* Only the leader of a term makes entries of it.
LeaderHasItsEntries ==
  \A i, j \in Server : LeadsIn(i, LastTerm(j)) => Shares(i, j, LastIndex(j))

\* What a leader has sent is a piece of its log until it learns of a later term.
AppendsDescribeLog ==
  \A m \in OfType("AppendEntries") :
    LET i == m.from
    IN  /\ MayHaveLed(i, m.term)
        /\ LeadsIn(i, m.term) => m.commit <= commitIndex[i]
        /\ currentTerm[i] = m.term =>
             /\ m.prevIndex + Len(m.entries) <= LastIndex(i)
             /\ m.prevIndex >= snapshot[i].index => m.prevTerm = TermAt(i, m.prevIndex)
             /\ \A k \in DOMAIN m.entries :
                  m.prevIndex + k \in Indexes(i) => m.entries[k] = EntryAt(i, m.prevIndex + k)

\* Only the leader of a later term makes j give up what it confirmed to i in term t.
MayHaveConfirmed(j, t, i, n) ==
  /\ currentTerm[j] >= t
  /\ MayHaveLed(i, t)
  /\ currentTerm[j] = t => n <= LastIndex(j) /\ (currentTerm[i] = t => Shares(j, i, n))

ConfirmationsAreTrue ==
  \A m \in OfType("Appended") : MayHaveConfirmed(m.from, m.term, m.to, m.matchIndex)

\* A count ends with the leadership: the next one may have other entries there.
MatchIsOfThisTerm ==
  \A i, j \in Server :
    matchIndex[i][j] > 0 => Leader(i) /\ MayHaveConfirmed(j, currentTerm[i], i, matchIndex[i][j])

\* LeaderCompleteness, one election earlier.
CommittedCannotBeLost == \A i \in Server : commitIndex[i] > 0 => CannotBeLost(i, commitIndex[i])

ReplicationInv ==
  /\ EntryTermsRise /\ LeaderHasItsEntries /\ AppendsDescribeLog
  /\ ConfirmationsAreTrue /\ MatchIsOfThisTerm /\ CommittedCannotBeLost

CommittedIsOnMajority ==
  \A i \in Server :
    commitIndex[i] > 0 => IsMajority({j \in Server : Shares(j, i, commitIndex[i])}, Server)

RaftInv == ElectionInv /\ ReplicationInv /\ CommittedIsOnMajority

-----------------------------------------------------------------------------
(* Steps.  Their reasons can vanish later, with a lost message or a newer term. *)

\* The voter may be the only one of the quorum that has a committed entry.
VotesForRecentLog(i) ==
  LET c == votedFor'[i]
  IN  c # Nobody /\ (c # votedFor[i] \/ currentTerm'[i] # currentTerm[i]) =>
        (StandsIn(c, currentTerm'[i]) => ~ EndsBefore(c, i))

WinsByMajority(i) ==
  role'[i] = "leader" =>
    /\ currentTerm'[i] = currentTerm[i]
    /\ Leader(i) \/ DecideFor(i, votesGranted[i])

\* An answer of another term is about another election, or another log.
CountsAnswersOfItsTerm(i) ==
  /\ \A j \in votesGranted'[i] :
       j # i /\ (j \notin votesGranted[i] \/ currentTerm'[i] # currentTerm[i]) =>
         [type |-> "Vote", term |-> currentTerm'[i], from |-> j, to |-> i, granted |-> TRUE] \in msgs
  /\ matchIndex'[i] # matchIndex[i] =>
       \A j \in Server :
         matchIndex'[i][j] > matchIndex[i][j] =>
           HasAnswer(i, j, "Appended", "matchIndex", matchIndex'[i][j])

AppendsTo(i) == {m \in OfType("AppendEntries") : m.to = i /\ m.term = currentTerm'[i]}

\* Some leader may count on any entry, so only a different one may displace it.
CopiesItsLeader(i) ==
  log'[i] # log[i] /\ role'[i] # "leader" /\ snapshot'[i] = snapshot[i] =>
    /\ \E n \in DOMAIN log'[i] : n \notin DOMAIN log[i] \/ log'[i][n] # log[i][n]
    /\ \E m \in AppendsTo(i) :
         /\ LastIndex(i)' = m.prevIndex + Len(m.entries)
         /\ \A n \in Indexes(i)' :
              IF n > m.prevIndex THEN EntryAt(i, n)' = m.entries[n - m.prevIndex]
              ELSE n \in Indexes(i) /\ EntryAt(i, n)' = EntryAt(i, n)

\* Copies of an older entry prove nothing (figure 8), and a follower knows
\* nothing of the entries that it has not compared.
CommitsWhatIsConfirmed(i) ==
  LET n == commitIndex'[i]
  IN  n > commitIndex[i] /\ snapshot'[i] = snapshot[i] =>
        IF role'[i] = "leader"
          THEN /\ n \in Indexes(i)
               /\ TermAt(i, n) = currentTerm[i]
               /\ DecideFor(i, {j \in Server : j = i \/ matchIndex[i][j] >= n})
          ELSE \E m \in AppendsTo(i) : n <= m.commit /\ n <= m.prevIndex + Len(m.entries)

\* A vote in a later term promises to confirm nothing more in earlier ones.
SpeaksInItsTerm(m) ==
  /\ Up(m.from)
  /\ m.type \in MessageType => m.term = currentTerm'[m.from]

StepHasReason ==
  /\ \A m \in JustSent : SpeaksInItsTerm(m)
  /\ \/ UNCHANGED <<diskVars, memoryVars>>
     \/ \A i \in Server :
          /\ VotesForRecentLog(i) /\ WinsByMajority(i) /\ CountsAnswersOfItsTerm(i)
          /\ CopiesItsLeader(i) /\ CommitsWhatIsConfirmed(i)

StepsHaveReasons == [][StepHasReason]_vars
=============================================================================
