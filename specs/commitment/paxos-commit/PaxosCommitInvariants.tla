------------------------ MODULE PaxosCommitInvariants -----------------------
(***************************************************************************)
(* What the invariants of PaxosCommitProof say about the present state,    *)
(* without a history.  A wrong step breaks them long before two processes  *)
(* disagree.                                                               *)
(***************************************************************************)
EXTENDS PaxosCommit

\* Not the spec's own definition, so that a mistake in that one shows.
IsMajority(S) == 2 * Cardinality(S) > Cardinality(Acceptor)

Owns(l, b) == b % Cardinality(Leader) = Rank[l] % Cardinality(Leader)

Sent(type) == {m \in msgs : m.type = type}

\* The proposals for r of which a process or a message still tells.
Proposals(r) ==
  ({votes[a][r] : a \in Acceptor}
     \cup {tmVotes[l][r] : l \in {k \in Leader : tmState[k] # "voting"}}
     \cup {Yes : m \in {n \in Sent("Prepared") : n.rm = r}}
     \cup {m.votes[r] : m \in Sent("Phase1b")}
     \cup {[bal |-> m.bal, val |-> m.vals[r]] : m \in Sent("Phase2a")})
  \ {NoVote}

HasNoYes(r)   == \A p \in Proposals(r) : p.val # "prepared"
HasRefused(r) == rmLog[r] = "aborted" /\ HasNoYes(r)

-----------------------------------------------------------------------------
\* What a process has sent or counted is true.

\* A participant logs its answer first, and every "prepared" copies its yes.
AnswersAreStored ==
  /\ \A r \in RM : /\ rmState[r] \in {rmLog[r], "crashed"}
                   /\ rmLog[r] = "working" => HasNoYes(r)
  /\ \A m \in Sent("Aborted") : HasRefused(m.rm)

\* A leader begins with its rank, and adds the number of leaders.
LeadsOwnBallot == \A l \in Leader : tmBallot[l] > 0 => Owns(l, tmBallot[l])

\* A leader has a ballot on disk before it asks, and never returns to 0.
OwnersAsk ==
  /\ \A l \in Leader :
       /\ tmState[l] \in {"init", "voting"} => tmBallot[l] = 0
       /\ tmState[l] \in {"phase1", "phase2"} => tmBallot[l] > 0
  /\ \A m \in Sent("Phase1a") \cup Sent("Phase2a") :
       Owns(m.from, m.bal) /\ m.bal <= tmBallot[m.from]

HasNoVoteBetween(a, f, b) ==
  /\ b <= mbal[a]
  /\ \A r \in RM : /\ f[r].bal < b
                   /\ votes[a][r].bal <= f[r].bal \/ votes[a][r].bal >= b

\* A report stays true, because its sender votes in no lower ballot again.
\* Of the reported votes, a leader keeps the latest.
ReportsStayTrue ==
  /\ \A m \in Sent("Phase1b") : HasNoVoteBetween(m.from, m.votes, m.bal)
  /\ \A l \in Leader : tmState[l] = "phase1" =>
       \A a \in tmHeard[l] : HasNoVoteBetween(a, tmVotes[l], tmBallot[l])

HasVoted(a, b) == \A r \in RM : votes[a][r].bal \in b..mbal[a]

\* An acceptor confirms a ballot when it has voted in all instances, and a
\* vote is a promise too.
CountedHaveVoted ==
  /\ \A m \in Sent("Phase2b") : HasVoted(m.from, m.bal)
  /\ \A l \in Leader : tmState[l] \in {"voting", "phase2"} =>
       \A a \in tmHeard[l] : HasVoted(a, tmBallot[l])

ClaimsAreTrue ==
  /\ AnswersAreStored /\ LeadsOwnBallot /\ OwnersAsk
  /\ ReportsStayTrue /\ CountedHaveVoted

-----------------------------------------------------------------------------
\* Each phase ends with a majority.

CanWin(r, p) ==
  IsMajority({a \in Acceptor : mbal[a] <= p.bal \/ votes[a][r] = p})

\* A majority has promised a ballot before it gets its one value, and its
\* reports rule out that the other value wins a lower ballot.
ProposalsFollowPromises ==
  \A r \in RM :
    LET all == Proposals(r)
    IN  \A q \in all :
          /\ IsMajority({a \in Acceptor : mbal[a] >= q.bal})
          /\ \A p \in all : p.bal <= q.bal /\ p.val # q.val =>
               p.bal < q.bal /\ ~ CanWin(r, p)

\* The voters of a winning ballot can only vote for its value again.
IsOnMajority(r, v) ==
  \E b \in {votes[a][r].bal : a \in Acceptor} \ {NoVote.bal} :
    /\ IsMajority({a \in Acceptor : votes[a][r].bal >= b})
    /\ \A p \in Proposals(r) : p.bal >= b => p.val = v

\* A commit needs every instance; an abort needs one, or a no.
DecidedIsOnMajority ==
  /\ "committed" \in Known \/ Sent("Commit") # {} =>
       \A r \in RM : IsOnMajority(r, "prepared")
  /\ "aborted" \in Known \/ Sent("Abort") # {} =>
       \E r \in RM : HasRefused(r) \/ IsOnMajority(r, "aborted")

MajoritiesAgree == ProposalsFollowPromises /\ DecidedIsOnMajority

-----------------------------------------------------------------------------
\* No step, not even a crash, takes back a ballot, a promise or a vote, and
\* no leader begins a ballot twice.
DiskOnlyGrows ==
  [][/\ \A l \in Leader :
          /\ tmBallot'[l] >= tmBallot[l]
          /\ tmState[l] # "phase1" /\ tmState'[l] = "phase1" =>
               tmBallot'[l] > tmBallot[l]
     /\ \A a \in Acceptor :
          /\ mbal'[a] >= mbal[a]
          /\ \A r \in RM :
               votes'[a][r] # votes[a][r] => votes'[a][r].bal >= mbal[a]]_vars
=============================================================================
