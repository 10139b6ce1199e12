------------------------ MODULE ThreePhaseCommitProof -----------------------
(***************************************************************************)
(* Three-phase commit is atomic for any number of participants, if only    *)
(* the failed are silent.  Then one process leads at a time.  It commits   *)
(* only when nobody who takes part is merely prepared, and aborts only     *)
(* when none of them is precommitted or can become so.  Either stays true, *)
(* and leaves a later leader no other choice.                              *)
(***************************************************************************)
EXTENDS ThreePhaseCommit

ASSUME Rank \in [RM -> Nat] /\ Synchronous \in BOOLEAN

Sent(type) == {m \in msgs : m.type = type}

\* Every change is written to disk in the same step, and a crash leaves a mark.
MemoryIsDisk ==
  /\ \/ tmState = "crashed" /\ tmFailed
     \/ tmState \in {"init", "voting"} /\ tmLog = "init" /\ ~ tmFailed
     \/ tmState = tmLog /\ tmLog # "init"
  /\ \A r \in RM :
       rmState[r] = rmLog[r] \/ (rmState[r] = "crashed" /\ rmFailed[r])

\* A backup gives up its role when it decides, crashes or reports to another.
BackupsTakePart ==
  \A r \in RM : rmRole[r] # "following" => TakesPart(r) /\ rmLeader[r] = r

\* Whoever sends an order has logged that decision, and never takes it back.
OrdersAreLogged ==
  \A r \in RM :
    /\ InFlight("Commit", r) => "committed" \in Logged
    /\ InFlight("Abort", r) => "aborted" \in Logged

-----------------------------------------------------------------------------
\* One leader at a time

TookOver(r) ==
  /\ tmFailed /\ \A s \in RM : Rank[s] < Rank[r] => rmFailed[s]
  /\ rmLog[r] # "working"
  /\ TakesPart(r) => rmRole[r] # "following"

\* A backup begins when all before it have failed, and leads until it decides
\* or fails.
LeadersTookOver ==
  \A r \in RM : rmLeader[r] # TM => TookOver(rmLeader[r])

\* Only then does it speak, and only to those after it.
SendersTookOver ==
  \A m \in msgs :
    /\ m.type \in {"StateRequest", "PreCommit"} /\ m.from # TM =>
         TookOver(m.from) /\ Rank[m.from] < Rank[m.rm]
    /\ m.type = "StateReport" => TookOver(m.to) /\ Rank[m.to] < Rank[m.rm]

Follows(s, r) ==
  /\ rmLog[s] # "working"
  /\ TakesPart(s) => RankOf(rmLeader[s]) >= Rank[r]

\* Who has reported to a backup obeys no earlier leader.
ReportersFollow ==
  /\ \A m \in Sent("StateReport") : Follows(m.rm, m.to)
  /\ \A r, s \in RM :
       \/ rmRole[r] = "collecting" /\ s \in rmHeard[r]
       \/ rmRole[r] = "precommitting" /\ s \in After(r) /\ ~ rmFailed[s]
       => Follows(s, r)

\* A backup precommits only when it has the reports of all who have not failed.
PreCommitsComeLast ==
  /\ \A r \in RM : rmRole[r] = "precommitting" => rmLog[r] = "precommitted"
  /\ \A m \in Sent("PreCommit") : m.from # TM =>
       /\ rmRole[m.from] # "collecting"
       /\ rmFailed[m.rm] \/ Follows(m.rm, m.from)

\* So while it collects, nobody can precommit one who has reported.
ReportsStayTrue ==
  \A r, s \in RM :
    rmRole[r] = "collecting" /\ TakesPart(s) /\ rmLog[s] = "precommitted" =>
      /\ s \in rmHeard[r] => rmLog[r] = "precommitted"
      /\ \A m \in Sent("StateReport") :
           m.rm = s /\ m.to = r => m.state = "precommitted"

-----------------------------------------------------------------------------
\* One decision

SaidYes(r) == InFlight("Prepared", r) \/ r \in tmPrepared

\* A participant logs its yes before it sends it.
YesIsLogged == \A r \in RM : SaidYes(r) => rmLog[r] # "working"

\* Every precommit goes back to that of the coordinator, who had all votes.
PreCommitNeedsVotes ==
  tmLog = "init" \/ (\E r \in RM : rmLog[r] = "working") =>
    /\ "precommitted" \notin Logged /\ "committed" \notin Logged
    /\ Sent("PreCommit") = {}
    /\ \A m \in Sent("StateReport") : m.state = "prepared"

\* While the coordinator waits for votes, every abort goes back to a no.
EarlyAbortIsNo ==
  tmLog = "init" /\ ~ tmFailed /\ "aborted" \in Logged =>
    \E r \in RM : rmLog[r] = "aborted" /\ ~ SaidYes(r)

IsPastPrepared(r) == rmLog[r] \notin {"working", "prepared"}

\* A participant logs a precommit before it acknowledges it.
AcksAreLogged ==
  /\ \A m \in Sent("Acknowledged") : IsPastPrepared(m.rm)
  /\ ~ tmFailed => \A r \in tmHeard : IsPastPrepared(r)
  /\ \A r \in RM :
       rmRole[r] = "precommitting" => \A s \in rmHeard[r] : IsPastPrepared(s)

SaidFailed(r) ==
  \/ [type |-> "Ask", from |-> r, to |-> TM, failed |-> TRUE] \in msgs
  \/ tmFailed /\ r \in tmHeard

\* A backup that commits has not failed, and is never in doubt again.  So a
\* restarted coordinator that hears all ask knows that none has committed.
CommitterNeverAsks ==
  /\ \A r \in RM : SaidFailed(r) => rmFailed[r]
  /\ "committed" \in Logged /\ tmLog # "committed" =>
       \E r \in RM : rmLog[r] = "committed" /\ ~ SaidFailed(r)

\* An abort comes before any precommit, or after all have failed, or from a
\* backup that all follow and that has found them merely prepared.
AbortEndsPreCommits ==
  "aborted" \in Logged =>
    /\ ~ TMInRoundTwo
    /\ \A r \in RM : TakesPart(r) => rmLog[r] = "prepared"
    /\ \A m \in Sent("PreCommit") : TakesPart(m.rm) => ~ Obeys(m.rm, m.from)
    /\ \A m \in Sent("StateReport") : TakesPart(m.to) => m.state = "prepared"

Inv ==
  /\ LeadersTookOver /\ SendersTookOver /\ ReportersFollow
  /\ PreCommitsComeLast /\ ReportsStayTrue
  /\ YesIsLogged /\ PreCommitNeedsVotes /\ EarlyAbortIsNo /\ AcksAreLogged
  /\ CommitterNeverAsks /\ AbortEndsPreCommits
  /\ NoCommitBesidePrepared /\ OneDecision

LEMMA PreCommitNeedsVotes /\ OneDecision => CommitOnlyIfAllVotedYes

THEOREM Spec => [](TypeOK /\ MemoryIsDisk /\ BackupsTakePart /\ OrdersAreLogged)

THEOREM Spec /\ Synchronous =>
          [](Inv /\ CommitOnlyIfAllVotedYes) /\ DecisionStable /\ ACSpec

ThreeRanks == [rm1 |-> 1, rm2 |-> 2, rm3 |-> 3]
=============================================================================
