-------------------------------- MODULE Paxos -------------------------------
(***************************************************************************)
(* Single-decree Paxos, in which servers agree on one value.  Any server   *)
(* may propose a value by starting a numbered ballot.  In phase 1, a       *)
(* majority of the servers promise not to vote in any lower ballot, and    *)
(* report their latest votes.  In phase 2, the proposer requests votes for *)
(* the value of the latest reported vote, or for its own value if no vote  *)
(* was reported.  A value is chosen when a majority has voted for it in    *)
(* the same ballot.                                                        *)
(*                                                                         *)
(* Solves:  Consensus.                                                     *)
(* Source:  the names of the four phases and of an acceptor's variables    *)
(*          are those of L. Lamport's Paxos.tla in tlaplus/Examples.       *)
(*                                                                         *)
(* Roles:   each server is proposer, acceptor and learner.  It handles its *)
(*          own requests in the step in which it sends them to the others. *)
(* Time:    a ballot may begin at any moment.                              *)
(* Disks:   a step writes diskVars atomically.  An implementation must     *)
(*          therefore persist them before it sends the step's messages.    *)
(* Network: a set of messages.  A received message stays in the set, so it *)
(*          can be received again at any later time.                       *)
(*                                                                         *)
(* Left out: rejection messages, reads, and membership changes.            *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS
  Rank,                     \* Rank[i]: the number of server i, from 1 to N
  Value,                    \* the values that clients may propose
  None                      \* a placeholder for "no value"

Server == DOMAIN Rank

N == Cardinality(Server)

ASSUME RanksAreDistinct == {Rank[i] : i \in Server} = 1..N
ASSUME NoneIsNoValue == None \notin Value

\* Each ballot belongs to one server.  In its round r = 0, 1, ..., server i uses
\* the ballot r * N + Rank[i].
Ballot == Nat \ {0}

Message ==
       [type : {"Prepare"}, from : Server, to : Server, bal : Ballot]
  \cup [type : {"Promise"}, from : Server, to : Server, bal : Ballot,
        vBal : Nat, val : Value \cup {None}]
  \cup [type : {"Accept", "Accepted"}, from : Server, to : Server, bal : Ballot, val : Value]
  \cup [type : {"Decided"}, from : Server, to : Server, val : Value]

-----------------------------------------------------------------------------
VARIABLES
  maxBal,                   \* maxBal[i]: i has promised not to vote below this ballot
  maxVBal,                  \* maxVBal[i]: the ballot of i's latest vote, or 0
  maxVal,                   \* maxVal[i]: the value of i's latest vote, or None
  proposal,                 \* proposal[i]: the value that i's client proposed, or None
  decided,                  \* decided[i]: the value that i knows to be chosen, or None
  phase,                    \* phase[i]: the phase that i's own ballot has reached; the number of
                            \* that ballot is maxBal[i]
  promises,                 \* promises[i]: the reports that i has collected in phase 1
  accepts,                  \* accepts[i]: the servers whose votes i has counted in phase 2
  msgs                      \* the messages in flight

voteVars   == <<maxVBal, maxVal>>
clientVars == <<proposal, decided>>
diskVars   == <<maxBal, voteVars, clientVars>>
memoryVars == <<phase, promises, accepts>>
vars       == <<diskVars, memoryVars, msgs>>

Phase == {"idle", "preparing", "accepting", "crashed"}

TypeOK ==
  /\ maxBal \in [Server -> Nat]
  /\ maxVBal \in [Server -> Nat]
  /\ maxVal \in [Server -> Value \cup {None}]
  /\ proposal \in [Server -> Value \cup {None}]
  /\ decided \in [Server -> Value \cup {None}]
  /\ phase \in [Server -> Phase]
  /\ \A i \in Server : \A r \in promises[i] :
       r \in [from : Server, vBal : Nat, val : Value \cup {None}]
  /\ accepts \in [Server -> SUBSET Server]
  /\ \A m \in msgs : m \in Message

Init ==
  /\ maxBal = [i \in Server |-> 0]
  /\ maxVBal = [i \in Server |-> 0]
  /\ maxVal = [i \in Server |-> None]
  /\ proposal = [i \in Server |-> None]
  /\ decided = [i \in Server |-> None]
  /\ phase = [i \in Server |-> "idle"]
  /\ promises = [i \in Server |-> {}]
  /\ accepts = [i \in Server |-> {}]
  /\ msgs = {}

-----------------------------------------------------------------------------
(* Helpers.                                                                *)

\* These guards are always true in the spec.  A model overrides them to limit
\* the number of states.
MayPropose(i, v) == TRUE
MayBegin(b)      == TRUE
MayReceive(m)    == TRUE
MayCrash(i)      == TRUE
MayLose(m)       == TRUE

\* Any two quorums have a server in common.
IsQuorum(servers) == 2 * Cardinality(servers) > N

Up(i) == phase[i] # "crashed"

Others(i) == Server \ {i}

Senders(records) == {r.from : r \in records}

Send(messages) == msgs' = msgs \cup messages

Receives(i, m, type) == m.type = type /\ m.to = i /\ Up(i) /\ MayReceive(m)

\* The lowest ballot of i that is above every ballot that i has taken part in.
NextBallot(i) == CHOOSE b \in (maxBal[i] + 1)..(maxBal[i] + N) : b % N = Rank[i] % N

\* The latest vote of i, as i reports it to a proposer.
Report(i) == [from |-> i, vBal |-> maxVBal[i], val |-> maxVal[i]]

\* The report with the highest ballot.  If there are several, their values are equal.
Latest(reports) == CHOOSE r \in reports : \A q \in reports : q.vBal <= r.vBal

\* The value for which a proposer must request votes. If a vote is reported, the
\* result is the value of the latest reported vote. The reason is that if a
\* value was chosen in a lower ballot, the latest reported vote is for that
\* value. If no vote is reported, any value is safe, and the result is the
\* argument `free`.
ValueFor(reports, free) ==
  LET r == Latest(reports) IN IF r.vBal = 0 THEN free ELSE r.val

Enter(i, next, reports, voters) ==
  /\ phase' = [phase EXCEPT ![i] = next]
  /\ promises' = [promises EXCEPT ![i] = reports]
  /\ accepts' = [accepts EXCEPT ![i] = voters]

\* Server i takes part in ballot b of another server, and abandons its own
\* ballot.
Join(i, b) ==
  /\ maxBal' = [maxBal EXCEPT ![i] = b]
  /\ Enter(i, "idle", {}, {})

\* Server i starts its next ballot.  It records its own promise, and asks the
\* other servers for theirs.
BeginBallot(i) ==
  /\ MayBegin(NextBallot(i))
  /\ maxBal' = [maxBal EXCEPT ![i] = NextBallot(i)]
  /\ Enter(i, "preparing", {Report(i)}, {})
  /\ Send({[type |-> "Prepare", from |-> i, to |-> j, bal |-> NextBallot(i)] : j \in Others(i)})

-----------------------------------------------------------------------------
(* Phase 1.                                                                *)

\* The client of i proposes the value v.  Each client proposes at most once.
Propose(i, v) ==
  /\ Up(i)
  /\ proposal[i] = None
  /\ decided[i] = None
  /\ MayPropose(i, v)
  /\ proposal' = [proposal EXCEPT ![i] = v]
  /\ UNCHANGED <<maxBal, voteVars, decided, memoryVars, msgs>>

IsWaiting(i) == proposal[i] # None /\ decided[i] = None

\* Server i starts a ballot, either for the first time or after a timeout.  It
\* never resends a request within a ballot.
Phase1a(i) ==
  /\ Up(i)
  /\ IsWaiting(i)
  /\ BeginBallot(i)
  /\ UNCHANGED <<voteVars, clientVars>>

\* Acceptor i promises a higher ballot, and reports its latest vote.
Phase1b(i, m) ==
  /\ Receives(i, m, "Prepare")
  /\ m.bal > maxBal[i]
  /\ Join(i, m.bal)
  /\ Send({[type |-> "Promise", from |-> i, to |-> m.from, bal |-> m.bal,
            vBal |-> Report(i).vBal, val |-> Report(i).val]})
  /\ UNCHANGED <<voteVars, clientVars>>

\* Whether response m belongs to i's current ballot. A promise for an earlier
\* ballot must not count, because it does not report the votes that its sender
\* has cast since making that promise.
IsCurrent(i, m) == m.bal = maxBal[i]

\* Server i counts a promise for its current ballot, and keeps the reported
\* vote.
RcvPromise(i, m) ==
  /\ Receives(i, m, "Promise")
  /\ phase[i] = "preparing"
  /\ IsCurrent(i, m)
  /\ m.from \notin Senders(promises[i])
  /\ promises' = [promises EXCEPT ![i] = @ \cup {[from |-> m.from, vBal |-> m.vBal, val |-> m.val]}]
  /\ UNCHANGED <<diskVars, phase, accepts, msgs>>

-----------------------------------------------------------------------------
(* Phase 2.                                                                *)

Vote(i, b, v) ==
  /\ maxVBal' = [maxVBal EXCEPT ![i] = b]
  /\ maxVal' = [maxVal EXCEPT ![i] = v]

IsPrepared(i) == phase[i] = "preparing" /\ IsQuorum(Senders(promises[i]))

\* A quorum has promised.  Proposer i picks the value of its ballot, votes for
\* it, and asks the other servers to vote for it.
Phase2a(i) ==
  /\ IsPrepared(i)
  /\ LET v == ValueFor(promises[i], proposal[i])
     IN  /\ Vote(i, maxBal[i], v)
         /\ Send({[type |-> "Accept", from |-> i, to |-> j, bal |-> maxBal[i], val |-> v] :
                    j \in Others(i)})
  /\ Enter(i, "accepting", {}, {i})
  /\ UNCHANGED <<maxBal, clientVars>>

\* Whether i can accept m without breaking its promise.  Server i need not have
\* seen phase 1 of m's ballot.
Admits(i, m) == m.bal >= maxBal[i]

\* Acceptor i votes for the value in the proposer's message m, and promises the
\* ballot of m.
\* If nothing changes: i has already cast this vote.
Phase2b(i, m) ==
  /\ Receives(i, m, "Accept")
  /\ Admits(i, m)
  /\ Join(i, m.bal)
  /\ Vote(i, m.bal, m.val)
  /\ Send({[m EXCEPT !.type = "Accepted", !.from = i, !.to = m.from]})
  /\ UNCHANGED clientVars

\* Server i counts a vote in its current ballot.
RcvAccepted(i, m) ==
  /\ Receives(i, m, "Accepted")
  /\ phase[i] = "accepting"
  /\ IsCurrent(i, m)
  /\ m.from \notin accepts[i]
  /\ accepts' = [accepts EXCEPT ![i] = @ \cup {m.from}]
  /\ UNCHANGED <<diskVars, phase, promises, msgs>>

-----------------------------------------------------------------------------
(* Learning.                                                               *)

HasWon(i) == IsQuorum(accepts[i])

\* A quorum has voted in i's ballot, so i decides the value and announces it.
Decide(i) ==
  /\ phase[i] = "accepting"
  /\ HasWon(i)
  /\ decided' = [decided EXCEPT ![i] = maxVal[i]]
  /\ Enter(i, "idle", {}, {})
  /\ Send({[type |-> "Decided", from |-> i, to |-> j, val |-> maxVal[i]] : j \in Others(i)})
  /\ UNCHANGED <<maxBal, voteVars, proposal>>

\* Server i learns the chosen value.  It stops proposing, but remains an
\* acceptor.
Learn(i, m) ==
  /\ Receives(i, m, "Decided")
  /\ decided[i] = None
  /\ decided' = [decided EXCEPT ![i] = m.val]
  /\ Enter(i, "idle", {}, {})
  /\ UNCHANGED <<maxBal, voteVars, proposal, msgs>>

-----------------------------------------------------------------------------
(* Faults.                                                                 *)

\* Server i crashes and abandons its ballot. Its promise, vote, proposal and
\* decision remain on disk.
Crash(i) ==
  /\ Up(i)
  /\ MayCrash(i)
  /\ Enter(i, "crashed", {}, {})
  /\ UNCHANGED <<diskVars, msgs>>

\* Server i restarts with the state on its disk.
Restart(i) ==
  /\ ~ Up(i)
  /\ phase' = [phase EXCEPT ![i] = "idle"]
  /\ UNCHANGED <<diskVars, promises, accepts, msgs>>

\* The network loses the message.
LoseMessage(m) ==
  /\ MayLose(m)
  /\ msgs' = msgs \ {m}
  /\ UNCHANGED <<diskVars, memoryVars>>

-----------------------------------------------------------------------------
\* The steps that need neither a client request nor a timeout.
Reaction ==
  \/ \E m \in msgs : \E i \in {m.to} :
       Phase1b(i, m) \/ RcvPromise(i, m) \/ Phase2b(i, m) \/ RcvAccepted(i, m) \/ Learn(i, m)
  \/ \E i \in Server : Phase2a(i) \/ Decide(i)

Next ==
  \/ \E i \in Server, v \in Value : Propose(i, v)
  \/ \E i \in Server : Phase1a(i) \/ Crash(i) \/ Restart(i)
  \/ Reaction
  \/ \E m \in msgs : LoseMessage(m)

\* Fairness does not require a server to propose, to begin a ballot, or to
\* restart after a crash.
Fairness ==
  /\ WF_vars(\E m \in msgs : Phase1b(m.to, m))
  /\ WF_vars(\E m \in msgs : RcvPromise(m.to, m))
  /\ WF_vars(\E i \in Server : Phase2a(i))
  /\ WF_vars(\E m \in msgs : Phase2b(m.to, m))
  /\ WF_vars(\E m \in msgs : RcvAccepted(m.to, m))
  /\ WF_vars(\E i \in Server : Decide(i))
  /\ WF_vars(\E m \in msgs : Learn(m.to, m))

Spec == Init /\ [][Next]_vars /\ Fairness

-----------------------------------------------------------------------------
(***************************************************************************)
(* Safety. A server remembers only its latest vote, so the properties read *)
(* earlier votes from the messages. The properties therefore see all votes *)
(* only in runs without a LoseMessage step. Runs without that step still   *)
(* cover everything that the servers can do: no action requires a message  *)
(* to be absent, so a message that is never received has the same effect   *)
(* as a lost message.                                                      *)
(***************************************************************************)

\* The votes in messages and on disks.  An Accept carries its proposer's vote.
Votes ==
  {[from |-> m.from, bal |-> m.bal, val |-> m.val] :
     m \in {n \in msgs : n.type \in {"Accept", "Accepted"}}}
  \cup {[from |-> i, bal |-> maxVBal[i], val |-> maxVal[i]] : i \in {j \in Server : maxVBal[j] > 0}}

HasQuorum(v, votes) == IsQuorum(Senders({u \in votes : u.bal = v.bal /\ u.val = v.val}))

\* The values for which a quorum has voted in one ballot.  The construct "all
\* \in {votes}" makes TLC compute the set of votes once, instead of at each use.
ChosenBy(votes) == UNION {{v.val : v \in {w \in all : HasQuorum(w, all)}} : all \in {votes}}

Chosen == ChosenBy(Votes)

Decisions == {decided[i] : i \in Server} \ {None}

\* All chosen and all decided values are the same.
Agreement == Cardinality(Chosen \cup Decisions) <= 1

\* No server decides, or even votes for, a value that no client has proposed.
Validity == {maxVal[i] : i \in Server} \cup Decisions \subseteq {proposal[i] : i \in Server} \cup {None}

\* All votes of a ballot are for the same value.
OneValuePerBallot ==
  LET votes == Votes IN \A v, w \in votes : v.bal = w.bal => v.val = w.val

\* A decision never changes, even in a crash, because a client may already have
\* been told the result.
DecisionStable == [][\A i \in Server : decided[i] # None => decided'[i] = decided[i]]_vars

\* Every decided value is chosen.  This holds only in runs that lose no message.
DecidedIsChosen == Decisions \subseteq Chosen

-----------------------------------------------------------------------------
(* Liveness.                                                               *)

Running == {i \in Server : Up(i)}

QuorumRuns == \E q \in SUBSET Server : IsQuorum(q) /\ q = Running

NoFault == msgs \subseteq msgs' /\ Running \subseteq Running'

\* From some point on, nothing fails, server i has a value to propose, and both
\* i and a quorum of servers are up. No other server begins a ballot, and i
\* times out only when no other step of the protocol is possible.
ProposesAlone(i) ==
  /\ <>[][NoFault]_vars
  /\ <>[](Up(i) /\ QuorumRuns /\ proposal[i] # None)
  /\ <>[][\A j \in Server : Phase1a(j) => j = i /\ ~ ENABLED <<Reaction>>_vars]_vars
  /\ WF_vars(Phase1a(i))

\* The servers that can always begin another ballot.  Termination is required
\* only of these servers.  Bounded models override this set.
Persistent == Server

Termination == \A i \in Persistent : ProposesAlone(i) => <>(decided[i] # None)

-----------------------------------------------------------------------------
(* Refinement.                                                             *)

C == INSTANCE Consensus WITH chosen <- Chosen

\* The chosen values change only as the problem, Consensus, allows.
ConsensusSpec == C!Spec

THEOREM Spec =>
  [](TypeOK /\ Agreement /\ Validity /\ OneValuePerBallot) /\ DecisionStable /\ Termination

THEOREM Spec /\ [][msgs \subseteq msgs']_vars => ConsensusSpec /\ []DecidedIsChosen
=============================================================================
