----------------------------- MODULE MultiPaxos -----------------------------
(***************************************************************************)
(* Multi-Paxos runs Paxos for each slot of a log, with a single phase 1    *)
(* for all slots.  A server that has the promises of a quorum becomes the  *)
(* leader.  It proposes the reported values again and fills the holes with *)
(* NoOp.  From then on, each new command needs only phase 2.  Slots may be *)
(* chosen in any order, but a server decides them in log order.            *)
(*                                                                         *)
(* Solves:  ReplicatedLog, as Raft does.                                   *)
(*                                                                         *)
(* The variables are those of Paxos, extended to slots:                    *)
(*                                                                         *)
(*   maxVBal[i][s]  the ballot of i's latest vote in slot s, or 0          *)
(*   maxVal[i][s]   the value of that vote, or None                        *)
(*   decided[i]     the prefix of the log that i knows to be chosen        *)
(*   accepts[i]     the votes that leader i has counted in each slot       *)
(*   proposal[i]    the set of all commands that i has taken from clients  *)
(*                                                                         *)
(* A server still has a single promise, maxBal[i].  Phase1b, RcvPromise,   *)
(* Crash, Restart and LoseMessage are the unchanged actions of Paxos.      *)
(*                                                                         *)
(* Left out: snapshots, reads that bypass the log, membership changes, and *)
(*           the way in which clients find the leader.                     *)
(***************************************************************************)
EXTENDS Paxos, Sequences

CONSTANT NoOp               \* the no-op with which a new leader fills a gap in its log

ASSUME NoOpIsNoValue == NoOp \notin Value \cup {None}

Entry == Value \cup {NoOp}

Slot == Nat \ {0}

MultiMessage ==
       [type : {"Prepare"}, from : Server, to : Server, bal : Ballot]
  \cup [type : {"Promise"}, from : Server, to : Server, bal : Ballot,
        vBal : Seq(Nat), val : Seq(Entry \cup {None})]
  \cup [type : {"Accept", "Accepted"}, from : Server, to : Server, bal : Ballot,
        slot : Slot, entry : Entry]
  \cup [type : {"Commit"}, from : Server, to : Server, bal : Ballot, upTo : Nat]

-----------------------------------------------------------------------------
MultiTypeOK ==
  /\ maxBal \in [Server -> Nat]
  /\ phase \in [Server -> Phase]
  /\ \A i \in Server :
       /\ maxVBal[i] \in Seq(Nat)
       /\ maxVal[i] \in Seq(Entry \cup {None})
       /\ Len(maxVBal[i]) = Len(maxVal[i])
       /\ proposal[i] \subseteq Value
       /\ decided[i] \in Seq(Entry)
       /\ \A r \in promises[i] : r \in [from : Server, vBal : Seq(Nat), val : Seq(Entry \cup {None})]
       /\ \A a \in accepts[i] : a \in [from : Server, slot : Slot]
  /\ \A m \in msgs : m \in MultiMessage

MultiInit ==
  /\ maxBal = [i \in Server |-> 0]
  /\ maxVBal = [i \in Server |-> <<>>]
  /\ maxVal = [i \in Server |-> <<>>]
  /\ proposal = [i \in Server |-> {}]
  /\ decided = [i \in Server |-> <<>>]
  /\ phase = [i \in Server |-> "idle"]
  /\ promises = [i \in Server |-> {}]
  /\ accepts = [i \in Server |-> {}]
  /\ msgs = {}

-----------------------------------------------------------------------------
(* Helpers.                                                                *)

\* This guard is always true in the spec, as are the similar guards in the
\* module Paxos.  A model overrides these guards to limit the number of states.
MayBeat(i) == TRUE

Max(numbers) == CHOOSE n \in numbers : \A k \in numbers : k <= n

Range(seq) == {seq[s] : s \in DOMAIN seq}

At(seq, s, blank) == IF s <= Len(seq) THEN seq[s] ELSE blank

Put(seq, s, x, blank) ==
  [t \in 1..Max({s, Len(seq)}) |-> IF t = s THEN x ELSE At(seq, t, blank)]

\* Server i votes for v in slot s and ballot b.  If s is beyond the end of its
\* log, the skipped slots become holes (slots without a vote).
VoteIn(i, s, b, v) ==
  /\ maxVBal' = [maxVBal EXCEPT ![i] = Put(@, s, b, 0)]
  /\ maxVal' = [maxVal EXCEPT ![i] = Put(@, s, v, None)]

Leads(i) == phase[i] = "accepting"

\* The Accept messages that leader i sends to the given servers for slot s.
Requests(i, servers, s, v) ==
  {[type |-> "Accept", from |-> i, to |-> j, bal |-> maxBal[i], slot |-> s, entry |-> v] :
     j \in servers}

-----------------------------------------------------------------------------
(* Phase 1, once for all slots.                                            *)

\* Server i begins a new ballot, because it has not heard from a leader for too
\* long or its previous election has failed.
Timeout(i) ==
  /\ Up(i)
  /\ ~ Leads(i)
  /\ BeginBallot(i)
  /\ UNCHANGED <<voteVars, clientVars>>

InSlot(reports, s) ==
  {[from |-> r.from, vBal |-> At(r.vBal, s, 0), val |-> At(r.val, s, None)] : r \in reports}

\* The log that a new leader builds from the votes that were reported in phase
\* 1.  Each slot gets the value of the latest vote reported for it, or NoOp if
\* there is none.  The log ends at the last slot with a reported vote.
Recovered(reports) ==
  [s \in 1..Max({Len(r.val) : r \in reports}) |-> ValueFor(InSlot(reports, s), NoOp)]

\* Server i has received promises from a quorum and becomes the leader.  If it
\* has recovered a log from these promises, i votes for that log in its own
\* ballot, and asks the other servers to vote for it.
BecomeLeader(i) ==
  /\ IsPrepared(i)
  /\ LET log == Recovered(promises[i])
     IN  /\ Vote(i, [s \in DOMAIN log |-> maxBal[i]], log)
         /\ Enter(i, "accepting", {}, {[from |-> i, slot |-> s] : s \in DOMAIN log})
         /\ Send(UNION {Requests(i, Others(i), s, log[s]) : s \in DOMAIN log})
  /\ UNCHANGED <<maxBal, clientVars>>

-----------------------------------------------------------------------------
(* Phase 2, once for each slot.                                            *)

Serves(i) == Leads(i)

\* The leader puts a client's command into the next slot, without waiting for
\* the earlier slots to be chosen.
TakeRequest(i, v) ==
  /\ Serves(i)
  /\ v \notin Range(maxVal[i])
  /\ MayPropose(i, v)
  /\ LET s == Len(maxVal[i]) + 1
     IN  /\ VoteIn(i, s, maxBal[i], v)
         /\ accepts' = [accepts EXCEPT ![i] = @ \cup {[from |-> i, slot |-> s]}]
         /\ Send(Requests(i, Others(i), s, v))
  /\ proposal' = [proposal EXCEPT ![i] = @ \cup {v}]
  /\ UNCHANGED <<maxBal, decided, phase, promises>>

\* After a timeout, leader i resends its Accept for slot s to server j, whose
\* vote is still missing.
Resend(i, j, s) ==
  /\ Leads(i)
  /\ [from |-> j, slot |-> s] \notin accepts[i]
  /\ Send(Requests(i, {j}, s, maxVal[i][s]))
  /\ UNCHANGED <<diskVars, memoryVars>>

\* Follower i votes in one slot, even if it has holes in earlier slots.
\* If nothing changes: i has already cast this vote.
HandleAccept(i, m) ==
  /\ Receives(i, m, "Accept")
  /\ Admits(i, m)
  /\ Join(i, m.bal)
  /\ VoteIn(i, m.slot, m.bal, m.entry)
  /\ Send({[m EXCEPT !.type = "Accepted", !.from = i, !.to = m.from]})
  /\ UNCHANGED clientVars

\* The votes that an Accepted message acknowledges.  The message covers only its
\* own slot, and not the earlier slots.
Confirmed(m) == {[from |-> m.from, slot |-> m.slot]}

\* Leader i counts a vote for one slot.
HandleAccepted(i, m) ==
  /\ Receives(i, m, "Accepted")
  /\ Leads(i)
  /\ IsCurrent(i, m)
  /\ [from |-> m.from, slot |-> m.slot] \notin accepts[i]
  /\ accepts' = [accepts EXCEPT ![i] = @ \cup Confirmed(m)]
  /\ UNCHANGED <<diskVars, phase, promises, msgs>>

-----------------------------------------------------------------------------
(* Learning.                                                               *)

\* The leader decides the first slot that it has not decided yet.
DecideSlot(i) ==
  /\ Leads(i)
  /\ LET s == Len(decided[i]) + 1
     IN  /\ IsQuorum(Senders({a \in accepts[i] : a.slot = s}))
         /\ decided' = [decided EXCEPT ![i] = Append(@, maxVal[i][s])]
  /\ UNCHANGED <<maxBal, voteVars, proposal, memoryVars, msgs>>

\* The number of slots that a heartbeat announces as decided.  This number must
\* not include undecided slots, because a follower treats an announced slot as
\* decided if it has voted in that slot.  If an undecided slot were announced,
\* the follower would decide it on the strength of only two votes: its own and
\* the leader's.  With more than three servers, these two votes are not a
\* quorum.
Announced(i) == Len(decided[i])

\* After a timeout, the leader announces that it is alive and how many slots it
\* has decided.
Heartbeat(i) ==
  /\ Leads(i)
  /\ MayBeat(i)
  /\ Send({[type |-> "Commit", from |-> i, to |-> j, bal |-> maxBal[i], upTo |-> Announced(i)] :
             j \in Others(i)})
  /\ UNCHANGED <<diskVars, memoryVars>>

\* Whether server i knows the value that the leader of ballot b has in slot s.
\* A Commit message carries no values, so i has to rely on its own vote.  That
\* vote is certain to be for the leader's value only if it was cast in ballot b.
Knows(i, s, b) == At(maxVBal[i], s, 0) = b

\* Follower i hears from the leader, and decides any further slots that the
\* leader has announced, in order.  It stops at the first slot for which it does
\* not know the leader's value.
\* If nothing changes: i knows the ballot, and can decide no further slot.
HandleCommit(i, m) ==
  /\ Receives(i, m, "Commit")
  /\ Admits(i, m)
  /\ Join(i, m.bal)
  /\ LET n    == Len(decided[i])
         last == Max({n} \cup {t \in (n + 1)..m.upTo : \A s \in (n + 1)..t : Knows(i, s, m.bal)})
     IN  decided' = [decided EXCEPT ![i] = @ \o [k \in 1..(last - n) |-> At(maxVal[i], n + k, None)]]
  /\ UNCHANGED <<voteVars, proposal, msgs>>

-----------------------------------------------------------------------------
MultiNext ==
  \/ \E i \in Server :
       Timeout(i) \/ BecomeLeader(i) \/ DecideSlot(i) \/ Heartbeat(i) \/ Crash(i) \/ Restart(i)
  \/ \E i \in Server, v \in Value : TakeRequest(i, v)
  \/ \E i \in Server : \E j \in Others(i), s \in DOMAIN maxVal[i] : Resend(i, j, s)
  \/ \E m \in msgs : \E i \in {m.to} :
       \/ Phase1b(i, m) \/ RcvPromise(i, m)
       \/ HandleAccept(i, m) \/ HandleAccepted(i, m) \/ HandleCommit(i, m)
  \/ \E m \in msgs : LoseMessage(m)

\* The steps of phase 1 that need no timeout.
Election ==
  \/ \E m \in msgs : Phase1b(m.to, m) \/ RcvPromise(m.to, m)
  \/ \E i \in Server : BecomeLeader(i)

\* Fairness does not require a server to begin a ballot, to take a command, or
\* to restart after a crash.
MultiFairness ==
  /\ WF_vars(Election)
  /\ WF_vars(\E i \in Server : \E j \in Others(i), s \in DOMAIN maxVal[i] : Resend(i, j, s))
  /\ WF_vars(\E m \in msgs : HandleAccept(m.to, m))
  /\ WF_vars(\E m \in msgs : HandleAccepted(m.to, m))
  /\ WF_vars(\E i \in Server : DecideSlot(i))
  /\ WF_vars(\E i \in Server : Heartbeat(i))
  /\ WF_vars(\E m \in msgs : HandleCommit(m.to, m))

MultiSpec == MultiInit /\ [][MultiNext]_vars /\ MultiFairness

-----------------------------------------------------------------------------
(* Safety.  A server stores only its latest vote in each slot, so the      *)
(* properties read earlier votes from the messages, as they do in Paxos.   *)

VotesIn(s) ==
  {[from |-> m.from, bal |-> m.bal, val |-> m.entry] :
     m \in {n \in msgs : n.type \in {"Accept", "Accepted"} /\ n.slot = s}}
  \cup {[from |-> i, bal |-> maxVBal[i][s], val |-> maxVal[i][s]] :
          i \in {j \in Server : At(maxVBal[j], s, 0) > 0}}

ChosenIn(s) == ChosenBy(VotesIn(s))

UsedSlots == UNION {DOMAIN maxVal[i] : i \in Server}

\* The sequence of chosen values that starts at slot s.  The sequence ends
\* before the first gap, which is a slot in which no value is chosen.  A single
\* vote can close a gap, and so extend the sequence by several entries.  The
\* sequence also ends before a slot with two chosen values.  If the sequence
\* included one of the two values, the other could go unnoticed.
RECURSIVE ChosenFrom(_)
ChosenFrom(s) ==
  LET values == ChosenIn(s)
  IN  IF Cardinality(values) # 1 THEN <<>> ELSE <<CHOOSE v \in values : TRUE>> \o ChosenFrom(s + 1)

ChosenLog == ChosenFrom(1)

IsPrefix(a, b) == Len(a) <= Len(b) /\ \A s \in DOMAIN a : a[s] = b[s]

\* At most one value is chosen in each slot, including the slots after a hole.
SlotAgreement == \A s \in UsedSlots : Cardinality(ChosenIn(s)) <= 1

\* Of any two decided logs, one is a prefix of the other.
PrefixesAgree ==
  \A i, j \in Server : IsPrefix(decided[i], decided[j]) \/ IsPrefix(decided[j], decided[i])

\* Each vote is for NoOp or for a command that some server has taken from a
\* client.  A slot contains None only if it is a hole.
OnlyCommands ==
  LET allowed == {NoOp} \cup UNION {proposal[i] : i \in Server}
  IN  \A i \in Server : \A s \in DOMAIN maxVal[i] :
        IF maxVBal[i][s] = 0 THEN maxVal[i][s] = None ELSE maxVal[i][s] \in allowed

\* Each server's decided log is a prefix of the chosen log.  This holds only in
\* runs that lose no message, because the chosen log is computed from the votes
\* in the messages.
DecidedIsPrefix == LET log == ChosenLog IN \A i \in Server : IsPrefix(decided[i], log)

\* A decided log only grows, even across a crash, because the server may already
\* have applied its entries.
DecisionsStable == [][\A i \in Server : IsPrefix(decided[i], decided'[i])]_vars

\* When a server takes a command for the first time, it puts the command into
\* its log.  A server's log only grows while the server is leader.
LeaderKeepsCommands ==
  [][\A i \in Server :
       /\ proposal'[i] \ proposal[i] \subseteq Range(maxVal'[i])
       /\ Leads(i) /\ Leads(i)' => IsPrefix(maxVal[i], maxVal'[i])]_vars

IsLatestLeader(i) == Leads(i) /\ \A j \in Server : maxBal[j] <= maxBal[i]

HasCaughtUp(i) == Len(decided[i]) = Len(maxVal[i])

\* Once the leader with the highest ballot has decided its whole log, it knows
\* every decision of every server.  Until then, a new leader may know less than
\* other servers.  An implementation that lets the leader serve reads would rely
\* on this property.
LeaderKnowsAll ==
  \A i, j \in Server : IsLatestLeader(i) /\ HasCaughtUp(i) => IsPrefix(decided[j], decided[i])

-----------------------------------------------------------------------------
(* Liveness.                                                               *)

\* From some point on, nothing fails, a quorum is up, and i is a leader with the
\* highest ballot.
IsStable(i) == <>[][NoFault]_vars /\ <>[](IsLatestLeader(i) /\ QuorumRuns)

\* The servers for which the liveness properties are checked.
Candidate == Server

\* Under a stable leader, every server that is up eventually decides all entries
\* that the leader has taken from clients or recovered in phase 1.
StableLeaderServes ==
  \A i \in Candidate : IsStable(i) => <>[](\A j \in Server : Up(j) => decided[j] = maxVal[i])

\* From some point on, nothing fails, server i is up, and a quorum of servers is
\* up.  Only i begins ballots, and i times out only when phase 1 cannot make
\* progress.
CampaignsAlone(i) ==
  /\ <>[][NoFault]_vars
  /\ <>[](Up(i) /\ QuorumRuns)
  /\ <>[][\A j \in Server : Timeout(j) => j = i /\ ~ ENABLED <<Election>>_vars]_vars
  /\ WF_vars(Timeout(i))

\* If only one server keeps running for election (see CampaignsAlone), that
\* server becomes leader and stays leader.  Its ballot need not be the highest.
\* Another candidate may have begun a higher ballot and then given up, and the
\* leader is never told about such a ballot.
LeaderIsElected == \A i \in Candidate : CampaignsAlone(i) => <>[]Leads(i)

-----------------------------------------------------------------------------
(* Refinement.                                                             *)

RL == INSTANCE ReplicatedLog WITH chosen <- ChosenLog

\* The chosen log only grows, as the problem, ReplicatedLog, requires.
RLSpec == RL!Spec

THEOREM MultiSpec =>
  /\ [](MultiTypeOK /\ SlotAgreement /\ PrefixesAgree /\ OnlyCommands /\ LeaderKnowsAll)
  /\ DecisionsStable /\ LeaderKeepsCommands
  /\ IsFiniteSet(Value) => StableLeaderServes /\ LeaderIsElected

THEOREM MultiSpec /\ [][msgs \subseteq msgs']_vars => RLSpec /\ []DecidedIsPrefix
=============================================================================
