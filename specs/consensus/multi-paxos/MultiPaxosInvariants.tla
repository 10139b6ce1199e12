------------------------ MODULE MultiPaxosInvariants ------------------------
(***************************************************************************)
(* What the invariants of MultiPaxosProof say about the present state,     *)
(* without a history.  A wrong step breaks them long before a slot has two *)
(* values.                                                                 *)
(***************************************************************************)
EXTENDS MultiPaxos

\* Not the spec's own definition, so that a mistake in that one shows.
IsMajority(S) == 2 * Cardinality(S) > N

Owns(i, b) == b % N = Rank[i] % N

BallotAt(j, s) == At(maxVBal[j], s, 0)
EntryAt(j, s)  == At(maxVal[j], s, None)

\* A vote stays on the disk until a later one in its slot replaces it.
HasVoted(j, s, b, v) ==
  BallotAt(j, s) > b \/ (BallotAt(j, s) = b /\ EntryAt(j, s) = v)

-----------------------------------------------------------------------------
\* What a server has sent or counted is true.

\* A server prepares and leads only the ballot that it has begun itself.
RunsOwnBallot ==
  \A i \in Server : phase[i] \in {"preparing", "accepting"} =>
    maxBal[i] > 0 /\ Owns(i, maxBal[i])

\* A server votes in the ballot of its promise.  A candidate has not done so
\* yet, and a leader has in every slot of its log.
BallotsOfLog ==
  \A i \in Server : \A s \in DOMAIN maxVBal[i] :
    /\ maxVBal[i][s] <= maxBal[i]
    /\ phase[i] = "preparing" => maxVBal[i][s] < maxBal[i]
    /\ Leads(i) => maxVBal[i][s] = maxBal[i]

\* A candidate counts its own report, so recovery does not shorten its log.
ReportsOwnLog ==
  \A i \in Server : phase[i] = "preparing" =>
    \E r \in promises[i] : Len(r.val) = Len(maxVal[i])

\* Only the owner of a ballot asks, and it has the ballot on disk by then.
OwnersAsk ==
  \A m \in msgs :
    IF m.type \in {"Promise", "Accepted"} THEN Owns(m.to, m.bal)
    ELSE Owns(m.from, m.bal) /\ m.bal <= maxBal[m.from]

\* A vote is stored before it is sent, and copies that of the ballot's owner.
VotesAreStored ==
  /\ \A m \in msgs : m.type \in {"Accept", "Accepted"} =>
       HasVoted(m.from, m.slot, m.bal, m.entry)
  /\ \A i, j \in Server : \A s \in DOMAIN maxVal[j] :
       Owns(i, BallotAt(j, s)) => HasVoted(i, s, BallotAt(j, s), EntryAt(j, s))

HasLastVotesBelow(r, b) ==
  /\ b <= maxBal[r.from]
  /\ \A s \in DOMAIN r.vBal \cup DOMAIN maxVBal[r.from] :
       LET c == At(r.vBal, s, 0)
       IN  /\ c < b /\ HasVoted(r.from, s, c, At(r.val, s, None))
           /\ BallotAt(r.from, s) = c \/ BallotAt(r.from, s) >= b

\* A report stays true, because its sender votes in no lower ballot again.
ReportsStayTrue ==
  /\ \A m \in msgs : m.type = "Promise" => HasLastVotesBelow(m, m.bal)
  /\ \A i \in Server : \A r \in promises[i] : HasLastVotesBelow(r, maxBal[i])

\* A leader counts a vote only in its own slot and in the present ballot.
CountedHaveVoted ==
  \A i \in Server : \A a \in accepts[i] :
    HasVoted(a.from, a.slot, maxBal[i], EntryAt(i, a.slot))

ClaimsAreTrue ==
  /\ RunsOwnBallot /\ BallotsOfLog /\ ReportsOwnLog /\ OwnersAsk
  /\ VotesAreStored /\ ReportsStayTrue /\ CountedHaveVoted

-----------------------------------------------------------------------------
\* Each phase ends with a majority.

CanWin(s, b) ==
  IsMajority({j \in Server : maxBal[j] <= b \/ BallotAt(j, s) = b})

\* A majority has promised the ballot of a leader.  Its reports have told the
\* leader of every entry that can win a lower ballot.
LeadersFollowPromises ==
  \A i \in Server : Leads(i) =>
    /\ IsMajority({j \in Server : maxBal[j] >= maxBal[i]})
    /\ \A j \in Server : \A s \in DOMAIN maxVal[j] :
         BallotAt(j, s) \in 1..maxBal[i] /\ EntryAt(j, s) # EntryAt(i, s) =>
           ~ CanWin(s, BallotAt(j, s))

\* What is left of a win of v in a ballot up to c: its voters can only vote
\* for v again.
IsOnMajority(s, v, c) ==
  \E b \in 1..c :
    LET voters == {j \in Server : BallotAt(j, s) >= b}
    IN  IsMajority(voters) /\ \A j \in voters : EntryAt(j, s) = v

\* A leader decides on a majority, and announces only what it has decided.
DecidedIsOnMajority ==
  /\ \A i \in Server : \A s \in DOMAIN decided[i] :
       IsOnMajority(s, decided[i][s], maxBal[i])
  /\ \A m \in msgs : m.type = "Commit" =>
       /\ m.upTo <= Len(decided[m.from])
       /\ \A s \in 1..m.upTo : IsOnMajority(s, decided[m.from][s], m.bal)

MajoritiesAgree == LeadersFollowPromises /\ DecidedIsOnMajority

-----------------------------------------------------------------------------
\* No step, not even a crash, takes back a promise or a vote.
DiskOnlyGrows ==
  [][\A i \in Server :
       /\ maxBal'[i] >= maxBal[i]
       /\ \A s \in DOMAIN maxVBal[i] \cup DOMAIN maxVBal'[i] :
            IF BallotAt(i, s)' = BallotAt(i, s)
            THEN EntryAt(i, s)' = EntryAt(i, s)
            ELSE BallotAt(i, s)' >= maxBal[i]]_vars
=============================================================================
