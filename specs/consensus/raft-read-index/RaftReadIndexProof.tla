------------------------- MODULE RaftReadIndexProof -------------------------
(***************************************************************************)
(* An answered read sees all that was committed when it was asked, for any *)
(* number of servers, terms, entries and reads, if all servers vote.       *)
(* Reads leave the invariants of RaftProof true.  The rest of the argument *)
(* has three parts:                                                        *)
(*                                                                         *)
(* 1. A leader that takes a read knows all commits up to its own term.     *)
(* 2. So if it misses one, a quorum is in later terms already.             *)
(* 3. None of these servers confirms the read, so it is never answered.    *)
(***************************************************************************)
EXTENDS RaftReadIndex, RaftProof

VARIABLES
  known, floor,             \* as in RaftReadIndexHistory
  ahead                     \* ahead[i][read]: who had a later term than i when
                            \* the read that waits at i began

\* An instance, because it and RaftHistory define the same names.
H == INSTANCE RaftReadIndexHistory

ReadHistorySpec == H!HistorySpec
HistoryTypeOK == H!HistoryTypeOK
IndexIsEnough == H!IndexIsEnough
LinearizableReads == H!LinearizableReads

AheadOf(i) == {j \in Server : currentTerm[j] > currentTerm[i]}

ReadPastInit == PastInit /\ ahead = [i \in Server |-> [read \in Read |-> {}]]

ReadPastNext ==
  /\ PastNext
  /\ ahead' = [i \in Server |-> [read \in Read |->
       IF WaitingAs(i, read) = {} THEN AheadOf(i) ELSE ahead[i][read]]]

ReadPast ==
  ReadPastInit /\ [][ReadPastNext]_<<allVars, known, floor, pastVars, ahead>>

RoundTypeOK ==
  /\ \A m \in msgs : m.type \in MessageType \/
       m \in [type : ReadMessageType, term : Term, from : Server, to : Server,
              round : Nat]
  /\ lastApplied \in [Server -> Nat]
  /\ \A i \in Server : reads[i] \subseteq Waiting
  /\ readRound \in [Server -> Nat]
  /\ readAcked \in [Server -> [Server -> Nat]]

RaftTypeOK == R!TypeOK

-----------------------------------------------------------------------------
\* 1. A leader that takes a read knows all commits up to its own term.

\* Nobody else commits in its term, and only a crash makes it forget.
LeaderKnowsOwnCommits ==
  \A <<t, n>> \in committed, i \in Server :
    Leader(i) /\ t = currentTerm[i] => n <= commitIndex[i]

TakesReads(i) == Leader(i) /\ Has(log[i], currentTerm[i], commitIndex[i])

\* It has inherited the commits of earlier terms, and its own entries stand
\* behind them.  That is why it commits one of its own first.
LeaderKnowsEarlierCommits ==
  \A <<t, n>> \in committed, i \in Server :
    TakesReads(i) /\ t <= currentTerm[i] => n <= commitIndex[i]

LEMMA /\ LeaderKnowsOwnCommits /\ CommittedIsInherited
      /\ RolesHaveTerms /\ LeaderHasTermLog /\ TermsRise
      => LeaderKnowsEarlierCommits

-----------------------------------------------------------------------------
\* 2. If it misses a commit, a quorum is in later terms.

\* Clients know only what has been the commit index of some server.
KnownIsCommitted == known > 0 => \E <<t, n>> \in committed : known <= n

KnownIsCommittedUses == <<CommitIndexIsCommitted'>>

HasQuorum(servers) == \E q \in Quorum : q \subseteq servers

\* The missed commit is of a later term, in which a quorum held its entry.
StaleLeaderIsBehind ==
  \A i \in Server :
    TakesReads(i) /\ commitIndex[i] < known => HasQuorum(AheadOf(i))

LEMMA /\ KnownIsCommitted /\ LeaderKnowsEarlierCommits
      /\ CommittedByQuorum /\ HeldIsOfTermLog
      => StaleLeaderIsBehind

\* A read notes the commit index of the moment at which it begins.
StaleReadIsBehind ==
  \A i \in Server : \A w \in reads[i] :
    w.index < floor[i][w.read] => HasQuorum(ahead[i][w.read])

StaleReadIsBehindUses ==
  <<StaleLeaderIsBehind, RolesHaveTerms, CommittedIsInLog>>

-----------------------------------------------------------------------------
\* 3. Who was in a later term does not confirm the read.

WasAsked(i, m) ==
  /\ m.term <= currentTerm[i] /\ ~ Stands(i, m.term)
  /\ Leader(i) /\ m.term = currentTerm[i] => m.round <= readRound[i]

\* A server leads only once in a term, so its rounds in that term only grow.
\* An answer repeats the term and the round of the question.
SentRoundsAreAsked ==
  /\ \A m \in Sent("ReadHeartbeat") : WasAsked(m.from, m)
  /\ \A m \in Sent("ReadAck") :
       WasAsked(m.to, m) /\ m.term <= currentTerm[m.from]

\* The read's round had not been asked when it began, and a server answers no
\* question of a term that it has left.
AheadStaySilent ==
  \A i \in Server : \A w \in reads[i] : \A j \in ahead[i][w.read] :
    /\ j \in AheadOf(i) /\ readAcked[i][j] < w.round
    /\ \A m \in Sent("ReadAck") :
         m.from = j /\ m.to = i /\ m.term = currentTerm[i] => m.round < w.round

\* A quorum that confirms a stale read would include one of these servers.
LEMMA StaleReadIsBehind /\ AheadStaySilent => IndexIsEnough

LinearizableReadsUses == <<IndexIsEnough>>

Reads ==
  /\ LeaderKnowsOwnCommits /\ KnownIsCommitted /\ StaleReadIsBehind
  /\ SentRoundsAreAsked /\ AheadStaySilent

ReadInv == RaftTypeOK /\ RoundTypeOK /\ Inv /\ Reads

THEOREM ReadHistorySpec /\ ReadPast =>
  /\ [](ReadInv /\ HistoryTypeOK)
  /\ []OnlyLeadersRead /\ []AppliedIsCommitted /\ []RoundsAreAsked
  /\ []AckIsOfTheTerm /\ []IndexIsEnough
  /\ LinearizableReads
  /\ []ElectionSafety /\ LeaderAppendOnly /\ []LogMatching
  /\ []LeaderCompleteness /\ []StateMachineSafety
  /\ VoteOnce /\ CommitGrows

-----------------------------------------------------------------------------
\* The spec's own types.  They come last, because their difference of two sets
\* of messages is costly for the solver to assume.

\* A leader asks only when a read waits for the round.
RoundsArePositive == \A m \in msgs : m.type \in ReadMessageType => m.round > 0

LEMMA RoundsArePositive => ReadTypeOK

THEOREM ReadHistorySpec /\ ReadPast => [](RoundsArePositive /\ ReadTypeOK)
=============================================================================
