--------------------------- MODULE PaxosInvariants --------------------------
(***************************************************************************)
(* What the invariants of PaxosProof say about the present state, without  *)
(* a history.  A wrong step breaks them long before two values are chosen. *)
(***************************************************************************)
EXTENDS Paxos

\* Not the spec's own definition, so that a mistake in that one shows.
IsMajority(S) == 2 * Cardinality(S) > N

Owns(i, b) == b % N = Rank[i] % N

\* A vote stays on the disk until a later one replaces it.
HasVoted(j, b, v) == maxVBal[j] > b \/ (maxVBal[j] = b /\ maxVal[j] = v)

-----------------------------------------------------------------------------
\* What a server has sent or counted is true.

\* A server prepares a new ballot of its own, and stops when it votes.
PreparesOwnBallot ==
  \A i \in Server : phase[i] = "preparing" =>
    /\ Owns(i, maxBal[i]) /\ maxVBal[i] < maxBal[i]
    /\ proposal[i] # None /\ Report(i) \in promises[i]

\* Only the owner of a ballot asks, and it has the ballot on disk by then.
OwnersAsk ==
  \A m \in msgs :
    /\ m.type \in {"Prepare", "Accept"} =>
         Owns(m.from, m.bal) /\ m.bal <= maxBal[m.from]
    /\ m.type \in {"Promise", "Accepted"} => Owns(m.to, m.bal)

\* A vote is a promise too, and copies the vote of the ballot's owner.
VotesAreStored ==
  \A v \in Votes, i \in Server : i = v.from \/ Owns(i, v.bal) =>
    HasVoted(i, v.bal, v.val) /\ v.bal <= maxBal[i]

IsLastVoteBelow(r, b) ==
  /\ r.vBal < b /\ b <= maxBal[r.from]
  /\ HasVoted(r.from, r.vBal, r.val)
  /\ maxVBal[r.from] = r.vBal \/ maxVBal[r.from] >= b

\* A report stays true, because its sender votes in no lower ballot again.
ReportsStayTrue ==
  /\ \A m \in msgs : m.type = "Promise" => IsLastVoteBelow(m, m.bal)
  /\ \A i \in Server : \A r \in promises[i] : IsLastVoteBelow(r, maxBal[i])

\* A proposer counts only the votes of its present ballot.
CountedHaveVoted ==
  \A i \in Server : phase[i] = "accepting" =>
    /\ Owns(i, maxBal[i])
    /\ \A j \in accepts[i] \cup {i} : HasVoted(j, maxBal[i], maxVal[i])

ClaimsAreTrue ==
  /\ PreparesOwnBallot /\ OwnersAsk /\ VotesAreStored
  /\ ReportsStayTrue /\ CountedHaveVoted

-----------------------------------------------------------------------------
\* Each phase ends with a majority.

CanWin(u, votes) ==
  IsMajority({j \in Server :
                maxBal[j] <= u.bal \/ [u EXCEPT !.from = j] \in votes})

\* A majority has promised a ballot before it gets a value, and its reports
\* rule out that another value wins a lower ballot.
VotesFollowPromises ==
  LET votes == Votes
  IN  \A v \in votes :
        /\ IsMajority({j \in Server : maxBal[j] >= v.bal})
        /\ \A u \in votes : u.bal < v.bal /\ u.val # v.val => ~ CanWin(u, votes)

\* The voters of a winning ballot can only vote for its value again.
DecidedIsOnMajority ==
  \A d \in Decisions \cup {m.val : m \in {n \in msgs : n.type = "Decided"}} :
    \E b \in {maxVBal[i] : i \in Server} \ {0} :
      /\ IsMajority({j \in Server : maxVBal[j] >= b})
      /\ \A v \in Votes : v.bal >= b => v.val = d

MajoritiesAgree == VotesFollowPromises /\ DecidedIsOnMajority

-----------------------------------------------------------------------------
\* No step, not even a crash, takes back a promise or a vote.
DiskOnlyGrows ==
  [][\A i \in Server :
       /\ maxBal'[i] >= maxBal[i] /\ maxVBal'[i] >= maxVBal[i]
       /\ maxVBal'[i] = maxVBal[i] => maxVal'[i] = maxVal[i]
       /\ maxVBal'[i] > maxVBal[i] => maxVBal'[i] >= maxBal[i]]_vars
=============================================================================
