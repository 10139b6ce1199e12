------------------------------ MODULE RaftProof -----------------------------
(***************************************************************************)
(* Raft is safe for any number of servers, terms and entries, if all       *)
(* servers vote.  The argument has four parts:                             *)
(*                                                                         *)
(* 1. A term has one leader, since two quorums share a voter.              *)
(* 2. Up to an entry, every log is a copy of the log of that entry's term. *)
(* 3. If a quorum held an entry in its term, all later leaders have it.    *)
(* 4. Only such entries, and those before them, are committed.             *)
(***************************************************************************)
EXTENDS RaftHistory

Term == Nat \ {0}
Index == Nat \ {0}

VARIABLES
  votes,                    \* <<voter, term, candidate>> of every vote ever
  elected,                  \* <<term, leader>> of every election ever won
  termLog,                  \* termLog[t]: the last log of term t's leader
  held,                     \* <<j, t, n>>: in term t, j had t's entry at n
  committed                 \* <<t, n>>: the leader of term t committed n

pastVars == <<votes, elected, termLog, held, committed>>

PastInit ==
  /\ votes = {} /\ elected = {} /\ held = {} /\ committed = {}
  /\ termLog = [t \in Term |-> <<>>]

PastNext ==
  LET voters == {i \in Server : /\ ~ UNCHANGED <<currentTerm[i], votedFor[i]>>
                                /\ votedFor'[i] # Nobody}
      writers == {i \in Server : Len(log'[i]) # Len(log[i]) /\ Leader(i)'}
      writer == CHOOSE i \in writers : TRUE
      own(i) == {n \in DOMAIN log'[i] : log'[i][n].term = currentTerm'[i]}
      committers ==
        {i \in Server : commitIndex'[i] > commitIndex[i] /\ Leader(i)'}
  IN  /\ votes' = votes \cup
                    {<<i, currentTerm'[i], votedFor'[i]>> : i \in voters}
      /\ elected' = elected \cup {<<currentTerm[i], i>> : i \in writers}
      /\ termLog' = IF writers = {} THEN termLog
                    ELSE [termLog EXCEPT ![currentTerm[writer]] = log'[writer]]
      /\ held' = held \cup UNION {{<<i, currentTerm'[i], n>> : n \in own(i)} :
                                    i \in {j \in Server : log'[j] # log[j]}}
      /\ committed' = committed \cup
                        {<<currentTerm[i], commitIndex'[i]>> : i \in committers}

Past == PastInit /\ [][PastNext]_<<historyVars, pastVars>>

Log == Seq([term : Term, value : Value \cup {NoOp}])
Quorum == {q \in SUBSET Server : 2 * Cardinality(q) > Cardinality(Server)}
Sent(type) == {m \in msgs : m.type = type}

MessageTypeOK ==
  /\ Sent("RequestVote") \subseteq
       [type : MessageType, term : Term, from : Server, to : Server,
        lastIndex : Nat, lastTerm : Nat]
  /\ Sent("Vote") \subseteq
       [type : MessageType, term : Term, from : Server, to : Server,
        granted : BOOLEAN]
  /\ Sent("AppendEntries") \subseteq
       [type : MessageType, term : Term, from : Server, to : Server,
        prevIndex : Nat, prevTerm : Nat, entries : Log, commit : Nat]
  /\ Sent("Appended") \subseteq
       [type : MessageType, term : Term, from : Server, to : Server,
        matchIndex : Nat]
  /\ Sent("Refused") \subseteq
       [type : MessageType, term : Term, from : Server, to : Server,
        prevIndex : Nat, hint : Nat]

PastTypeOK ==
  /\ votes \subseteq Server \X Term \X Server
  /\ elected \subseteq Term \X Server
  /\ termLog \in [Term -> Log]
  /\ held \subseteq Server \X Term \X Index
  /\ committed \subseteq Term \X Index

-----------------------------------------------------------------------------
\* 1. A term has one leader.

Stands(i, t) == role[i] = "candidate" /\ currentTerm[i] = t
HadLeader(t) == Len(termLog[t]) > 0

\* A server gets a new term before it stands, and keeps it when it wins.
RolesHaveTerms ==
  \A i \in Server : role[i] \in {"candidate", "leader"} => currentTerm[i] > 0

\* A request describes the candidate's log, which stays while it stands.
RequestsAreTrue ==
  \A m \in Sent("RequestVote") :
    /\ m.term <= currentTerm[m.from]
    /\ Stands(m.from, m.term) =>
         m.lastIndex = LastIndex(m.from) /\ m.lastTerm = LastTerm(m.from)

\* A vote stays on the voter's disk until its term grows.
VotesAreKept ==
  /\ \A <<j, t, c>> \in votes :
       /\ t <= currentTerm[j] /\ t <= currentTerm[c]
       /\ t = currentTerm[j] => votedFor[j] = c
  /\ \A j \in Server :
       votedFor[j] # Nobody => <<j, currentTerm[j], votedFor[j]>> \in votes

\* So nobody votes for two candidates in one term.
OneVotePerTerm ==
  \A <<j, t, c>> \in votes, <<k, u, d>> \in votes : j = k /\ t = u => c = d

\* A candidate starts counting anew in each term, and ignores older answers.
CountedWereGiven ==
  /\ \A m \in Sent("Vote") : m.granted => <<m.from, m.term, m.to>> \in votes
  /\ \A i \in Server : role[i] = "candidate" =>
       \A j \in votesGranted[i] : <<j, currentTerm[i], i>> \in votes

\* It takes office when it has counted a quorum.
ElectedByQuorum ==
  \A <<t, i>> \in elected : \E q \in Quorum : \A j \in q : <<j, t, i>> \in votes

\* A leader writes an entry at once, and never stands in its term again.
LeadersWereElected ==
  /\ \A i \in Server : Leader(i) => <<currentTerm[i], i>> \in elected
  /\ \A <<t, i>> \in elected :
       t <= currentTerm[i] /\ ~ Stands(i, t) /\ HadLeader(t)

\* Nobody else writes the log of a term.
LogHasLeader ==
  \A t \in Term : HadLeader(t) => \E i \in Server : <<t, i>> \in elected

\* A candidate with a quorum would share a voter with an earlier winner.
WinnerIsFirst ==
  \A i \in Server :
    role[i] = "candidate" /\ IsQuorum(i, votesGranted[i]) =>
      ~ HadLeader(currentTerm[i])

LEMMA /\ RolesHaveTerms /\ OneVotePerTerm /\ CountedWereGiven
      /\ ElectedByQuorum /\ LeadersWereElected /\ LogHasLeader
      => WinnerIsFirst

\* So there is no second winner.
OneLeaderPerTerm ==
  \A <<t, i>> \in elected, <<u, j>> \in elected : t = u => i = j

LEMMA LeadersWereElected /\ OneLeaderPerTerm => ElectionSafety

Elections ==
  /\ RolesHaveTerms /\ RequestsAreTrue /\ VotesAreKept /\ OneVotePerTerm
  /\ CountedWereGiven /\ ElectedByQuorum /\ LeadersWereElected
  /\ LogHasLeader /\ OneLeaderPerTerm

-----------------------------------------------------------------------------
\* 2. Logs are copies of the leaders' logs.

Has(l, t, n) == n \in DOMAIN l /\ l[n].term = t
Agree(a, b, n) == n <= Len(a) /\ n <= Len(b) /\ \A k \in 1..n : a[k] = b[k]

\* The one leader of a term only appends, so the log of a term only grows.
LeaderHasTermLog ==
  \A i \in Server :
    Leader(i) => Len(log[i]) > 0 /\ log[i] = termLog[currentTerm[i]]

\* So what it has sent stays a piece of that log.
AppendsAreOfTermLog ==
  \A m \in Sent("AppendEntries") :
    LET l == termLog[m.term]
    IN  /\ HadLeader(m.term) /\ m.prevIndex + Len(m.entries) <= Len(l)
        /\ m.prevIndex > 0 => l[m.prevIndex].term = m.prevTerm
        /\ \A k \in DOMAIN m.entries : m.entries[k] = l[m.prevIndex + k]

IsCopied(l) == \A n \in DOMAIN l : Agree(l, termLog[l[n].term], n)

\* An entry gets into a log only behind the entries that its leader had.
LogsAreCopied ==
  /\ \A i \in Server : IsCopied(log[i])
  /\ \A t \in Term : IsCopied(termLog[t])

\* So a follower that compares one term has compared all entries before it.
CheckCoversPrefix ==
  \A m \in Sent("AppendEntries") :
    Matches(m.to, m.prevIndex, m.prevTerm) =>
      Agree(log[m.to], termLog[m.term], m.prevIndex)

LEMMA AppendsAreOfTermLog /\ LogsAreCopied => CheckCoversPrefix
LEMMA LogsAreCopied => LogMatching

\* And entries with the same index and term are the same, so that the
\* follower may keep those that it has.
TermDecidesEntry ==
  \A i \in Server, t \in Term : \A n \in DOMAIN log[i] :
    Has(termLog[t], log[i][n].term, n) => log[i][n] = termLog[t][n]

LEMMA LogsAreCopied => TermDecidesEntry

\* What says how a step changes the logs; the hints below name it.
Replication ==
  /\ WinnerIsFirst /\ LeaderHasTermLog /\ AppendsAreOfTermLog
  /\ CheckCoversPrefix /\ TermDecidesEntry

LogsAreCopiedUses == <<Replication>>

RisesTo(l, t) ==
  /\ \A n \in DOMAIN l : l[n].term <= t
  /\ \A k, n \in DOMAIN l : k <= n => l[k].term <= l[n].term

\* A leader appends with its own term, which is the highest that it has seen.
TermsRise ==
  /\ \A i \in Server : RisesTo(log[i], currentTerm[i])
  /\ \A t \in Term : RisesTo(termLog[t], t)

Logs == LeaderHasTermLog /\ AppendsAreOfTermLog /\ LogsAreCopied /\ TermsRise

-----------------------------------------------------------------------------
\* 3. Later leaders have what a quorum held.

\* An entry of a server's current term comes from the leader of that term.
HeldIsOfTermLog ==
  /\ \A <<j, t, n>> \in held : t <= currentTerm[j] /\ Has(termLog[t], t, n)
  /\ \A j \in Server : \A n \in DOMAIN log[j] :
       log[j][n].term = currentTerm[j] => <<j, currentTerm[j], n>> \in held

\* A leader after term t, and not after term u, lacked t's entry at n.
WasDropped(t, n, u) ==
  \E w \in Term : t < w /\ w <= u /\ HadLeader(w) /\ ~ Has(termLog[w], t, n)

\* A follower cuts its log only where it differs from its leader's.
HeldIsKept ==
  \A <<j, t, n>> \in held :
    Has(log[j], t, n) \/ WasDropped(t, n, currentTerm[j])

HeldIsKeptUses == <<Replication, HeldIsOfTermLog, LogsAreCopied>>

\* A voter compares logs.  One that is as up to date as its own ends in the
\* same term and is no shorter, or is a copy of a later leader's.
CandidateHasHeld ==
  \A <<j, t, n>> \in held, <<k, u, c>> \in votes :
    j = k /\ t < u /\ Stands(c, u) => Has(log[c], t, n) \/ WasDropped(t, n, u)

\* If a later leader lacks an entry, no quorum held it or ever will: take the
\* first such leader, and one of its voters in that quorum.
DroppedHasNoQuorum ==
  \A t, u \in Term, n \in Index, q \in Quorum :
    t < u /\ HadLeader(u) /\ ~ Has(termLog[u], t, n) =>
      \E j \in q : currentTerm[j] > t /\ <<j, t, n>> \notin held

Succession ==
  HeldIsOfTermLog /\ HeldIsKept /\ CandidateHasHeld /\ DroppedHasNoQuorum

-----------------------------------------------------------------------------
\* 4. What is committed stays.

HeldUpTo(j, t, k) ==
  /\ k <= Len(termLog[t])
  /\ \A n \in 1..k : termLog[t][n].term = t => <<j, t, n>> \in held

\* A follower confirms what it has, and a leader counts from zero, and only
\* the confirmations of its own term.
ConfirmedWasHeld ==
  /\ \A m \in Sent("Appended") : HeldUpTo(m.from, m.term, m.matchIndex)
  /\ \A i, j \in Server :
       IF Leader(i) THEN HeldUpTo(j, currentTerm[i], matchIndex[i][j])
                    ELSE matchIndex[i][j] = 0

\* It commits only an entry of its own term that a quorum has confirmed.
CommittedByQuorum ==
  \A <<t, n>> \in committed :
    Has(termLog[t], t, n) /\ \E q \in Quorum : \A j \in q : <<j, t, n>> \in held

\* By part 3, all later leaders have that entry.
CommittedIsInherited ==
  \A <<t, n>> \in committed, u \in Term :
    t <= u /\ HadLeader(u) => Has(termLog[u], t, n)

\* By part 2, they have all entries before it, too.
PrefixIsInherited ==
  \A <<t, n>> \in committed, u \in Term :
    t <= u /\ HadLeader(u) => Agree(termLog[u], termLog[t], n)

\* So two leaders never commit different entries at one index.
CommitsAgree ==
  \A <<t, n>> \in committed, <<u, k>> \in committed :
    Agree(termLog[t], termLog[u], Min(n, k))

LEMMA PrefixIsInherited /\ CommittedByQuorum => CommitsAgree
LEMMA CommittedByQuorum /\ DroppedHasNoQuorum => CommittedIsInherited
LEMMA CommittedIsInherited /\ LogsAreCopied => PrefixIsInherited

\* A leader announces its own commit index.
AnnouncedIsCommitted ==
  \A m \in Sent("AppendEntries") :
    m.commit > 0 => \E <<t, n>> \in committed : t <= m.term /\ m.commit <= n

\* A follower applies that only to entries that it has compared, and no later
\* leader makes it cut them.
CommitIndexIsCommitted ==
  \A i \in Server : commitIndex[i] > 0 =>
    \E <<t, n>> \in committed :
      /\ t <= currentTerm[i] /\ commitIndex[i] <= n
      /\ Agree(log[i], termLog[t], commitIndex[i])

CommitIndexIsCommittedUses ==
  <<AnnouncedIsCommitted, PrefixIsInherited, Replication>>

LEMMA CommitIndexIsCommitted => CommittedIsInLog
LEMMA CommitIndexIsCommitted /\ PrefixIsInherited => StateMachineSafety
LEMMA CommitIndexIsCommitted /\ PrefixIsInherited /\ LeaderHasTermLog
        => LeaderCompleteness

Commits ==
  /\ ConfirmedWasHeld /\ CommittedByQuorum
  /\ AnnouncedIsCommitted /\ CommitIndexIsCommitted

-----------------------------------------------------------------------------
\* The refinement.

\* What is chosen was committed by some server, and so agrees with all that
\* another one commits.
ChosenIsCommitted ==
  Len(chosen) > 0 =>
    \E <<t, n>> \in committed :
      Len(chosen) <= n /\ Agree(chosen, termLog[t], Len(chosen))

ChosenIsCommittedUses ==
  <<CommitIndexIsCommitted', CommitsAgree', LeaderHasTermLog, WinnerIsFirst>>
RLSpecUses == <<ChosenIsCommitted, CommitIndexIsCommitted', CommitsAgree'>>

Inv == MessageTypeOK /\ PastTypeOK /\ Elections /\ Logs /\ Succession /\ Commits

THEOREM HistorySpec /\ Past =>
  /\ [](TypeOK /\ Inv /\ ChosenIsCommitted)
  /\ []ElectionSafety /\ LeaderAppendOnly /\ []LogMatching
  /\ []LeaderCompleteness /\ []StateMachineSafety /\ []CommittedIsInLog
  /\ VoteOnce /\ CommitGrows
  /\ RLSpec

\* Keeps the runs in which TLC checks these invariants within its numbers.
IsSmall == \A i \in Server : currentTerm[i] <= 4 /\ Len(log[i]) <= 4
=============================================================================
