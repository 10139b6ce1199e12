-------------------------- MODULE MultiPaxosProof ---------------------------
(***************************************************************************)
(* Proves that the servers of Multi-Paxos agree on one log, for any number *)
(* of servers, ballots and slots.  A value "wins" a slot in a ballot when  *)
(* a quorum votes for it there.                                            *)
(*                                                                         *)
(* Within each slot, the argument is that of PaxosProof: a ballot has one  *)
(* value, and no other value can win in a lower ballot.  Two arguments are *)
(* new.  First, a leader needs only one phase 1 for all slots.  In that    *)
(* phase it recovers a log, and learns that no lower ballot can win any    *)
(* slot beyond the end of this log.  Second, a Commit message need not     *)
(* carry values.  If a follower has voted in the ballot of the Commit, its *)
(* vote can only be for the winning value.                                 *)
(*                                                                         *)
(* The winners of the slots up to the first gap form a log that only       *)
(* grows, as the problem ReplicatedLog requires.                           *)
(***************************************************************************)
EXTENDS MultiPaxosInvariants

ASSUME Rank \in [Server -> Nat] /\ IsFiniteSet(Server)

VARIABLES
  voted,                    \* <<server, slot, ballot, entry>> for every vote ever cast
  winners                   \* <<slot, entry>> for every entry that has won a slot

Quorum == {q \in SUBSET Server : IsQuorum(q)}

Won(s, v) ==
  \E b \in Ballot, q \in Quorum : \A j \in q : <<j, s, b, v>> \in voted

