----------------------------- MODULE PaxosCommit ----------------------------
(***************************************************************************)
(* Paxos Commit with logs, crashes and recovery, over a network that       *)
(* loses, duplicates and reorders messages.                                *)
(*                                                                         *)
(* Each participant, or resource manager (RM), has its own instance of     *)
(* Paxos, which chooses "prepared" or "aborted".  The transaction commits  *)
(* if every instance chooses "prepared".  A participant votes yes by       *)
(* proposing "prepared" in ballot 0 of its instance.  A leader, or         *)
(* transaction manager (TM), only learns the chosen values, so any leader  *)
(* can take over from another.  The new leader runs a higher ballot, and   *)
(* proposes "aborted" for each instance in which it finds no vote.         *)
(*                                                                         *)
(* Solves:  AtomicCommit.                                                  *)
(* Source:  J. Gray and L. Lamport, "Consensus on Transaction Commit", ACM *)
(*          TODS 31(1), 2006.  Unlike in their spec, a ballot covers all   *)
(*          instances, and its messages carry the values of all of them.   *)
(*          A no vote goes to the first leader, and not to the acceptors.  *)
(*                                                                         *)
(* Time:    a timeout may fire at any moment, and several leaders may be   *)
(*          active at the same time.                                       *)
(* Disks:   a process writes its log record atomically with the step.      *)
(*                                                                         *)
(* Left out: everything that TwoPhaseCommit leaves out; leader election;   *)
(*           participants that join later; the replacement of acceptors.   *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

-----------------------------------------------------------------------------
CONSTANTS
  RM,                       \* the participants
  Acceptor,
  FirstQuorum,              \* the acceptors to which participants send their votes
  Rank                      \* Rank[l]: the number of leader l, counted from 1

Leader == DOMAIN Rank
First  == CHOOSE l \in Leader : Rank[l] = 1     \* the leader that asks for votes

ASSUME Processes ==
  /\ RM # {}
  /\ FirstQuorum \subseteq Acceptor
  /\ 2 * Cardinality(FirstQuorum) > Cardinality(Acceptor)
  /\ Leader # {} /\ {Rank[l] : l \in Leader} = 1 .. Cardinality(Leader)

Decision == {"committed", "aborted"}
Value    == {"prepared", "aborted"}

\* A vote is the ballot and value that an acceptor last accepted in one
\* instance.  NoVote means that it has accepted nothing there.
NoVote  == [bal |-> -1, val |-> "none"]
NoVotes == [r \in RM |-> NoVote]
IsVotes(f) ==
  DOMAIN f = RM /\ \A r \in RM : f[r] # NoVote => f[r] \in [bal : Nat, val : Value]

IsMessage(m) ==
  CASE m.type = "Prepared" -> m.rm \in RM /\ m.to \in FirstQuorum
    [] m.type \in {"Aborted", "Ask"} -> m.rm \in RM /\ m.to \in Leader
    [] m.type = "Phase1a" -> m.from \in Leader /\ m.to \in Acceptor /\ m.bal > 0
    [] m.type = "Phase1b" -> /\ m.from \in Acceptor /\ m.to \in Leader /\ m.bal > 0
                             /\ IsVotes(m.votes)
    [] m.type = "Phase2a" -> /\ m.from \in Leader /\ m.to \in Acceptor /\ m.bal > 0
                             /\ m.vals \in [RM -> Value]
    [] m.type = "Phase2b" -> m.from \in Acceptor /\ m.to \in Leader /\ m.bal >= 0
    [] OTHER -> m.type \in {"Prepare", "Commit", "Abort"} /\ m.rm \in RM

-----------------------------------------------------------------------------
VARIABLES
  rmState,                  \* rmState[r]: the state of participant r in memory
  rmLog,                    \* rmLog[r]: r's state on disk; "working" = empty log
  tmState,                  \* tmState[l]: the state of leader l in memory
  tmBallot,                 \* tmBallot[l]: l's latest ballot, which is all that l stores on disk
  tmVotes,                  \* tmVotes[l][r]: the vote in r's instance that l last found or proposed
  tmHeard,                  \* tmHeard[l]: the acceptors that replied in l's current phase
  mbal,                     \* mbal[a]: the ballot below which acceptor a rejects requests; on disk
  votes,                    \* votes[a][r]: a's last vote in r's instance; on disk
  aUp,                      \* aUp[a]: whether acceptor a is running
  msgs                      \* the messages in flight; receiving does not remove them

rmVars == <<rmState, rmLog>>
tmVars == <<tmState, tmBallot, tmVotes, tmHeard>>
aVars  == <<mbal, votes, aUp>>
vars   == <<rmVars, tmVars, aVars, msgs>>

-----------------------------------------------------------------------------
Undecided == {"idle", "voting", "phase1", "phase2"}

TypeOK ==
  /\ rmState \in [RM -> {"working", "prepared", "crashed"} \cup Decision]
  /\ rmLog \in [RM -> {"working", "prepared"} \cup Decision]
  /\ tmState \in [Leader -> {"init", "crashed"} \cup Undecided \cup Decision]
  /\ tmBallot \in [Leader -> Nat]
  /\ \A l \in Leader : IsVotes(tmVotes[l])
  /\ tmHeard \in [Leader -> SUBSET Acceptor]
  /\ mbal \in [Acceptor -> Nat]
  /\ \A a \in Acceptor : IsVotes(votes[a])
  /\ aUp \in [Acceptor -> BOOLEAN]
  /\ \A m \in msgs : IsMessage(m)

Init ==
  /\ rmState = [r \in RM |-> "working"]
  /\ rmLog = [r \in RM |-> "working"]
  /\ tmState = [l \in Leader |-> IF l = First THEN "init" ELSE "idle"]
  /\ tmBallot = [l \in Leader |-> 0]
  /\ tmVotes = [l \in Leader |-> NoVotes]
  /\ tmHeard = [l \in Leader |-> {}]
  /\ mbal = [a \in Acceptor |-> 0]
  /\ votes = [a \in Acceptor |-> NoVotes]
  /\ aUp = [a \in Acceptor |-> TRUE]
  /\ msgs = {}

-----------------------------------------------------------------------------
(* Helpers. *)

IsQuorum(S) == 2 * Cardinality(S) > Cardinality(Acceptor)

\* The next ballot of leader l.  No two leaders share a ballot above 0.
NextBallot(l) == IF tmBallot[l] = 0 THEN Rank[l] ELSE tmBallot[l] + Cardinality(Leader)

Yes == [bal |-> 0, val |-> "prepared"]

Later(v, w) == IF w.bal > v.bal THEN w ELSE v

\* The value that a leader proposes in an instance, where v is the latest vote
\* that the leader found in that instance.  If the leader found no vote, it
\* proposes "aborted", because only the participant itself may be the first to
\* propose "prepared".
Proposal(v) == IF v = NoVote THEN "aborted" ELSE v.val

Outcome(f) == IF \A r \in RM : f[r].val = "prepared" THEN "committed" ELSE "aborted"

IsCurrent(l, m) == m.bal = tmBallot[l]

Admits(a, b) == b >= mbal[a]

HasAllVotes(f) == \A r \in RM : f[r] # NoVote

Order(decision) == IF decision = "committed" THEN "Commit" ELSE "Abort"

InFlight(type, r) == [type |-> type, rm |-> r] \in msgs

Arrives(m, type, p) == m.type = type /\ m.to = p /\ m \in msgs

Send(S) == msgs' = msgs \cup S

Phase1aTo(S, l, b) == [type : {"Phase1a"}, from : {l}, to : S, bal : {b}]

Phase2aTo(S, l, f) ==
  [type : {"Phase2a"}, from : {l}, to : S, bal : {tmBallot[l]},
   vals : {[r \in RM |-> f[r].val]}]

\* Leader l enters a new state, remembers the votes f, and clears the set of
\* acceptors that have replied.
Become(l, state, f) ==
  /\ tmState' = [tmState EXCEPT ![l] = state]
  /\ tmVotes' = [tmVotes EXCEPT ![l] = f]
  /\ tmHeard' = [tmHeard EXCEPT ![l] = {}]

\* Leader l sends the decision to all participants.  It does not log the
\* decision, which can be recovered from the acceptors and participants.
Announce(l, decision) ==
  /\ Become(l, decision, NoVotes)
  /\ Send([type : {Order(decision)}, rm : RM])
  /\ UNCHANGED <<rmVars, tmBallot, aVars>>

\* Participant r enters a new state, both in memory and on disk.
Enter(r, state) ==
  /\ rmState' = [rmState EXCEPT ![r] = state]
  /\ rmLog' = [rmLog EXCEPT ![r] = state]

\* These guards are always true in the spec.  A model overrides them to limit
\* the number of states.
MayBegin(b)   == TRUE
MayHear(a, b) == TRUE
MayAsk        == TRUE
MayCrash(p)   == TRUE
MayLose(m)    == TRUE

-----------------------------------------------------------------------------
(* A participant. *)

\* Participant r votes yes.  This is phase 2a of ballot 0 in r's instance.
\* Ballot 0 needs no phase 1, because there is no lower ballot.
RMPrepare(r) ==
  /\ rmState[r] = "working"
  /\ InFlight("Prepare", r)
  /\ Enter(r, "prepared")
  /\ Send([type : {"Prepared"}, rm : {r}, to : FirstQuorum])
  /\ UNCHANGED <<tmVars, aVars>>

\* Participant r votes no.  This needs no quorum, because r's instance can now
\* choose only "aborted".
RMChooseToAbort(r) ==
  /\ rmState[r] = "working"
  /\ Enter(r, "aborted")
  /\ Send({[type |-> "Aborted", rm |-> r, to |-> First]})
  /\ UNCHANGED <<tmVars, aVars>>

\* Participant r learns that the transaction has committed.
RMRcvCommitMsg(r) ==
  /\ rmState[r] = "prepared"
  /\ InFlight("Commit", r)
  /\ Enter(r, "committed")
  /\ UNCHANGED <<tmVars, aVars, msgs>>

\* Participant r learns that the transaction has aborted.
RMRcvAbortMsg(r) ==
  /\ rmState[r] \in {"working", "prepared"}
  /\ InFlight("Abort", r)
  /\ Enter(r, "aborted")
  /\ UNCHANGED <<tmVars, aVars, msgs>>

\* Participant r is in doubt: it has voted yes and does not know the decision.
\* It times out, and asks all leaders for the decision.
RMAsk(r) ==
  /\ rmState[r] = "prepared"
  /\ MayAsk
  /\ Send([type : {"Ask"}, rm : {r}, to : Leader])
  /\ UNCHANGED <<rmVars, tmVars, aVars>>

-----------------------------------------------------------------------------
(* A leader. *)

\* The first leader asks all participants to vote.  It then waits until a quorum
\* of acceptors has accepted a yes vote from every participant.
TMPrepare(l) ==
  /\ tmState[l] = "init"
  /\ Become(l, "voting", [r \in RM |-> Yes])
  /\ Send([type : {"Prepare"}, rm : RM])
  /\ UNCHANGED <<rmVars, tmBallot, aVars>>

\* Leader l receives a no vote, and announces an abort.
TMRcvAborted(l, m) ==
  /\ Arrives(m, "Aborted", l)
  /\ tmState[l] \in {"init", "voting"}
  /\ Announce(l, "aborted")

\* Leader l times out and starts a new ballot.  A leader that times out must not
\* abort the transaction on its own.
Phase1a(l) ==
  /\ tmState[l] \in Undecided
  /\ MayBegin(NextBallot(l))
  /\ tmBallot' = [tmBallot EXCEPT ![l] = NextBallot(l)]
  /\ Become(l, "phase1", NoVotes)
  /\ Send(Phase1aTo(Acceptor, l, NextBallot(l)))
  /\ UNCHANGED <<rmVars, aVars>>

\* Leader l counts a promise, and keeps the latest vote in each instance.
TMRcvPhase1b(l, m) ==
  /\ Arrives(m, "Phase1b", l)
  /\ tmState[l] = "phase1"
  /\ IsCurrent(l, m)
  /\ tmVotes' = [tmVotes EXCEPT ![l] = [r \in RM |-> Later(@[r], m.votes[r])]]
  /\ tmHeard' = [tmHeard EXCEPT ![l] = @ \cup {m.from}]
  /\ UNCHANGED <<rmVars, tmState, tmBallot, aVars, msgs>>

\* In each instance, leader l proposes the value of the latest vote that its
\* quorum reported, or "aborted" if the quorum reported no vote.
Phase2a(l) ==
  /\ tmState[l] = "phase1"
  /\ IsQuorum(tmHeard[l])
  /\ LET f == [r \in RM |-> [bal |-> tmBallot[l], val |-> Proposal(tmVotes[l][r])]]
     IN  Become(l, "phase2", f) /\ Send(Phase2aTo(Acceptor, l, f))
  /\ UNCHANGED <<rmVars, tmBallot, aVars>>

\* Leader l counts an acceptor that has accepted its current ballot.
TMRcvPhase2b(l, m) ==
  /\ Arrives(m, "Phase2b", l)
  /\ tmState[l] \in {"voting", "phase2"}
  /\ IsCurrent(l, m)
  /\ tmHeard' = [tmHeard EXCEPT ![l] = @ \cup {m.from}]
  /\ UNCHANGED <<rmVars, tmState, tmBallot, tmVotes, aVars, msgs>>

\* Leader l announces the decision once a quorum has accepted its ballot in
\* every instance.
Decide(l) ==
  /\ tmState[l] \in {"voting", "phase2"}
  /\ IsQuorum(tmHeard[l])
  /\ Announce(l, Outcome(tmVotes[l]))

\* Leader l times out and resends the request of its current phase, which may
\* have been lost.
TMRepeat(l) ==
  /\ tmState[l] \in {"phase1", "phase2"}
  /\ ~ IsQuorum(tmHeard[l])
  \* THEN: Leader l times out, and asks again for the missing promises.
  /\ Send(IF tmState[l] = "phase1" THEN Phase1aTo(Acceptor \ tmHeard[l], l, tmBallot[l])
                                   \* Leader l times out, and sends its proposal again.
                                   ELSE Phase2aTo(Acceptor \ tmHeard[l], l, tmVotes[l]))
  /\ UNCHANGED <<rmVars, tmVars, aVars>>

\* Leader l has decided, and repeats its decision to a participant that asks.
TMAnswer(l, m) ==
  /\ Arrives(m, "Ask", l)
  /\ tmState[l] \in Decision
  /\ Send({[type |-> Order(tmState[l]), rm |-> m.rm]})
  /\ UNCHANGED <<rmVars, tmVars, aVars>>

-----------------------------------------------------------------------------
(* An acceptor. *)

\* Acceptor `a` accepts a yes vote.  This step is phase 2b of ballot 0.  Once the
\* acceptor has accepted a vote from every participant, it reports this to the
\* first leader in a single message.
AcceptVote(a, m) ==
  /\ Arrives(m, "Prepared", a)
  /\ aUp[a]
  /\ Admits(a, 0)
  /\ LET f == [votes[a] EXCEPT ![m.rm] = Yes]
     IN  /\ votes' = [votes EXCEPT ![a] = f]
         /\ Send(IF HasAllVotes(f)
                   \* Acceptor `a` accepts a yes vote. It now has all votes, and tells the first
                   \* leader.
                   THEN {[type |-> "Phase2b", from |-> a, to |-> First, bal |-> 0]}
                   \* Acceptor `a` accepts a yes vote, and waits for the other votes.
                   ELSE {})
  /\ UNCHANGED <<rmVars, tmVars, mbal, aUp>>

\* Acceptor `a` promises to reject ballots below the ballot of request m, and
\* reports its votes. If the request is repeated, the acceptor answers again,
\* unless it has voted in m's ballot in the meantime.
\* If nothing changes: `a` has already promised this ballot.
Phase1b(a, m) ==
  /\ Arrives(m, "Phase1a", a)
  /\ aUp[a] /\ MayHear(a, m.bal)
  /\ Admits(a, m.bal)
  /\ \A r \in RM : votes[a][r].bal # m.bal
  /\ mbal' = [mbal EXCEPT ![a] = m.bal]
  /\ Send({[type |-> "Phase1b", from |-> a, to |-> m.from, bal |-> m.bal, votes |-> votes[a]]})
  /\ UNCHANGED <<rmVars, tmVars, votes, aUp>>

\* Acceptor `a` has promised no higher ballot, so it accepts the proposed values
\* and tells the leader.
\* If nothing changes: `a` has already accepted these values.
Phase2b(a, m) ==
  /\ Arrives(m, "Phase2a", a)
  /\ aUp[a] /\ MayHear(a, m.bal)
  /\ Admits(a, m.bal)
  /\ mbal' = [mbal EXCEPT ![a] = m.bal]
  /\ votes' = [votes EXCEPT ![a] = [r \in RM |-> [bal |-> m.bal, val |-> m.vals[r]]]]
  /\ Send({[type |-> "Phase2b", from |-> a, to |-> m.from, bal |-> m.bal]})
  /\ UNCHANGED <<rmVars, tmVars, aUp>>

-----------------------------------------------------------------------------
(* The environment: crashes and the network. *)

\* Participant r crashes. Its log remains on disk.
RMCrash(r) ==
  /\ rmState[r] # "crashed"
  /\ MayCrash(r)
  /\ rmState' = [rmState EXCEPT ![r] = "crashed"]
  /\ UNCHANGED <<rmLog, tmVars, aVars, msgs>>

\* Participant r restarts in the state that its log records.
RMRestart(r) ==
  /\ rmState[r] = "crashed"
  /\ rmState' = [rmState EXCEPT ![r] = rmLog[r]]
  /\ UNCHANGED <<rmLog, tmVars, aVars, msgs>>

\* Leader l crashes, and forgets everything except its ballot.
TMCrash(l) ==
  /\ tmState[l] # "crashed"
  /\ MayCrash(l)
  /\ Become(l, "crashed", NoVotes)
  /\ UNCHANGED <<rmVars, tmBallot, aVars, msgs>>

\* Leader l restarts.
\* A restarted leader has forgotten what it proposed, so it never resumes a
\* ballot.
TMRestart(l) ==
  /\ tmState[l] = "crashed"
  /\ Become(l, "idle", NoVotes)
  /\ UNCHANGED <<rmVars, tmBallot, aVars, msgs>>

\* Acceptor `a` crashes. Its promise and its votes remain on disk.
AcceptorCrash(a) ==
  /\ aUp[a]
  /\ MayCrash(a)
  /\ aUp' = [aUp EXCEPT ![a] = FALSE]
  /\ UNCHANGED <<rmVars, tmVars, mbal, votes, msgs>>

\* Acceptor `a` restarts with its promise and its votes.
AcceptorRestart(a) ==
  /\ ~ aUp[a]
  /\ aUp' = [aUp EXCEPT ![a] = TRUE]
  /\ UNCHANGED <<rmVars, tmVars, mbal, votes, msgs>>

\* The network loses the message.
LoseMessage(m) ==
  /\ m \in msgs
  /\ MayLose(m)
  /\ msgs' = msgs \ {m}
  /\ UNCHANGED <<rmVars, tmVars, aVars>>

-----------------------------------------------------------------------------
Next ==
  \/ \E r \in RM :
       \/ RMPrepare(r) \/ RMChooseToAbort(r) \/ RMRcvCommitMsg(r) \/ RMRcvAbortMsg(r)
       \/ RMAsk(r) \/ RMCrash(r) \/ RMRestart(r)
  \/ \E l \in Leader :
       \/ TMPrepare(l) \/ Phase1a(l) \/ Phase2a(l) \/ Decide(l) \/ TMRepeat(l)
       \/ TMCrash(l) \/ TMRestart(l)
  \/ \E l \in Leader, m \in msgs :
       \/ TMRcvAborted(l, m) \/ TMRcvPhase1b(l, m) \/ TMRcvPhase2b(l, m) \/ TMAnswer(l, m)
  \/ \E a \in Acceptor, m \in msgs : AcceptVote(a, m) \/ Phase1b(a, m) \/ Phase2b(a, m)
  \/ \E a \in Acceptor : AcceptorCrash(a) \/ AcceptorRestart(a)
  \/ \E m \in msgs : LoseMessage(m)

LeadersUp   == {l \in Leader : tmState[l] # "crashed"}
AcceptorsUp == {a \in Acceptor : aUp[a]}

\* An abstraction of leader election.  The elected leader is the running leader
\* with the highest rank.
IsElected(l) == l \in LeadersUp /\ \A k \in LeadersUp : Rank[k] <= Rank[l]

\* Whether leader l needs a new ballot, because resending a request would not
\* let l make progress. There are two cases. In the first, l is neither in phase
\* 1 nor in phase 2 of a ballot above 0. In the second, an acceptor has promised
\* a ballot higher than l's.
NeedsBallot(l) ==
  tmState[l] \in {"phase1", "phase2"} => \E a \in Acceptor : mbal[a] > tmBallot[l]

(***************************************************************************)
(* Fairness.  A running process eventually takes its local steps, and a    *)
(* message that is resent for ever is eventually received.  Only the       *)
(* elected leader has to start a ballot, and a crashed process need not    *)
(* restart.                                                                *)
(*                                                                         *)
(* The actions that occur only finitely often in a ballot share one        *)
(* fairness condition.  One shared condition is a weaker assumption than a *)
(* separate condition for each action.  It is also cheaper to check,       *)
(* because every strong fairness condition doubles TLC's work.             *)
(***************************************************************************)
Proceed ==
  \/ \E r \in RM : RMPrepare(r) \/ RMChooseToAbort(r)
  \/ \E l \in Leader : \/ TMPrepare(l) \/ Phase2a(l) \/ Decide(l)
                       \/ IsElected(l) /\ NeedsBallot(l) /\ Phase1a(l)

Learn ==
  \/ \E r \in RM : RMRcvCommitMsg(r) \/ RMRcvAbortMsg(r)
  \/ \E m \in msgs : \/ m.type = "Phase1b" /\ TMRcvPhase1b(m.to, m)
                     \/ m.type = "Phase2b" /\ TMRcvPhase2b(m.to, m)

IsAwaited(m, phase) ==
  tmState[m.from] = phase /\ m.bal = tmBallot[m.from] /\ m.to \notin tmHeard[m.from]

\* An acceptor or leader sends a reply that the requester is still waiting for.
Reply ==
  \E m \in msgs :
    \/ m.type = "Phase1a" /\ IsAwaited(m, "phase1") /\ Phase1b(m.to, m)
    \/ m.type = "Phase2a" /\ IsAwaited(m, "phase2") /\ Phase2b(m.to, m)
    \/ m.type = "Ask" /\ rmState[m.rm] = "prepared" /\ TMAnswer(m.to, m)

Fairness ==
  /\ WF_vars(Proceed)
  /\ WF_vars(\E m \in msgs : m.type = "Prepared" /\ AcceptVote(m.to, m))
  /\ \A r \in RM : WF_vars(RMAsk(r))
  /\ \A l \in Leader : WF_vars(TMRepeat(l))
  /\ SF_vars(Learn)
  /\ SF_vars(Reply)

Spec == Init /\ [][Next]_vars /\ Fairness

-----------------------------------------------------------------------------
(* Safety. *)

Known == {rmLog[r] : r \in RM} \cup {rmState[r] : r \in RM} \cup {tmState[l] : l \in Leader}

\* No two processes, including the leaders, hold different decisions at the same
\* time.  A leader forgets its decision when it crashes.
OneDecision == ~ (Decision \subseteq Known)

\* While any process is in the state "committed", in memory or on disk, every
\* participant has logged a yes vote or a commit.
CommitOnlyIfAllVotedYes ==
  "committed" \in Known => \A r \in RM : rmLog[r] \in {"prepared", "committed"}

\* The decision in a participant's log never changes.
DecisionStable ==
  [][\A r \in RM : rmLog[r] \in Decision => rmLog'[r] = rmLog[r]]_vars

-----------------------------------------------------------------------------
(* Liveness.  A decision never changes, so "eventually always decided" (<>[])
   is equivalent to "eventually decided" (<>). *)

\* The system eventually stabilises, which means two things.  First, from some
\* point on only the elected leader starts ballots, and only when it needs a new
\* ballot.  Without this condition, leaders could preempt each other for ever.
\* Second, from some point on no leader or acceptor crashes or restarts.
Calm ==
  <>[][/\ \A l \in Leader : tmBallot'[l] # tmBallot[l] => IsElected(l) /\ NeedsBallot(l)
       /\ LeadersUp' = LeadersUp
       /\ AcceptorsUp' = AcceptorsUp]_vars

IsAvailable == LeadersUp # {} /\ 2 * Cardinality(AcceptorsUp) > Cardinality(Acceptor)

\* Once the system has stabilised, a participant that stays up decides, provided
\* that one leader and a majority of the acceptors are up.
NonBlocking ==
  \A r \in RM :
    Calm /\ <>[](IsAvailable /\ rmState[r] # "crashed") => <>[](rmLog[r] \in Decision)

AllDecided == \A r \in RM : rmLog[r] \in Decision

\* All participants commit.  This holds only in models in which no participant
\* votes no, nothing fails and no timeout fires.
AllCommit == <>(\A r \in RM : rmLog[r] = "committed")

-----------------------------------------------------------------------------
(* Refinement: rmLog plays the role of rmState in AtomicCommit. *)

AC == INSTANCE AtomicCommit WITH rmState <- rmLog

\* The participants' logs change only as the problem, AtomicCommit, allows.
ACSpec == AC!Spec

THEOREM Spec => /\ []TypeOK
                /\ []OneDecision
                /\ []CommitOnlyIfAllVotedYes
                /\ DecisionStable
                /\ NonBlocking
                /\ AC!Spec
=============================================================================
