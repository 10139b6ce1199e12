--------------------------- MODULE RaftOnWireProof --------------------------
(***************************************************************************)
(* Proof that RaftWire allows every message that Raft sends, for any       *)
(* number of servers, terms and entries, and in any order of sending.  As  *)
(* in the models, HasLeft replaces InFlight, so that a message is received *)
(* only after it has left the outbox.  The argument has four parts:        *)
(*                                                                         *)
(* 1. Raft satisfies the invariants of RaftProof.                          *)
(* 2. Everything that RaftWire has recorded really happened in Raft.       *)
(* 3. RaftWire has recorded everything that a server has learned from      *)
(*    another server, because the message has left the outbox.             *)
(* 4. So each guard of RaftWire is true.  The contracts at the end of this *)
(*    module say so, one operator at a time.                               *)
(***************************************************************************)
EXTENDS RaftOnWire, RaftProofSets, Integers

VARIABLES
  votes, elected,           \* as in RaftProof
  termLog, held,
  commits,                  \* the variable that RaftProof calls committed
  claimed,                  \* claimed[i][t]: the last entry of i when it stood in term t
  acked                     \* <<j, t, k>>: in term t, j had the leader's log up to index k

P == INSTANCE RaftProof WITH chosen <- <<>>, committed <- commits

PastInit ==
  /\ P!PastInit
  /\ claimed = [i \in Server |-> [t \in Term |-> [index |-> 0, term |-> 0]]]
  /\ acked = {}

