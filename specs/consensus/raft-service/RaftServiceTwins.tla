-------------------------- MODULE RaftServiceTwins --------------------------
(***************************************************************************)
(* Wrong versions of RaftService, with one mistake each.                   *)
(***************************************************************************)
EXTENDS MCRaftService

\* The votes for a transfer are taken for granted.
LeadsWhenTold(i, m) ==
  /\ InFlight(m, "TimeoutNow", i)
  /\ role[i] = "follower"
  /\ role' = [role EXCEPT ![i] = "leader"]
  /\ UNCHANGED <<diskVars, votesGranted, commitIndex, leaderVars, msgs, readVars, transferTo>>
  /\ Keep(i)

HalfIsQuorum(i, servers) ==
  2 * Cardinality(servers \cap Electorate(i)) >= Cardinality(Electorate(i))

\* So that a transfer gets through, nobody waits for pre-votes.
TimeoutUnasked(i) == Timeout(i) /\ Keep(i)

\* A transfer holds up the requests of clients, but not changes of the members.
ClosedToClients ==
  \A i \in Server :
    transferTo[i] # Nobody /\ role'[i] = "leader" /\ LastIndex(i)' > LastIndex(i) =>
      S!IsConfiguration(log'[i][Len(log'[i])].value)

ImageWithoutVoters(i, n) == <<>>

ImageOfLastValue(i, n) == <<log[i][n - snapshot[i].index].value>>

RcvInstallSnapshotUnheard(i, m) == S!RcvInstallSnapshot(i, m) /\ Keep(i)

\* A new leader takes its snapshot for all that is committed.
ClientReadFromSnapshot(i, read) ==
  /\ Leader(i)
  /\ snapshot[i].index > 0
  /\ I!WaitingAs(i, read) = {}
  /\ reads' = [reads EXCEPT ![i] =
       @ \cup {[read |-> read, index |-> commitIndex[i], round |-> readRound[i] + 1]}]
  /\ UNCHANGED <<preVoteVars, readRound, readAcked, transferTo>>
=============================================================================
