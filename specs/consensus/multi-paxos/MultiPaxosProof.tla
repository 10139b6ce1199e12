-------------------------- MODULE MultiPaxosProof ---------------------------
(***************************************************************************)
(* Multi-Paxos decides one log, for any number of servers, ballots and     *)
(* slots.                                                                  *)
(*                                                                         *)
(* In each slot the argument is that of PaxosProof: a ballot has one       *)
(* value, and no other value can win a lower ballot.  Two things are new.  *)
(* One phase 1 is enough, because it shows that no lower ballot can win    *)
(* any slot beyond the recovered log.  And a Commit needs no values,       *)
(* because a vote in its ballot can only be for the winner.                *)
(*                                                                         *)
(* Not proved: liveness, and RLSpec and DecidedIsPrefix, which rest on the *)
(* recursive ChosenFrom.                                                   *)
(***************************************************************************)
EXTENDS MultiPaxosInvariants

ASSUME Rank \in [Server -> Nat] /\ IsFiniteSet(Server)

VARIABLE voted              \* <<server, slot, ballot, entry>> of every vote

\* A vote is new if it raises the ballot of its slot.
NewVotes(i) ==
  {<<i, s, maxVBal'[i][s], maxVal'[i][s]>> :
     s \in {t \in DOMAIN maxVBal'[i] :
              At(maxVBal'[i], t, 0) > At(maxVBal[i], t, 0)}}

HistoryInit == voted = {}
HistoryNext == voted' = voted \cup UNION {NewVotes(i) : i \in Server}

History == HistoryInit /\ [][HistoryNext]_<<vars, voted>>

HistoryTypeOK == voted \subseteq Server \X Slot \X Ballot \X Entry

\* A report is a copy of a log, with a ballot and a value for each slot.
ReportTypeOK ==
  /\ \A m \in msgs : m.type = "Promise" => Len(m.vBal) = Len(m.val)
  /\ \A i \in Server : \A r \in promises[i] : Len(r.vBal) = Len(r.val)

Quorum == {q \in SUBSET Server : IsQuorum(q)}

-----------------------------------------------------------------------------
\* A ballot has one value in each slot.

\* Only a vote writes to a log, and it leaves holes in the slots that it skips.
LogHoldsVotes ==
  \A i \in Server : \A s \in DOMAIN maxVBal[i] :
    IF maxVBal[i][s] > 0 THEN <<i, s, maxVBal[i][s], maxVal[i][s]>> \in voted
                         ELSE maxVal[i][s] = None

\* Promises only rise, so no vote is replaced by one of a lower ballot.
LatestVoteIsKept ==
  \A <<i, s, b, v>> \in voted : s <= Len(maxVBal[i]) /\ b <= maxVBal[i][s]

\* Whoever asks for a vote, or confirms one, has cast that vote.
SendersVoted ==
  \A m \in msgs : m.type \in {"Accept", "Accepted"} =>
    <<m.from, m.slot, m.bal, m.entry>> \in voted

\* So all votes of a ballot copy those of its owner; ranks make that unique.
OwnerVotesFirst ==
  \A <<j, s, b, v>> \in voted, i \in Server :
    Owns(i, b) => <<i, s, b, v>> \in voted

\* The owner picks a value only where it has not voted, and so nobody has.
OneValue ==
  \A <<i, s, b, v>> \in voted, <<j, t, c, w>> \in voted :
    s = t /\ b = c => v = w

-----------------------------------------------------------------------------
\* Later ballots keep a value that may have won.

\* In each slot, the report names its sender's last vote below ballot b.
IsTruthful(r, b) ==
  /\ b <= maxBal[r.from]
  /\ \A s \in DOMAIN r.vBal :
       r.vBal[s] > 0 => <<r.from, s, r.vBal[s], r.val[s]>> \in voted
  /\ \A <<j, s, c, v>> \in voted :
       j = r.from /\ c < b => s <= Len(r.vBal) /\ c <= r.vBal[s]

\* A promise stays true, because its sender votes in no lower ballot again.
PromisesAreKept ==
  /\ \A m \in msgs : m.type = "Promise" => IsTruthful(m, m.bal)
  /\ \A i \in Server : \A r \in promises[i] : IsTruthful(r, maxBal[i])

\* Each quorum has a server that has left ballot b without this vote.
CannotWin(s, b, v) ==
  \A q \in Quorum : \E j \in q : maxBal[j] > b /\ <<j, s, b, v>> \notin voted

\* Each quorum shares a server with those who have promised.  If it has
\* reported no vote in b or above, it has cast none in b, and never will.
UnreportedCannotWin ==
  \A i \in Server, s \in Slot, b \in Ballot, v \in Entry :
    /\ IsPrepared(i) /\ b < maxBal[i]
    /\ \A r \in promises[i] : At(r.vBal, s, 0) < b
    => CannotWin(s, b, v)

LEMMA PromisesAreKept => UnreportedCannotWin

\* Those who elected the leader had no votes beyond the log that it recovered.
TailIsFree ==
  \A i \in Server, s \in Slot, b \in Ballot, v \in Entry :
    Leads(i) /\ s > Len(maxVal[i]) /\ b < maxBal[i] => CannotWin(s, b, v)

TailIsFreeUses == <<UnreportedCannotWin>>

\* In slot s, nothing but w can win a ballot below c.
IsSafe(s, c, w) ==
  \A b \in Ballot, v \in Entry : b < c /\ v # w => CannotWin(s, b, v)

\* A vote is for a recovered entry, or in the free tail, or copies another.
VotesAreSafe == \A <<i, s, c, w>> \in voted : IsSafe(s, c, w)

\* Take the latest vote that is reported for the slot.  It is safe below its
\* ballot and has no rival in it, and the ballots above it are unreported.
RecoveredIsSafe ==
  \A i \in Server : IsPrepared(i) =>
    LET log == Recovered(promises[i])
    IN  \A s \in DOMAIN log : IsSafe(s, maxBal[i], log[s])

LEMMA UnreportedCannotWin /\ PromisesAreKept /\ OneValue /\ VotesAreSafe
        => RecoveredIsSafe

VotesAreSafeUses == <<RecoveredIsSafe, TailIsFree, SendersVoted>>

\* A quorum has voted for v in slot s, in one ballot that is at most c.
WonBy(s, c, v) ==
  \E b \in Ballot, q \in Quorum :
    b <= c /\ \A j \in q : <<j, s, b, v>> \in voted

\* A vote for another value would say that the winner cannot win.
WinnerStays ==
  \A <<i, s, c, w>> \in voted, v \in Entry : WonBy(s, c, v) => v = w

LEMMA OneValue /\ VotesAreSafe => WinnerStays

Won(s, v) ==
  \E b \in Ballot, q \in Quorum : \A j \in q : <<j, s, b, v>> \in voted

\* The later of two winning ballots has a vote, which is for the earlier winner.
OneWinner == \A s \in Slot, v, w \in Entry : Won(s, v) /\ Won(s, w) => v = w

LEMMA WinnerStays => OneWinner

\* The votes on disks and in flight are among all votes.
ChosenHasWon ==
  \A s \in UsedSlots : \A v \in ChosenIn(s) : v \in Entry /\ Won(s, v)

LEMMA LogHoldsVotes /\ SendersVoted => ChosenHasWon

\* So a slot has one chosen value, since it has one winner.
OneChosen == \A s \in UsedSlots : \A v, w \in ChosenIn(s) : v = w

LEMMA ChosenHasWon /\ OneWinner => OneChosen
LEMMA OneChosen => SlotAgreement

-----------------------------------------------------------------------------
\* Only a value that has won is decided.

\* A leader counts only votes of its own ballot, which copy its log.
CountedVoted ==
  \A i \in Server : Leads(i) => \A a \in accepts[i] :
    /\ a.slot <= Len(maxVal[i])
    /\ <<a.from, a.slot, maxBal[i], maxVal[i][a.slot]>> \in voted

\* A leader has counted a quorum, and a follower has the word of a leader.
DecidedHasWon ==
  \A i \in Server : \A s \in DOMAIN decided[i] :
    WonBy(s, maxBal[i], decided[i][s])

\* A leader announces only what it has decided.
AnnouncedHasWon ==
  \A m \in msgs : m.type = "Commit" =>
    /\ m.upTo <= Len(decided[m.from])
    /\ \A s \in 1..m.upTo : WonBy(s, m.bal, decided[m.from][s])

\* So a follower's vote in that ballot is for the leader's decision.
KnownIsDecided ==
  \A m \in msgs, i \in Server : m.type = "Commit" =>
    \A s \in 1..m.upTo : Knows(i, s, m.bal) => maxVal[i][s] = decided[m.from][s]

LEMMA AnnouncedHasWon /\ LogHoldsVotes /\ WinnerStays => KnownIsDecided

\* It may decide the value of that vote, since that decision has won.
KnownHasWon ==
  \A m \in msgs, i \in Server : m.type = "Commit" =>
    \A s \in 1..m.upTo : Knows(i, s, m.bal) => WonBy(s, m.bal, maxVal[i][s])

LEMMA AnnouncedHasWon /\ KnownIsDecided => KnownHasWon

\* HandleCommit stops at a slot in which it has a vote, and so inside its log.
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
\* What the logs hold.

\* A leader casts the first vote of its ballot in each slot, and keeps it.
TailHasNoVotes ==
  \A <<j, s, b, v>> \in voted, i \in Server :
    Leads(i) /\ b = maxBal[i] => s <= Len(maxVal[i])

LEMMA RunsOwnBallot /\ OwnerVotesFirst /\ LatestVoteIsKept => TailHasNoVotes

\* So neither its ballot nor a lower one has won a slot beyond its log.
TailHasNoWinner ==
  \A i \in Server, s \in Slot, v \in Entry :
    Leads(i) /\ WonBy(s, maxBal[i], v) => s <= Len(maxVal[i])

LEMMA TailIsFree /\ TailHasNoVotes => TailHasNoWinner

\* Nobody has promised more than the latest leader, so all decisions have won
\* by its ballot.  It has voted in their slots, and so for them.
LeaderHasDecisions ==
  \A i, j \in Server : IsLatestLeader(i) =>
    \A s \in DOMAIN decided[j] : At(maxVal[i], s, None) = decided[j][s]

LEMMA /\ DecidedHasWon /\ TailHasNoWinner /\ WinnerStays
      /\ RunsOwnBallot /\ BallotsOfLog /\ LogHoldsVotes
      => LeaderHasDecisions
LEMMA LeaderHasDecisions => LeaderKnowsAll

\* A leader votes for a reported value, for NoOp, or for a command it takes.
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

\* For the runs in which TLC checks these invariants.
ThreeRanks == [s1 |-> 1, s2 |-> 2, s3 |-> 3]
IsSmall == \A i \in Server : maxBal[i] <= 4 /\ Len(maxVal[i]) <= 3
=============================================================================