PastNext ==
  LET confirmations == {m \in msgs' \ msgs : m.type = "Appended"}
      writers == {i \in Server : Len(log'[i]) # Len(log[i]) /\ Leader(i)'}
  IN  /\ P!PastNext
      /\ claimed' =
           [i \in Server |->
              IF role'[i] = "candidate" /\ currentTerm'[i] # currentTerm[i]
                THEN [claimed[i] EXCEPT ![currentTerm'[i]] =
                        [index |-> LastIndex(i), term |-> LastTerm(i)]]
                ELSE claimed[i]]
      /\ acked' = acked \cup {<<m.from, m.term, m.matchIndex>> : m \in confirmations}
                        \cup {<<i, currentTerm[i], Len(log'[i])>> : i \in writers}

Past ==
  PastInit /\ [][PastNext]_<<vars, outbox, lacking, wireVars, P!pastVars, claimed, acked>>

-----------------------------------------------------------------------------
\* 1. The invariants of Raft.

LEMMA /\ P!RolesHaveTerms /\ P!OneVotePerTerm /\ P!CountedWereGiven
      /\ P!ElectedByQuorum /\ P!LeadersWereElected /\ P!LogHasLeader
      => P!WinnerIsFirst
LEMMA P!AppendsAreOfTermLog /\ P!LogsAreCopied => P!CheckCoversPrefix
LEMMA P!LogsAreCopied => P!TermDecidesEntry
LEMMA P!CommittedByQuorum /\ P!DroppedHasNoQuorum => P!CommittedIsInherited
LEMMA P!CommittedIsInherited /\ P!LogsAreCopied => P!PrefixIsInherited

RaftInv == TypeOK /\ P!Inv

THEOREM OnWireSpec /\ Past => []RaftInv

\* The term of entry n in the log of the leader of term t.  Any entry that this
\* leader has not yet written will be of term t.
TermIn(t, n) == IF n <= Len(termLog[t]) THEN termLog[t][n].term ELSE t

\* True if the leader of term t was elected with a log that ended in the entry
\* with this index and term.
BeginsAfter(t, index, term) ==
  /\ index \in Nat /\ index < Len(termLog[t]) /\ termLog[t][index + 1].term = t
  /\ term = IF index = 0 THEN 0 ELSE termLog[t][index].term
  /\ \A n \in DOMAIN termLog[t] : termLog[t][n].term = t <=> n > index

Claim(i, t) == [server |-> i, index |-> claimed[i][t].index, term |-> claimed[i][t].term]

HistoryTypeOK ==
  /\ claimed \in [Server -> [Term -> [index : Nat, term : Nat]]]
  /\ acked \subseteq Server \X Term \X Nat

\* A candidate's log does not change, and the candidate has voted for itself.
CandidatesClaim ==
  \A i \in Server : role[i] = "candidate" =>
    /\ votedFor[i] = i
    /\ claimed[i][currentTerm[i]] = [index |-> LastIndex(i), term |-> LastTerm(i)]

CandidatesClaimUses == <<P!RolesHaveTerms>>

\* A candidate asks the other servers for votes with the log that it stood with.
RequestsClaim ==
  \A m \in P!Sent("RequestVote") :
    /\ m.from # m.to /\ <<m.from, m.term, m.from>> \in votes
    /\ claimed[m.from][m.term] = [index |-> m.lastIndex, term |-> m.lastTerm]

RequestsClaimUses == <<P!VotesAreKept>>

\* A leader adds only entries of its own term to the log that it stood with.
ElectedClaim ==
  \A <<t, i>> \in elected :
    <<i, t, i>> \in votes /\ BeginsAfter(t, claimed[i][t].index, claimed[i][t].term)

\* The last entry of a candidate was written by the leader of an earlier term.
ClaimsWereWritten ==
  \A i \in Server, t \in Term :
    LET last == claimed[i][t]
    IN  IF last.index = 0 THEN last.term = 0
        ELSE last.term \in Term /\ last.term < t /\ P!Has(termLog[last.term], last.term, last.index)

Growth == P!WinnerIsFirst /\ P!LeaderHasTermLog /\ P!RolesHaveTerms

ElectedClaimUses ==
  <<Growth, CandidatesClaim, P!VotesAreKept, P!LeadersWereElected, ClaimsWereWritten, P!TermsRise>>
ClaimsWereWrittenUses == <<Growth, P!LogsAreCopied, P!TermsRise>>

\* The leader of an entry's term has written that entry.
EntriesWereWritten ==
  \A t \in Term : \A n \in DOMAIN termLog[t] : n <= Len(termLog[termLog[t][n].term])

LEMMA P!LogsAreCopied => EntriesWereWritten

\* Only the elected leader of a term sends entries in it, and none to itself.
AppendsAreFromLeader ==
  \A m \in P!Sent("AppendEntries") : m.from # m.to /\ <<m.term, m.from>> \in elected

AppendsAreFromLeaderUses == <<P!LeadersWereElected>>

\* A server vouches only for entries that the leader has written.
AckedWasWritten ==
  \A <<j, t, k>> \in acked : t <= currentTerm[j] /\ k <= Len(termLog[t])

AckedWasWrittenUses == <<Growth, P!AppendsAreOfTermLog>>

\* A leader vouches for each entry that it writes.
LeadersAck ==
  \A <<t, i>> \in elected : \A n \in DOMAIN termLog[t] :
    termLog[t][n].term = t => <<i, t, n>> \in acked

LeadersAckUses ==
  <<Growth, P!LeadersWereElected, P!OneLeaderPerTerm, CandidatesClaim, ClaimsWereWritten,
    P!TermsRise, ElectedClaim'>>

\* Every quorum has two members, unless there is only one server.
Several == Cardinality(Server) > 1

QuorumsAreLarge == Several => \A q \in P!Quorum, i \in Server : \E j \in q : j # i

\* The prover finds the second member by counting the others.
OthersCount ==
  Several => \A q \in P!Quorum, i \in Server : 2 * Cardinality(q \ {i}) >= Cardinality(q)

LEMMA OthersCount
LEMMA OthersCount => QuorumsAreLarge

Histories ==
  /\ HistoryTypeOK /\ CandidatesClaim /\ RequestsClaim /\ ClaimsWereWritten /\ ElectedClaim
  /\ AppendsAreFromLeader /\ AckedWasWritten /\ LeadersAck

THEOREM OnWireSpec /\ Past => []Histories

-----------------------------------------------------------------------------
\* 2. RaftWire records only what happened.

IsPaged(table) == \A p \in DOMAIN table : \A key \in DOMAIN table[p] : Wire!Page(key) = p

Known(t) == Wire!Has(leaders, t)
Jump(t) == Wire!At(leaders, t).jump
Contact(t, j) == Wire!Follower(leaders, t, j)

WireTypeOK ==
  /\ start = 0 /\ restarted = [i \in Server |-> 0] /\ stood \in [Server -> Nat]
  /\ committed.index \in Nat
  /\ IsPaged(ballots) /\ IsPaged(leaders)

\* A message that is lost also leaves the outbox.
OutboxWasSent == outbox \subseteq msgs

\* A ballot holds the claims and the votes of the messages that have left.
BallotsAreTrue ==
  \A t \in Wire!Keys(ballots) :
    LET ballot == Wire!At(ballots, t)
    IN  /\ t \in Term /\ ballot.ambiguous = {}
        /\ \A c \in ballot.claims :
             /\ <<c.server, t, c.server>> \in votes /\ c = Claim(c.server, t)
             /\ t <= stood[c.server]
             /\ c.index > 0 => Known(c.term)
        /\ \A <<j, c>> \in ballot.votes : j # c /\ <<j, t, c>> \in votes /\ Wire!Stands(c, t)

\* True if a table describes the logs of elected leaders, and has the leader
\* that wrote each of their entries.  A jump leads to such a leader.
IsTree(led) ==
  /\ IsPaged(led)
  /\ \A t \in Wire!Keys(led) :
       LET node == Wire!At(led, t)
       IN  /\ <<t, node.server>> \in elected
           /\ BeginsAfter(t, node.base, node.baseTerm)
           /\ \A n \in DOMAIN termLog[t] : Wire!Has(led, termLog[t][n].term)
           /\ \E n \in 1 .. node.base + 1 : termLog[t][n].term = node.jump
           /\ node.base > 0 => node.jump < t

\* True if a table holds only confirmations that were really given.
HasOnlyAcked(led) ==
  \A t \in Wire!Keys(led), j \in Server :
    LET k == Wire!Follower(led, t, j).confirmed IN k = 0 \/ <<j, t, k>> \in acked

LeadersAreTree == IsTree(leaders)

\* The log of a known leader is not empty, so no new leader replaces it.
KnownHadLeader == \A t \in Wire!Keys(leaders) : t \in Term /\ P!HadLeader(t)

LEMMA LeadersAreTree => KnownHadLeader

\* A term has only one leader, so RaftWire knows the right one.
KnownIsElected == \A <<t, i>> \in elected : Known(t) => Wire!At(leaders, t).server = i

LEMMA LeadersAreTree /\ P!OneLeaderPerTerm => KnownIsElected

\* Two jumps lead to a leader whose entries are in the log, too, because logs are
\* copied.  The jump of a new leader is of this kind.
JumpsCompose ==
  \A t \in Wire!Keys(leaders) :
    /\ Known(Jump(t)) /\ Jump(Jump(t)) <= t
    /\ \E n \in 1 .. Wire!At(leaders, t).base + 1 : termLog[t][n].term = Jump(Jump(t))

LEMMA LeadersAreTree /\ P!LogsAreCopied /\ P!TermsRise => JumpsCompose

ConfirmedWasAcked == HasOnlyAcked(leaders)

\* The indexes that RaftWire records for a follower are never negative.
RangesAreNatural ==
  \A t \in Wire!Keys(leaders), j \in Server : Contact(t, j).after >= 0 /\ Contact(t, j).upTo >= 0

\* The voters of a leader really voted for it.
VotersVoted ==
  \A t \in Wire!Keys(leaders) :
    LET node == Wire!At(leaders, t) IN \A j \in node.voters : <<j, t, node.server>> \in votes

\* Every value that was sent is the one that the entry's leader wrote.
IsWritten(n, entry) ==
  entry.term \in Term /\ n \in DOMAIN termLog[entry.term] /\ termLog[entry.term][n] = entry

ValuesWereWritten == \A n \in Index : \A entry \in Wire!AtOr(values, n, {}) : IsWritten(n, entry)

\* True if index k was committed in term u or earlier.
IsCommitted(u, k) == \E <<t, n>> \in commits : t <= u /\ k <= n

\* RaftWire records only the commit indexes that leaders announce.
AnnouncedWasCommitted ==
  /\ committed.index > 0 => Known(committed.term) /\ IsCommitted(committed.term, committed.index)
  /\ \A c \in unanimous : c.index > 0 /\ Known(c.term) /\ IsCommitted(c.term, c.index)

-----------------------------------------------------------------------------
\* 3. RaftWire has recorded what the servers have learned.

\* RaftWire has recorded each message that has left the outbox.
RequestsAreRecorded ==
  \A m \in P!Sent("RequestVote") : Wire!Stands(m.from, m.term) \/ m \in outbox

VotesAreRecorded ==
  \A m \in P!Sent("Vote") :
    m.granted => <<m.from, m.to>> \in Wire!Ballot(m.term).votes \/ m \in outbox

LeadersAreRecorded ==
  \A m \in P!Sent("AppendEntries") : (Known(m.term) /\ m.commit <= committed.index) \/ m \in outbox

EntriesAreRecorded ==
  \A m \in P!Sent("AppendEntries") : Len(m.entries) > 0 =>
    \/ /\ Known(m.term) /\ Contact(m.term, m.to).after <= m.prevIndex
       /\ m.prevIndex + Len(m.entries) <= Contact(m.term, m.to).upTo
    \/ m \in outbox

ChecksAreRecorded ==
  \A m \in P!Sent("AppendEntries") :
    \/ /\ Known(m.term)
       /\ \/ m.prevIndex <= Contact(m.term, m.to).refusable
          \/ m.prevIndex <= Contact(m.term, m.to).confirmed
    \/ m \in outbox

AppendedAreRecorded ==
  \A m \in P!Sent("Appended") :
    (Known(m.term) /\ m.matchIndex <= Contact(m.term, m.from).confirmed) \/ m \in outbox

LeftIsRecorded ==
  /\ RequestsAreRecorded /\ VotesAreRecorded /\ LeadersAreRecorded
  /\ EntriesAreRecorded /\ ChecksAreRecorded /\ AppendedAreRecorded

\* A response answers a request that has left.
ResponsesFollowRequests ==
  /\ \A m \in P!Sent("Vote") : m.from # m.to /\ (m.granted => Wire!Stands(m.to, m.term))
  /\ \A m \in P!Sent("Appended") : Known(m.term) /\ m.from # m.to

AppendedWasAcked == \A m \in P!Sent("Appended") : <<m.from, m.term, m.matchIndex>> \in acked

HasVoted(j, t, i) == j = i \/ <<j, i>> \in Wire!Ballot(t).votes

\* A candidate counts only votes that have left.
CountedAreRecorded ==
  \A i \in Server : role[i] = "candidate" =>
    \A j \in votesGranted[i] : HasVoted(j, currentTerm[i], i)

ElectedAreRecorded == \A <<t, i>> \in elected : \E q \in P!Quorum : \A j \in q : HasVoted(j, t, i)

\* One of these votes is that of another server, so the leader's request has left.
ElectedStood == Several => \A <<t, i>> \in elected : Wire!Stands(i, t)

LEMMA ElectedAreRecorded /\ BallotsAreTrue /\ QuorumsAreLarge => ElectedStood

\* That request has revealed the leader that wrote the last entry, and so the
\* leaders of all earlier entries.  The new leader's jump is to one of these.
AncestorsAreKnown ==
  Several =>
    \A <<t, i>> \in elected :
      LET last == claimed[i][t]
      IN  /\ \A n \in DOMAIN termLog[t] : termLog[t][n].term = t \/ Known(termLog[t][n].term)
          /\ last.index > 0 =>
               /\ Known(last.term) /\ last.term < t /\ Known(Jump(last.term))
               /\ Jump(Jump(last.term)) < t
               /\ \E n \in 1..last.index : termLog[t][n].term = Jump(Jump(last.term))

LEMMA /\ ElectedStood /\ BallotsAreTrue /\ ElectedClaim /\ ClaimsWereWritten
      /\ LeadersAreTree /\ JumpsCompose /\ P!LogsAreCopied
      => AncestorsAreKnown

\* No commit is announced before the first request for votes has left.
NothingIsCommittedFirst == committed.index > 0 => \E i \in Server : stood[i] > 0

HasConfirmed(j, t, n) == Known(t) /\ n <= Contact(t, j).confirmed

\* A leader counts only confirmations that have left.
MatchesAreRecorded ==
  \A i, j \in Server : matchIndex[i][j] > 0 =>
    Leader(i) /\ HasConfirmed(j, currentTerm[i], matchIndex[i][j])

CommitsAreRecorded ==
  \A <<t, n>> \in commits, <<u, i>> \in elected :
    t = u => \E q \in P!Quorum : \A j \in q : j = i \/ HasConfirmed(j, t, n)

\* True if the commit index n has been announced, or if server i committed it
\* itself in term u or earlier.
IsBacked(i, u, n) ==
  n <= committed.index \/ \E t \in Term : t <= u /\ <<t, i>> \in elected /\ <<t, n>> \in commits

\* A follower takes its commit index from a request that has left.
CommitIndexIsBacked == \A i \in Server : IsBacked(i, currentTerm[i], commitIndex[i])

AnnouncedIsBacked == \A m \in P!Sent("AppendEntries") : IsBacked(m.from, m.term, m.commit)

\* True if server i wrote the entry of term e at index n, or if the table says
\* that a leader of term u or earlier sent it to i.
Got(led, i, n, e, u) ==
  \/ <<e, i>> \in elected
  \/ \E t \in Term :
       /\ t <= u /\ Wire!Has(led, t) /\ P!Has(termLog[t], e, n)
       /\ Wire!Follower(led, t, i).after < n /\ n <= Wire!Follower(led, t, i).upTo

\* A server gets entries only by writing them, or from a request that has left.
LogsWereGot ==
  \A i \in Server : \A n \in DOMAIN log[i] : Got(leaders, i, n, log[i][n].term, currentTerm[i])

ClaimsWereGot ==
  \A i \in Server, t \in Term :
    claimed[i][t].index > 0 => Got(leaders, i, claimed[i][t].index, claimed[i][t].term, t)

\* The leader that wrote a candidate's last entry has stood for election.  If
\* RaftWire does not know this leader, it is the candidate itself.
LastWasElected ==
  Several =>
    \A i \in Server, t \in Term :
      LET e == claimed[i][t].term
      IN  claimed[i][t].index > 0 =>
            /\ Known(e) \/ <<e, i>> \in elected
            /\ \E k \in Server : Wire!Stands(k, e) /\ stood[k] > 0

LEMMA ClaimsWereGot /\ LeadersAreTree /\ ElectedStood /\ BallotsAreTrue => LastWasElected

AckedWasGot ==
  \A <<j, t, k>> \in acked : \A n \in 1..k : Got(leaders, j, n, termLog[t][n].term, t)

\* True if RaftWire knows a leader of a term in t+1..u that lacks entry n of the
\* leader of term t.
WasDropped(t, n, u) ==
  \E w \in Term : t < w /\ w <= u /\ Known(w) /\ ~ P!Has(termLog[w], termLog[t][n].term, n)

\* Only a request that has left makes a server truncate its log.
AckedIsKept ==
  \A <<j, t, k>> \in acked : \A n \in 1..k :
    P!Has(log[j], termLog[t][n].term, n) \/ WasDropped(t, n, currentTerm[j])

\* A voter compares the candidate's log with its own, which has each confirmed
\* entry unless a leader has dropped it.  If that is the leader of the vote's own
\* term, RaftWire knew this leader before the vote, and so did not count the vote.
VotesKeepPromises ==
  \A <<j, t, k>> \in acked, <<i, u, c>> \in votes : \A n \in 1..k :
    i = j /\ t < u /\ termLog[t][n].term = t =>
      \/ claimed[c][u].term > t
      \/ claimed[c][u].term = t /\ claimed[c][u].index >= n
      \/ \E w \in Term :
           /\ t < w /\ w <= u /\ Known(w) /\ ~ P!Has(termLog[w], t, n)
           /\ w = u => j \notin Wire!At(leaders, w).voters

\* True if server i may say in term u that it lacks entry n.
IsExcused(i, u, n) ==
  /\ i \in Server /\ u \in Term /\ u <= currentTerm[i] /\ Known(u) /\ n \in Nat
  /\ n > 0 =>
       /\ n <= Len(termLog[u]) /\ n <= Contact(u, i).refusable
       /\ \A <<j, t, k>> \in acked :
            j = i /\ t < u /\ n <= k /\ termLog[t][n].term = termLog[u][n].term =>
              WasDropped(t, n, u)

\* A server that lacks an entry has not confirmed it in the same term, and an
\* earlier confirmation has been cancelled by a later leader.
LackingIsExcused ==
  \A m \in lacking :
    /\ {"type", "from", "term", "prevIndex"} \subseteq DOMAIN m /\ m.type = "Refused"
    /\ IsExcused(m.from, m.term, m.prevIndex)

-----------------------------------------------------------------------------
\* 4. The contracts of RaftWire's operators.  For an operator Wire!F, every call
\* satisfies WireFRequires, and then has the value WireFEquals.  The prover shows
\* this from the invariants in WireFUses.

RaftTypes == TypeOK /\ P!PastTypeOK
Types == RaftTypes /\ HistoryTypeOK /\ WireTypeOK

\* The operators on tables do not depend on the cases that make them fast.
WireKeysRequires(table) == IsPaged(table)
WireKeysEquals(table) == {key \in Int : Wire!Has(table, key)}

WireBetweenRequires(table, low, high) == IsPaged(table)
WireBetweenEquals(table, low, high) == {key \in low..high : Wire!Has(table, key)}

WirePutRequires(table, key, value) == TRUE
WirePutEquals(table, key, value) ==
  [p \in DOMAIN table \cup {Wire!Page(key)} |->
     [k \in (IF p \in DOMAIN table THEN DOMAIN table[p] ELSE {})
              \cup (IF p = Wire!Page(key) THEN {key} ELSE {}) |->
        IF p = Wire!Page(key) /\ k = key THEN value ELSE table[p][k]]]

WireIsQuorumRequires(nodes) == TRUE
WireIsQuorumEquals(nodes) == \E q \in P!Quorum : q \subseteq nodes

\* Each recursive call is about an earlier leader with the same entry at index n.
WireTermAtRequires(led, term, n) == IsTree(led) /\ Wire!Has(led, term) /\ n > 0
WireTermAtEquals(led, term, n) == TermIn(term, n)
WireTermAtDecreases(led, term, n) == term
WireTermAtUses == <<P!PastTypeOK, P!LogsAreCopied, P!TermsRise>>

WireClaimOfRequires(i, term) == Wire!Stands(i, term)
WireClaimOfEquals(i, term) == Claim(i, term)
WireClaimOfUses == <<Types, BallotsAreTrue>>

WireVotesOnceRequires(i, candidate, term) == <<i, term, candidate>> \in votes
WireVotesOnceEquals(i, candidate, term) == TRUE
WireVotesOnceUses == <<Types, BallotsAreTrue, P!OneVotePerTerm>>

\* True if a table is the variable leaders with further facts that are true.
IsUpdate(led) ==
  /\ IsTree(led) /\ HasOnlyAcked(led)
  /\ \A t \in Wire!Keys(leaders) :
       Wire!Has(led, t) /\ Wire!At(led, t).voters \subseteq Wire!At(leaders, t).voters

IsVote(i, term, claim) == <<i, term, claim.server>> \in votes /\ claim = Claim(claim.server, term)

\* No real vote breaks a promise, by VotesKeepPromises.
WireBreaksRequires(led, i, t, term, claim) ==
  IsUpdate(led) /\ IsVote(i, term, claim) /\ Wire!Has(led, t) /\ t < term
WireBreaksEquals(led, i, t, term, claim) == FALSE
WireBreaksUses == <<Types, ClaimsWereWritten, AckedWasWritten, VotesKeepPromises>>

WireCanJudgeVoteRequires(led, i, term, claim, ambiguous) == ambiguous = {}
WireCanJudgeVoteEquals(led, i, term, claim, ambiguous) == TRUE

WireMayVoteRequires(led, i, term, claim) == IsUpdate(led) /\ IsVote(i, term, claim)
WireMayVoteEquals(led, i, term, claim) == TRUE
WireMayVoteUses == <<Types>>

WireMayConfirmRequires(led, i, term) == IsUpdate(led) /\ Wire!Has(led, term) /\ i \in Server
WireMayConfirmEquals(led, i, term) == TRUE
WireMayConfirmUses == <<Types, BallotsAreTrue>>

WireMayHaveRequires(led, i, n, e, term) ==
  /\ IsTree(led) /\ i \in Server /\ Wire!Has(led, e)
  /\ P!Has(termLog[e], e, n) /\ Got(led, i, n, e, term)
WireMayHaveEquals(led, i, n, e, term) == TRUE
WireMayHaveUses == <<Types, P!OneLeaderPerTerm, P!TermsRise>>

Won(i, term) == Several /\ <<term, i>> \in elected

\* The facts from which RaftWire's record of a new leader is true.
Revelation ==
  LeadersAreTree /\ ElectedStood /\ ElectedClaim /\ P!OneLeaderPerTerm /\ AncestorsAreKnown

WireVotersRequires(i, term) == Won(i, term)
WireVotersEquals(i, term) == Wire!Granters(i, term) \cup {i}
WireVotersUses ==
  <<Types, BallotsAreTrue, ElectedStood, P!OneVotePerTerm, LeadersAreTree, ConfirmedWasAcked>>

WireWithLeaderRequires(i, term) == Won(i, term)
WireWithLeaderUses == <<Types, Revelation>>

\* An entry that all servers confirmed was also committed in the usual way.
WireKeepsUnanimousRequires(i, term) == Won(i, term)
WireKeepsUnanimousEquals(i, term) == TRUE
WireKeepsUnanimousUses == <<Types, Revelation, AnnouncedWasCommitted, P!PrefixIsInherited>>

WireMayLeadRequires(i, term) == Won(i, term)
WireMayLeadEquals(i, term) == TRUE
WireMayLeadUses == <<Types, ElectedStood, ElectedAreRecorded>>

WireIsInLogRequires(i, term, n, e) == Won(i, term) /\ (n > 0 => P!Has(termLog[term], e, n))
WireIsInLogEquals(i, term, n, e) == TRUE
WireIsInLogUses == <<Types, Revelation>>

WireHasOneValueRequires(i, n, entry) == IsWritten(n, entry)
WireHasOneValueEquals(i, n, entry) == TRUE
WireHasOneValueUses == <<Types, ValuesWereWritten>>

WireMayLackRequires(i, term, n, excusable) == excusable /\ IsExcused(i, term, n)
WireMayLackEquals(i, term, n, excusable) == TRUE
WireMayLackUses == <<Types, LeadersAreTree, ConfirmedWasAcked, AckedWasWritten, P!TermsRise>>

\* The remaining contracts only show that the actions are well defined.
WireWithSentRequires(i, j, term, after, upTo, refusable) == Won(i, term) /\ j \in Server
WireWithSentUses == <<Types>>

WireWithConfirmedRequires(led, term, i, n) == Wire!Has(led, term) /\ i \in Server

WireCommitRequires(led, i, term, n) ==
  /\ IsUpdate(led) /\ Wire!Has(led, term) /\ i \in Server
  /\ n > 0 => IsCommitted(term, n)
WireCommitUses ==
  <<Types, AnnouncedWasCommitted, LeadersAck, P!PrefixIsInherited, P!LogsAreCopied>>

WireRequestVoteRequires(i, j, term, lastIndex, lastTerm) ==
  /\ Several /\ <<i, term, i>> \in votes
  /\ claimed[i][term] = [index |-> lastIndex, term |-> lastTerm]
WireRequestVoteUses ==
  <<Types, Revelation, BallotsAreTrue, ConfirmedWasAcked, ClaimsWereWritten, ClaimsWereGot, LastWasElected>>

WireVoteRequires(i, j, term, granted) ==
  i # j /\ (granted => <<i, term, j>> \in votes /\ Wire!Stands(j, term))
WireVoteUses == <<Types, BallotsAreTrue, LeadersAreTree, ConfirmedWasAcked>>

WireAppendEntriesRequires(i, j, term, prevIndex, prevTerm, entries, commit) ==
  /\ Won(i, term) /\ j \in Server /\ prevIndex \in Nat
  /\ prevIndex > 0 => P!Has(termLog[term], prevTerm, prevIndex)
  /\ \A n \in prevIndex + 1 .. prevIndex + Len(entries) :
       /\ IsWritten(n, entries[n - prevIndex])
       /\ P!Has(termLog[term], entries[n - prevIndex].term, n)
  /\ commit > 0 => IsCommitted(term, commit)
WireAppendEntriesUses == <<Types, Revelation, ConfirmedWasAcked>>

WireAppendedRequires(i, j, term, k) == i # j /\ Known(term) /\ <<i, term, k>> \in acked
WireAppendedUses ==
  <<Types, LeadersAreTree, ConfirmedWasAcked, AckedWasWritten, AckedWasGot, RangesAreNatural,
    P!LogsAreCopied>>

\* True if message m satisfies the contract of its action.
IsGenuine(m) ==
  /\ m.type \in MessageType /\ m.term \in Term
  /\ m.type = "RequestVote" =>
       WireRequestVoteRequires(m.from, m.to, m.term, m.lastIndex, m.lastTerm)
  /\ m.type = "Vote" => WireVoteRequires(m.from, m.to, m.term, m.granted)
  /\ m.type = "AppendEntries" =>
       /\ WireAppendEntriesRequires(m.from, m.to, m.term, m.prevIndex, m.prevTerm,
                                    m.entries, m.commit)
       /\ m.commit <= Len(termLog[m.term]) /\ IsBacked(m.from, m.term, m.commit)
  /\ m.type = "Appended" => WireAppendedRequires(m.from, m.to, m.term, m.matchIndex)

SentAreGenuine == \A m \in msgs : IsGenuine(m)

LEMMA /\ RequestsClaim /\ P!CountedWereGiven /\ ResponsesFollowRequests /\ AppendedWasAcked
      /\ AppendsAreFromLeader /\ P!AppendsAreOfTermLog /\ P!LogsAreCopied
      /\ P!AnnouncedIsCommitted /\ P!PrefixIsInherited /\ AnnouncedIsBacked
      => SentAreGenuine

\* Each message in the outbox is equal to one that was sent.
WaitingAreGenuine == \A m \in outbox : IsGenuine(m)

LEMMA SentAreGenuine /\ OutboxWasSent => WaitingAreGenuine

WaitingAreFromLeader ==
  \A m \in outbox : m.type = "AppendEntries" =>
    <<m.term, m.from>> \in elected /\ m.prevIndex \in Nat

LEMMA WaitingAreGenuine => WaitingAreFromLeader

\* The contracts leave two guards.  A candidate's last entry is not part of an
\* initial log, because its leader stood for election.  A leader that announces
\* a new commit index has committed it itself, with confirmations that have left.
LEMMA /\ SentAreGenuine /\ LastWasElected /\ BallotsAreTrue /\ LeadersAreTree /\ ElectedStood
      /\ CommitsAreRecorded /\ AnnouncedWasCommitted /\ P!PrefixIsInherited /\ P!CommittedByQuorum
      /\ QuorumsAreLarge /\ ClaimsWereWritten /\ ElectedClaim /\ P!OneLeaderPerTerm
      /\ LackingIsExcused
      => AllAllowed

-----------------------------------------------------------------------------
\* The hints, and the theorem.

\* The facts by which a message never replaces the record of a leader.
Extension == WaitingAreFromLeader /\ KnownIsElected

WaitingAreGenuineUses == <<OutboxWasSent, ResponsesFollowRequests>>
WireTypeOKUses == <<WaitingAreGenuine, LastWasElected>>
OutboxWasSentUses == <<WireTypeOK>>
BallotsAreTrueUses ==
  <<WaitingAreGenuine, LastWasElected, ElectedStood, P!VotesAreKept, ClaimsWereWritten,
    WireTypeOK'>>
LeadersAreTreeUses ==
  <<WaitingAreGenuine, Revelation, LastWasElected, BallotsAreTrue, Growth, P!LeadersWereElected>>
ConfirmedWasAckedUses ==
  <<WaitingAreGenuine, LeadersAreTree, ElectedClaim, LeadersAck, EntriesWereWritten>>
RangesAreNaturalUses == <<WaitingAreFromLeader>>
VotersVotedUses == <<WaitingAreGenuine, BallotsAreTrue, ElectedClaim, LastWasElected>>
ValuesWereWrittenUses == <<WaitingAreGenuine, Growth>>
AnnouncedWasCommittedUses == <<WaitingAreGenuine, P!PrefixIsInherited, P!CommittedByQuorum>>
NothingIsCommittedFirstUses == <<WaitingAreGenuine, ElectedStood, BallotsAreTrue>>
ResponsesFollowRequestsUses ==
  <<RequestsAreRecorded, LeadersAreRecorded, RequestsClaim, AppendsAreFromLeader, BallotsAreTrue>>
AppendedWasAckedUses == <<WireTypeOK>>
RequestsAreRecordedUses == <<WireTypeOK>>
VotesAreRecordedUses == <<ResponsesFollowRequests>>
LeadersAreRecordedUses == <<NothingIsCommittedFirst, WaitingAreGenuine, LastWasElected>>
EntriesAreRecordedUses == <<Extension, RangesAreNatural>>
ChecksAreRecordedUses == <<Extension>>
AppendedAreRecordedUses == <<Extension, ResponsesFollowRequests>>
CountedAreRecordedUses == <<VotesAreRecorded>>
ElectedAreRecordedUses == <<CountedAreRecorded, P!LeadersWereElected>>
MatchesAreRecordedUses == <<AppendedAreRecorded, Extension>>
CommitsAreRecordedUses ==
  <<MatchesAreRecorded, Extension, P!OneLeaderPerTerm, P!LeadersWereElected,
    P!CommittedByQuorum, P!WinnerIsFirst>>
CommitIndexIsBackedUses == <<LeadersAreRecorded, P!LeadersWereElected, NothingIsCommittedFirst>>
AnnouncedIsBackedUses == <<CommitIndexIsBacked, NothingIsCommittedFirst>>
LogsWereGotUses ==
  <<EntriesAreRecorded, RangesAreNatural, Extension, KnownHadLeader, Growth, P!AppendsAreOfTermLog>>
ClaimsWereGotUses == <<LogsWereGot, RangesAreNatural, Extension, KnownHadLeader, Growth>>
AckedWasGotUses ==
  <<LogsWereGot', AckedIsKept', AckedWasWritten, RangesAreNatural, Extension, KnownHadLeader,
    Growth>>
AckedIsKeptUses ==
  <<P!Replication, KnownHadLeader, AckedWasWritten, LeadersAreRecorded, P!LogsAreCopied,
    P!TermsRise>>
VotesKeepPromisesUses ==
  <<AckedIsKept, AckedWasWritten, VotersVoted, RequestsClaim, KnownHadLeader, Extension,
    P!VotesAreKept, P!TermsRise, Growth>>
LackingIsExcusedUses ==
  <<ChecksAreRecorded, AckedIsKept, AckedWasWritten, ConfirmedWasAcked, KnownHadLeader, Extension,
    P!AppendsAreOfTermLog, P!TermsRise, Growth>>

Inv ==
  /\ WireTypeOK /\ OutboxWasSent /\ BallotsAreTrue /\ LeadersAreTree /\ ConfirmedWasAcked
  /\ RangesAreNatural /\ VotersVoted /\ ValuesWereWritten /\ AnnouncedWasCommitted
  /\ NothingIsCommittedFirst /\ ResponsesFollowRequests /\ AppendedWasAcked /\ LeftIsRecorded
  /\ CountedAreRecorded /\ ElectedAreRecorded /\ MatchesAreRecorded /\ CommitsAreRecorded
  /\ CommitIndexIsBacked /\ AnnouncedIsBacked /\ LogsWereGot /\ ClaimsWereGot /\ AckedIsKept
  /\ AckedWasGot /\ VotesKeepPromises /\ LackingIsExcused

THEOREM OnWireSpec /\ Past => []Inv /\ []AllAllowed

\* A state constraint for the check of these invariants in a small model.
IsSmall == P!IsSmall
=============================================================================