\* The votes that server i casts in this step.  A vote in a slot counts as new
\* if the step raises the ballot that i has stored for that slot.
NewVotes(i) ==
  {<<i, s, maxVBal'[i][s], maxVal'[i][s]>> :
     s \in {t \in DOMAIN maxVBal'[i] :
              At(maxVBal'[i], t, 0) > At(maxVBal[i], t, 0)}}

Winners == {pair \in Slot \X Entry : Won(pair[1], pair[2])}

HistoryInit == voted = {} /\ winners = {}
HistoryNext == voted' = voted \cup UNION {NewVotes(i) : i \in Server}
WinnersNext == winners' = winners \cup Winners'

History == HistoryInit /\ [][HistoryNext /\ WinnersNext]_<<vars, voted, winners>>

HistoryTypeOK == voted \subseteq Server \X Slot \X Ballot \X Entry

\* A report is a copy of a log, with a ballot and a value for each slot.
ReportTypeOK ==
  /\ \A m \in msgs : m.type = "Promise" => Len(m.vBal) = Len(m.val)
  /\ \A i \in Server : \A r \in promises[i] : Len(r.vBal) = Len(r.val)

-----------------------------------------------------------------------------
\* Each ballot has at most one value per slot.

\* Each slot of a log holds either a vote that the server has cast, or a hole.
LogHoldsVotes ==
  \A i \in Server : \A s \in DOMAIN maxVBal[i] :
    IF maxVBal[i][s] > 0 THEN <<i, s, maxVBal[i][s], maxVal[i][s]>> \in voted
                         ELSE maxVal[i][s] = None

\* A server stores its latest vote in each slot.  The ballot that a server has
\* promised never decreases, so a vote is never replaced by a vote in a lower
\* ballot.
LatestVoteIsKept ==
  \A <<i, s, b, v>> \in voted : s <= Len(maxVBal[i]) /\ b <= maxVBal[i][s]

\* The sender of an Accept or Accepted has cast the vote that the message names.
SendersVoted ==
  \A m \in msgs : m.type \in {"Accept", "Accepted"} =>
    <<m.from, m.slot, m.bal, m.entry>> \in voted

\* Every vote in a ballot is a copy of a vote of the ballot's owner.  The
\* owner is unique because ranks are distinct.
OwnerVotesFirst ==
  \A <<j, s, b, v>> \in voted, i \in Server :
    Owns(i, b) => <<i, s, b, v>> \in voted

\* All votes in one slot and ballot are for the same value.  The ballot's owner
\* picks a value for a slot only if it has not yet voted in that slot and
\* ballot.  By OwnerVotesFirst, no other server has then voted there either.
OneValue ==
  \A <<i, s, b, v>> \in voted, <<j, t, c, w>> \in voted :
    s = t /\ b = c => v = w

-----------------------------------------------------------------------------
\* If a value may have won a ballot, later ballots use the same value.

\* Whether report r names, for each slot, its sender's last vote below ballot b.
IsTruthful(r, b) ==
  /\ b <= maxBal[r.from]
  /\ \A s \in DOMAIN r.vBal :
       r.vBal[s] > 0 => <<r.from, s, r.vBal[s], r.val[s]>> \in voted
  /\ \A <<j, s, c, v>> \in voted :
       j = r.from /\ c < b => s <= Len(r.vBal) /\ c <= r.vBal[s]

\* Every report that is sent with a promise keeps satisfying IsTruthful.  The
\* reason is that a server that has promised a ballot never again votes in a
\* lower ballot.
PromisesAreKept ==
  /\ \A m \in msgs : m.type = "Promise" => IsTruthful(m, m.bal)
  /\ \A i \in Server : \A r \in promises[i] : IsTruthful(r, maxBal[i])

\* Whether every quorum contains a server that has promised a ballot above b and
\* that did not vote for v in slot s and ballot b.
CannotWin(s, b, v) ==
  \A q \in Quorum : \E j \in q : maxBal[j] > b /\ <<j, s, b, v>> \notin voted

\* Suppose that the servers of a quorum have promised i's ballot, and that b is
\* a lower ballot.  Suppose also that every vote that these servers reported for
\* slot s is from a ballot below b.  Then no value can be chosen for s in ballot
\* b.  The reason is that every quorum contains one of these servers, and that
\* server has not voted for s in b and never will.
UnreportedCannotWin ==
  \A i \in Server, s \in Slot, b \in Ballot, v \in Entry :
    /\ IsPrepared(i) /\ b < maxBal[i]
    /\ \A r \in promises[i] : At(r.vBal, s, 0) < b
    => CannotWin(s, b, v)

LEMMA PromisesAreKept => UnreportedCannotWin

\* In a slot beyond the end of the leader's log, no ballot below the leader's
\* can choose a value.  The reason is that the servers that elected the leader
\* had not voted in any such slot.
TailIsFree ==
  \A i \in Server, s \in Slot, b \in Ballot, v \in Entry :
    Leads(i) /\ s > Len(maxVal[i]) /\ b < maxBal[i] => CannotWin(s, b, v)

TailIsFreeUses == <<UnreportedCannotWin>>

\* Whether w is the only value that can win slot s in a ballot below c.
IsSafe(s, c, w) ==
  \A b \in Ballot, v \in Entry : b < c /\ v # w => CannotWin(s, b, v)

\* The value of every vote satisfies IsSafe.  There are three kinds of vote: a
\* new leader's vote for an entry that it has recovered, a leader's vote in a
\* slot beyond the recovered log, and a follower's vote that repeats the
\* leader's.
VotesAreSafe == \A <<i, s, c, w>> \in voted : IsSafe(s, c, w)

\* Every entry that a new leader recovers satisfies IsSafe.  Suppose that the
\* latest vote reported for the entry's slot is for value w in ballot c.  In
\* ballots below c, no other value can win, by VotesAreSafe.  In ballot c, all
\* votes are for w.  In ballots between c and the leader's ballot, no value can
\* win, by UnreportedCannotWin.
RecoveredIsSafe ==
  \A i \in Server : IsPrepared(i) =>
    LET log == Recovered(promises[i])
    IN  \A s \in DOMAIN log : IsSafe(s, maxBal[i], log[s])

LEMMA UnreportedCannotWin /\ PromisesAreKept /\ OneValue /\ VotesAreSafe
        => RecoveredIsSafe

VotesAreSafeUses == <<RecoveredIsSafe, TailIsFree, SendersVoted>>

\* Whether there is a ballot, no higher than c, in which a quorum has voted for
\* v in slot s.
WonBy(s, c, v) ==
  \E b \in Ballot, q \in Quorum :
    b <= c /\ \A j \in q : <<j, s, b, v>> \in voted

\* Once v has won a slot, every vote in that ballot or a later one is for v.  By
\* VotesAreSafe, a later vote for another value would imply that v cannot win.
WinnerStays ==
  \A <<i, s, c, w>> \in voted, v \in Entry : WonBy(s, c, v) => v = w

LEMMA OneValue /\ VotesAreSafe => WinnerStays

\* At most one value wins a slot.  Suppose that the slot is won in two ballots.
\* Then some server has voted for the winner of the later ballot.  By
\* WinnerStays, that vote is for the value that won the earlier ballot.
OneWinner == \A s \in Slot, v, w \in Entry : Won(s, v) /\ Won(s, w) => v = w

LEMMA WinnerStays => OneWinner

\* Every chosen value satisfies Won.  The reason is that Won counts all votes
\* ever cast, while ChosenIn counts only a subset of them: the votes that are on
\* disk or in flight.
ChosenHasWon ==
  \A s \in UsedSlots : \A v \in ChosenIn(s) : v \in Entry /\ Won(s, v)

LEMMA LogHoldsVotes /\ SendersVoted => ChosenHasWon

\* Hence at most one value is chosen in a slot.
OneChosen == \A s \in UsedSlots : \A v, w \in ChosenIn(s) : v = w

LEMMA ChosenHasWon /\ OneWinner => OneChosen
LEMMA OneChosen => SlotAgreement

-----------------------------------------------------------------------------
\* Only a value that has won is decided.

\* A leader counts only votes that were cast in its ballot for an entry of its
\* log.
CountedVoted ==
  \A i \in Server : Leads(i) => \A a \in accepts[i] :
    /\ a.slot <= Len(maxVal[i])
    /\ <<a.from, a.slot, maxBal[i], maxVal[i][a.slot]>> \in voted

\* A quorum has voted for every decided entry.  A leader decides an entry after
\* it has counted those votes, and a follower decides it after it has received a
\* leader's Commit.
DecidedHasWon ==
  \A i \in Server : \A s \in DOMAIN decided[i] :
    WonBy(s, maxBal[i], decided[i][s])

\* A leader announces only slots that it has decided, so a quorum has voted for
\* their entries.
AnnouncedHasWon ==
  \A m \in msgs : m.type = "Commit" =>
    /\ m.upTo <= Len(decided[m.from])
    /\ \A s \in 1..m.upTo : WonBy(s, m.bal, decided[m.from][s])

\* Suppose that a Commit message announces a slot as decided, and that a
\* follower has voted in this slot in the ballot of the message.  Then the
\* follower's vote is for the entry that the leader has decided.
KnownIsDecided ==
  \A m \in msgs, i \in Server : m.type = "Commit" =>
    \A s \in 1..m.upTo : Knows(i, s, m.bal) => maxVal[i][s] = decided[m.from][s]

LEMMA AnnouncedHasWon /\ LogHoldsVotes /\ WinnerStays => KnownIsDecided

\* Suppose that a Commit message announces a slot as decided, and that a
\* follower has voted in this slot in the ballot of the message.  Then the value
\* that the follower voted for has won the slot, so the follower may decide it.
KnownHasWon ==
  \A m \in msgs, i \in Server : m.type = "Commit" =>
    \A s \in 1..m.upTo : Knows(i, s, m.bal) => WonBy(s, m.bal, maxVal[i][s])

LEMMA AnnouncedHasWon /\ KnownIsDecided => KnownHasWon

\* The last slot that HandleCommit marks as decided is one in which the follower
\* has voted.  So HandleCommit never reads beyond the end of the follower's log.
CommitEndsAtVote ==
  \A m \in msgs : m.type = "Commit" =>
    LET n    == Len(decided[m.to])
        last == Max({n} \cup {t \in (n + 1)..m.upTo :
                                \A s \in (n + 1)..t : Knows(m.to, s, m.bal)})
    IN  last > n => Knows(m.to, last, m.bal)

LEMMA MultiTypeOK => CommitEndsAtVote

DecidedHasWonUses ==
  <<CountedVoted, RunsOwnBallot, KnownHasWon, CommitEndsAtVote>>

LEMMA DecidedHasWon /\ OneWinner => PrefixesAgree

-----------------------------------------------------------------------------
\* The contents of the logs.

\* In the slots beyond the end of a leader's log, no server has voted in that
\* leader's ballot.  The reason is that the leader casts the first vote in each
\* slot, and keeps that vote in its log.
TailHasNoVotes ==
  \A <<j, s, b, v>> \in voted, i \in Server :
    Leads(i) /\ b = maxBal[i] => s <= Len(maxVal[i])

LEMMA RunsOwnBallot /\ OwnerVotesFirst /\ LatestVoteIsKept => TailHasNoVotes

\* Hence no slot beyond the end of the leader's log has been won, either in the
\* leader's ballot or in a lower one.
TailHasNoWinner ==
  \A i \in Server, s \in Slot, v \in Entry :
    Leads(i) /\ WonBy(s, maxBal[i], v) => s <= Len(maxVal[i])

LEMMA TailIsFree /\ TailHasNoVotes => TailHasNoWinner

\* The log of the leader with the highest ballot contains every decided entry.
\* No server has promised a higher ballot, so each decided entry has won its
\* slot in the leader's ballot or a lower one.  The leader has voted in that
\* slot, and by WinnerStays its vote is for that entry.
LeaderHasDecisions ==
  \A i, j \in Server : IsLatestLeader(i) =>
    \A s \in DOMAIN decided[j] : At(maxVal[i], s, None) = decided[j][s]

LEMMA /\ DecidedHasWon /\ TailHasNoWinner /\ WinnerStays
      /\ RunsOwnBallot /\ BallotsOfLog /\ LogHoldsVotes
      => LeaderHasDecisions
LEMMA LeaderHasDecisions => LeaderKnowsAll

\* Every vote is for NoOp or a proposed command, because a leader votes only for
\* a reported value, for NoOp, or for a command that it takes from a client.
VotedIsProposed ==
  \A <<j, s, b, v>> \in voted : v = NoOp \/ \E i \in Server : v \in proposal[i]

LEMMA LogHoldsVotes /\ VotedIsProposed => OnlyCommands

-----------------------------------------------------------------------------
Inv ==
  /\ MultiTypeOK /\ HistoryTypeOK /\ ReportTypeOK
  /\ RunsOwnBallot /\ BallotsOfLog /\ ReportsOwnLog /\ LogHoldsVotes
  /\ LatestVoteIsKept /\ SendersVoted /\ OwnerVotesFirst /\ OneValue
  /\ PromisesAreKept /\ TailIsFree /\ VotesAreSafe
  /\ CountedVoted /\ DecidedHasWon /\ AnnouncedHasWon /\ VotedIsProposed

THEOREM MultiSpec /\ History =>
  /\ [](Inv /\ SlotAgreement /\ PrefixesAgree /\ OnlyCommands /\ LeaderKnowsAll)
  /\ DecisionsStable /\ LeaderKeepsCommands

-----------------------------------------------------------------------------
\* The winners form a replicated log.

\* No vote is ever withdrawn, so a winner stays one.
WinnersHaveWon == \A <<s, v>> \in winners : s \in Slot /\ v \in Entry /\ Won(s, v)
WonAreWinners  == Winners \subseteq winners

HasWinner(s) == \E v \in Entry : <<s, v>> \in winners
Winner(s)    == CHOOSE v \in Entry : <<s, v>> \in winners

Longest == Max({0} \cup {Len(maxVal[i]) : i \in Server})

\* A slot has at most one winner, and only if some log reaches that slot.
WinnersFit ==
  \A <<s, v>> \in winners : s \in 1..Longest /\ v \in Entry /\ Winner(s) = v

LEMMA WinnersHaveWon /\ LatestVoteIsKept /\ OneWinner => WinnersFit

\* The first slot that has no winner.
Gap ==
  LET gaps == {t \in 1..Longest : ~ HasWinner(t)} \cup {Longest + 1}
  IN  CHOOSE t \in gaps : \A u \in gaps : t <= u

GapIsFirst ==
  /\ Gap \in Nat \ {0} /\ ~ HasWinner(Gap)
  /\ \A t \in 1..(Gap - 1) : HasWinner(t)

LEMMA WinnersFit => GapIsFirst

\* The winners of the slots from s up to that gap.
WonFrom(s) == [k \in 1..(Gap - s) |-> Winner(s + k - 1)]

Log == INSTANCE ReplicatedLog WITH chosen <- WonFrom(1)

\* These are RLSpec and DecidedIsPrefix for the log of the winners. They also hold
\* if messages are lost.
WonLogSpec == Log!Spec
DecidedIsInWonLog == \A i \in Server : IsPrefix(decided[i], WonFrom(1))

DecidedAreWinners == \A i \in Server : \A s \in DOMAIN decided[i] : <<s, decided[i][s]>> \in Winners

LEMMA DecidedHasWon => DecidedAreWinners
LEMMA WonAreWinners /\ WinnersFit /\ GapIsFirst /\ DecidedAreWinners => DecidedIsInWonLog

WonLogSpecUses == <<WinnersFit, GapIsFirst, WinnersFit', GapIsFirst'>>

THEOREM MultiSpec /\ History =>
  /\ [](WinnersHaveWon /\ WonAreWinners /\ WinnersFit /\ GapIsFirst)
  /\ [](DecidedAreWinners /\ DecidedIsInWonLog) /\ WonLogSpec

-----------------------------------------------------------------------------
\* ChosenIn finds the votes in the messages. If none is lost, it finds exactly
\* the winners, so the log of RLSpec is the log of the winners.

NothingIsLost == [][msgs \subseteq msgs']_msgs

\* Every vote appears in a message, unless there is only one server. That server
\* keeps voting for the same entry.
VotesAreSeen ==
  \A <<i, s, b, v>> \in voted : Others(i) # {} =>
    \E m \in msgs : /\ m.type \in {"Accept", "Accepted"}
                    /\ m.from = i /\ m.slot = s /\ m.bal = b /\ m.entry = v

WinnersAreChosen == \A <<s, v>> \in winners : v \in ChosenIn(s)
ChosenHaveWon    == \A s \in Slot : \A v \in ChosenIn(s) : v \in Entry /\ Won(s, v)

\* The second premise follows from the first. It only leads the solver to Winners.
WonAreRecorded ==
  \A s \in Slot, v \in Entry : Won(s, v) \/ <<s, v>> \in Winners => <<s, v>> \in winners

ChosenAreRecorded == \A s \in Slot : \A v \in ChosenIn(s) : <<s, v>> \in winners

LEMMA /\ VotesAreSeen /\ WinnersHaveWon /\ LatestVoteIsKept /\ LogHoldsVotes /\ WinnerStays
      => WinnersAreChosen
LEMMA LogHoldsVotes /\ SendersVoted => ChosenHaveWon
LEMMA WonAreWinners => WonAreRecorded
LEMMA ChosenHaveWon /\ WonAreRecorded => ChosenAreRecorded

THEOREM MultiSpec /\ History /\ NothingIsLost =>
  [](VotesAreSeen /\ WinnersAreChosen /\ ChosenHaveWon /\ WonAreRecorded /\ ChosenAreRecorded)

\* The ranks and the state constraint with which TLC checks these invariants.
ThreeRanks == [s1 |-> 1, s2 |-> 2, s3 |-> 3]
IsSmall == \A i \in Server : maxBal[i] <= 4 /\ Len(maxVal[i]) <= 3
=============================================================================
