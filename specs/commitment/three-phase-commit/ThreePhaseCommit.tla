-------------------------- MODULE ThreePhaseCommit --------------------------
(***************************************************************************)
(* Three-phase commit with logs, crashes and recovery, over a network that *)
(* loses, duplicates and reorders messages.                                *)
(*                                                                         *)
(* The protocol adds one round to two-phase commit.  When all participants *)
(* (RM) have voted yes, the coordinator (TM) tells them so, which makes    *)
(* them precommitted.  It commits only after they have acknowledged this.  *)
(* If the coordinator fails, the participants take over one after the      *)
(* other, as backup coordinators ("backups").  A backup asks the other     *)
(* participants for their states.  If none is precommitted, no process can *)
(* have committed, and the backup aborts.  Otherwise it repeats the second *)
(* round and commits.                                                      *)
(*                                                                         *)
(* Solves:  AtomicCommit, if a timeout never mistakes a running process    *)
(*          for a crashed one.                                             *)
(* Sources: D. Skeen, "Nonblocking Commit Protocols", 1981; P. Bernstein,  *)
(*          V. Hadzilacos and N. Goodman, "Concurrency Control and         *)
(*          Recovery in Database Systems", 1987, chapter 7.                *)
(*                                                                         *)
(* Time:    in a synchronous system, a process that stays silent for long  *)
(*          enough has crashed.  The spec has no clock, and assumes only   *)
(*          this consequence of synchrony (see Silent).                    *)
(* Disks:   a process writes its log record atomically with the step.      *)
(*                                                                         *)
(* Left out: everything that TwoPhaseCommit leaves out; finding the last   *)
(*           process to fail after all have failed; telling a restarted    *)
(*           coordinator what a backup has decided.                        *)
(***************************************************************************)
EXTENDS Naturals

-----------------------------------------------------------------------------
CONSTANTS
  Rank,                     \* Rank[r]: the position of participant r in the order in which the
                            \* participants take over as backup coordinator
  Synchronous               \* whether timeouts detect crashes accurately

RM == DOMAIN Rank           \* the participants
TM == "tm"                  \* the coordinator

ASSUME Ranked ==
  /\ RM # {} /\ TM \notin RM
  /\ \A r, s \in RM : Rank[r] \in Nat \ {0} /\ (Rank[r] = Rank[s] => r = s)

Process == RM \cup {TM}

Decision == {"committed", "aborted"}
InDoubt  == {"prepared", "precommitted"}

Message ==
       [type : {"Prepare"}, rm : RM]              \* TM -> rm: please vote
  \cup [type : {"Prepared", "Aborted"}, rm : RM]  \* rm -> TM: yes; no
  \cup [type : {"PreCommit"}, from : Process, rm : RM]
  \cup [type : {"Acknowledged"}, rm : RM, to : Process]
  \cup [type : {"Commit", "Abort"}, rm : RM]      \* any process -> rm: decision
  \cup [type : {"StateRequest"}, from : RM, rm : RM]
  \cup [type : {"StateReport"}, rm : RM, to : RM, state : InDoubt]
  \cup [type : {"Ask"}, from : RM, to : Process, failed : BOOLEAN]

-----------------------------------------------------------------------------
VARIABLES
  rmState,                  \* rmState[r]: the state of participant r in memory
  rmLog,                    \* rmLog[r]: r's state on disk; "working" = empty log
  rmFailed,                 \* rmFailed[r]: whether r has ever crashed
  rmLeader,                 \* rmLeader[r]: the coordinator that r obeys; r itself if r is a backup
  rmRole,                   \* rmRole[r]: "following", or the round that r is running as a backup
  rmHeard,                  \* rmHeard[r]: the participants that have replied to backup r in its
                            \* current round
  tmState,                  \* the coordinator's state in memory
  tmLog,                    \* the coordinator's state on disk; "init" = empty log
  tmFailed,                 \* whether the coordinator has ever crashed
  tmPrepared,               \* the participants whose yes vote the coordinator has received
  tmHeard,                  \* the participants from which the coordinator has received an
                            \* Acknowledged message.  After the coordinator has restarted, the
                            \* participants from which it has received an Ask message
  msgs                      \* the messages in flight; receiving does not remove them

backupVars == <<rmLeader, rmRole, rmHeard>>
rmVars     == <<rmState, rmLog, rmFailed, backupVars>>
tmVars     == <<tmState, tmLog, tmFailed, tmPrepared, tmHeard>>
vars       == <<rmVars, tmVars, msgs>>

-----------------------------------------------------------------------------
TypeOK ==
  /\ rmState \in [RM -> {"working", "crashed"} \cup InDoubt \cup Decision]
  /\ rmLog \in [RM -> {"working"} \cup InDoubt \cup Decision]
  /\ rmFailed \in [RM -> BOOLEAN]
  /\ rmLeader \in [RM -> Process]
  /\ rmRole \in [RM -> {"following", "collecting", "precommitting"}]
  /\ rmHeard \in [RM -> SUBSET RM]
  /\ tmState \in {"init", "voting", "precommitted", "crashed"} \cup Decision
  /\ tmLog \in {"init", "precommitted"} \cup Decision
  /\ tmFailed \in BOOLEAN
  /\ tmPrepared \subseteq RM
  /\ tmHeard \subseteq RM
  /\ \A m \in msgs : m \in Message

Init ==
  /\ rmState = [r \in RM |-> "working"]
  /\ rmLog = [r \in RM |-> "working"]
  /\ rmFailed = [r \in RM |-> FALSE]
  /\ rmLeader = [r \in RM |-> TM]
  /\ rmRole = [r \in RM |-> "following"]
  /\ rmHeard = [r \in RM |-> {}]
  /\ tmState = "init"
  /\ tmLog = "init"
  /\ tmFailed = FALSE
  /\ tmPrepared = {}
  /\ tmHeard = {}
  /\ msgs = {}

-----------------------------------------------------------------------------
(* Helpers. *)

RankOf(p) == IF p = TM THEN 0 ELSE Rank[p]
Before(r) == {p \in Process : RankOf(p) < Rank[r]}
After(r)  == {s \in RM : Rank[s] > Rank[r]}

Failed(p) == IF p = TM THEN tmFailed ELSE rmFailed[p]

(***************************************************************************)
(* Whether a process that waits for the processes in S may time out.  This *)
(* guard replaces a clock, and is the only place where a step reads the    *)
(* state of another process.  In a synchronous system, the timeout fires   *)
(* only if each process in S has crashed at some time.  A process that has *)
(* restarted still counts as crashed, because it takes no part in any      *)
(* round.  Without synchrony, the timeout may fire even if the processes   *)
(* in S are running, as happens during a network partition.                *)
(***************************************************************************)
Silent(S) == Synchronous => \A p \in S : Failed(p)

Order(decision) == IF decision = "committed" THEN "Commit" ELSE "Abort"

InFlight(type, r) == [type |-> type, rm |-> r] \in msgs

Send(S) == msgs' = msgs \cup S

To(type, S) == [type : {type}, rm : S]

FromTo(type, p, S) == [type : {type}, from : {p}, rm : S]

\* The coordinator enters a new state, both on disk and in memory.
TMEnter(state) ==
  /\ tmState' = state
  /\ tmLog' = state
  /\ tmPrepared' = {}
  /\ tmHeard' = {}

Decide(decision) == TMEnter(decision) /\ Send(To(Order(decision), RM))

\* Participant r enters a new state, both on disk and in memory.
Enter(r, state) ==
  /\ rmState' = [rmState EXCEPT ![r] = state]
  /\ rmLog' = [rmLog EXCEPT ![r] = state]

Become(r, role, leader) ==
  /\ rmRole' = [rmRole EXCEPT ![r] = role]
  /\ rmLeader' = [rmLeader EXCEPT ![r] = leader]
  /\ rmHeard' = [rmHeard EXCEPT ![r] = {}]

\* Participant r decides.  If it was a backup coordinator or was following one,
\* it gives up that role.
Finish(r, decision) == Enter(r, decision) /\ Become(r, "following", TM)

\* Participant r takes part in rounds only while it is in doubt and has never
\* crashed.  A participant that has restarted is excluded because the others may
\* already have decided without it.
TakesPart(r) == rmState[r] \in InDoubt /\ ~ rmFailed[r]

\* A message from an earlier coordinator p may reach participant r after a later
\* backup coordinator has asked r for its state.  These two guards make r ignore
\* such a message.
Obeys(r, p)    == rmLeader[r] = p
IsLatest(r, p) == RankOf(p) >= RankOf(rmLeader[r])

\* The participants that backup coordinator r is still waiting for.  It does not
\* wait for participants of lower rank, because r took over only after those
\* participants had failed.
Missing(r) == After(r) \ rmHeard[r]

\* These guards are always true in the spec.  A model overrides them to limit
\* the number of states.
MayAsk(r)   == TRUE
MayCrash(p) == TRUE
MayLose(m)  == TRUE

-----------------------------------------------------------------------------
(* The coordinator. *)

\* In round one, the coordinator asks all participants to vote.
TMPrepare ==
  /\ tmState = "init"
  /\ tmState' = "voting"
  /\ Send(To("Prepare", RM))
  /\ UNCHANGED <<rmVars, tmLog, tmFailed, tmPrepared, tmHeard>>

\* The coordinator counts a yes vote.
TMRcvPrepared(r) ==
  /\ tmState = "voting"
  /\ InFlight("Prepared", r)
  /\ tmPrepared' = tmPrepared \cup {r}
  /\ UNCHANGED <<rmVars, tmState, tmLog, tmFailed, tmHeard, msgs>>

\* The coordinator receives a no vote, and aborts.
TMRcvAborted(r) ==
  /\ tmState \in {"init", "voting"}
  /\ InFlight("Aborted", r)
  /\ Decide("aborted")
  /\ UNCHANGED <<rmVars, tmFailed>>

\* The coordinator times out in round one and aborts.  This is safe even if no
\* participant has really crashed, because no participant is precommitted yet.
TMAbort ==
  /\ tmState = "voting"
  /\ Decide("aborted")
  /\ UNCHANGED <<rmVars, tmFailed>>

\* In round two, the coordinator tells all participants that every vote is yes.
TMPreCommit ==
  /\ tmState = "voting"
  /\ tmPrepared = RM
  /\ TMEnter("precommitted")
  /\ Send(FromTo("PreCommit", TM, RM))
  /\ UNCHANGED <<rmVars, tmFailed>>

TMInRoundTwo == tmState = "precommitted" /\ ~ tmFailed

\* The coordinator times out and resends PreCommit, which may have been lost.
TMRepeat ==
  /\ TMInRoundTwo
  /\ tmHeard # RM
  /\ Send(FromTo("PreCommit", TM, RM \ tmHeard))
  /\ UNCHANGED <<rmVars, tmVars>>

\* The coordinator counts an acknowledgement of its PreCommit.
TMRcvAck(r) ==
  /\ TMInRoundTwo
  /\ [type |-> "Acknowledged", rm |-> r, to |-> TM] \in msgs
  /\ tmHeard' = tmHeard \cup {r}
  /\ UNCHANGED <<rmVars, tmState, tmLog, tmFailed, tmPrepared, msgs>>

\* In round three, the coordinator commits.  Every participant has either
\* acknowledged the PreCommit, or has been detected as failed by a timeout.
TMCommit ==
  /\ TMInRoundTwo
  /\ Silent(RM \ tmHeard)
  /\ Decide("committed")
  /\ UNCHANGED <<rmVars, tmFailed>>

\* The coordinator has decided, and repeats its decision to a participant that
\* asks.
TMAnswer(m) ==
  /\ m.type = "Ask" /\ m.to = TM /\ m \in msgs
  /\ tmState \in Decision
  /\ Send(To(Order(tmState), {m.from}))
  /\ UNCHANGED <<rmVars, tmVars>>

(***************************************************************************)
(* Recovery after all processes have crashed.  If a process is in doubt    *)
(* when it restarts, it did not decide before its crash.  It will also     *)
(* never decide as a backup coordinator.  So if all processes have         *)
(* restarted in doubt, no decision exists anywhere, and the coordinator    *)
(* may abort.                                                              *)
(***************************************************************************)
TMRestartedInDoubt == tmState = "precommitted" /\ tmFailed

\* The coordinator has restarted in doubt, and learns that a participant has,
\* too.
TMRcvAsk(m) ==
  /\ m.type = "Ask" /\ m.to = TM /\ m.failed /\ m \in msgs
  /\ TMRestartedInDoubt
  /\ tmHeard' = tmHeard \cup {m.from}
  /\ UNCHANGED <<rmVars, tmState, tmLog, tmFailed, tmPrepared, msgs>>

\* All processes have restarted in doubt, so none has committed. The coordinator
\* aborts.
TMResolve ==
  /\ TMRestartedInDoubt
  /\ tmHeard = RM
  /\ Decide("aborted")
  /\ UNCHANGED <<rmVars, tmFailed>>

-----------------------------------------------------------------------------
(* A participant. *)

\* Participant r logs a yes vote, and sends it to the coordinator.
RMPrepare(r) ==
  /\ rmState[r] = "working"
  /\ InFlight("Prepare", r)
  /\ Enter(r, "prepared")
  /\ Send(To("Prepared", {r}))
  /\ UNCHANGED <<rmFailed, backupVars, tmVars>>

\* Participant r has not voted yes. It aborts, and votes no.
RMChooseToAbort(r) ==
  /\ rmState[r] = "working"
  /\ Enter(r, "aborted")
  /\ Send(To("Aborted", {r}))
  /\ UNCHANGED <<rmFailed, backupVars, tmVars>>

\* Participant r learns that all votes are yes. It becomes precommitted, and
\* acknowledges the message.
\* If nothing changes: r is already precommitted.
RMRcvPreCommit(r, m) ==
  /\ m.type = "PreCommit" /\ m.rm = r /\ m \in msgs
  /\ TakesPart(r)
  /\ Obeys(r, m.from)
  /\ Enter(r, "precommitted")
  /\ Send({[type |-> "Acknowledged", rm |-> r, to |-> m.from]})
  /\ UNCHANGED <<rmFailed, backupVars, tmVars>>

\* Participant r learns that the transaction has committed.
RMRcvCommitMsg(r) ==
  /\ rmState[r] \in InDoubt
  /\ InFlight("Commit", r)
  /\ Finish(r, "committed")
  /\ UNCHANGED <<rmFailed, tmVars, msgs>>

\* Participant r learns that the transaction has aborted.
RMRcvAbortMsg(r) ==
  /\ rmState[r] \in {"working"} \cup InDoubt
  /\ InFlight("Abort", r)
  /\ Finish(r, "aborted")
  /\ UNCHANGED <<rmFailed, tmVars, msgs>>

\* Participant r reports its state to a backup.  From now on, r obeys no earlier
\* coordinator.
RMReport(r, m) ==
  /\ m.type = "StateRequest" /\ m.rm = r /\ m \in msgs
  /\ TakesPart(r)
  /\ IsLatest(r, m.from)
  /\ Become(r, "following", m.from)
  /\ Send({[type |-> "StateReport", rm |-> r, to |-> m.from, state |-> rmState[r]]})
  /\ UNCHANGED <<rmState, rmLog, rmFailed, tmVars>>

\* Participant r is in doubt, times out, and asks all other processes for the
\* decision.
RMAsk(r) ==
  /\ rmState[r] \in InDoubt
  /\ MayAsk(r)
  /\ Send([type : {"Ask"}, from : {r}, to : Process \ {r}, failed : {rmFailed[r]}])
  /\ UNCHANGED <<rmVars, tmVars>>

\* A participant that has decided sends the decision to any process that asks
\* for the decision. It also sends the decision to a backup coordinator that
\* asks for the participant's state.
RMAnswer(r, m) ==
  /\ m.type \in {"Ask", "StateRequest"} /\ m \in msgs
  /\ r = IF m.type = "Ask" THEN m.to ELSE m.rm
  /\ rmState[r] \in Decision
  /\ Send(To(Order(rmState[r]), {m.from}))
  /\ UNCHANGED <<rmVars, tmVars>>

-----------------------------------------------------------------------------
(* The termination protocol, in which a participant acts as backup
   coordinator. *)

\* The coordinator and all participants before r are silent. Participant r takes
\* over as backup, and asks any later participants for their states.
BackupTakeOver(r) ==
  /\ TakesPart(r)
  /\ rmRole[r] = "following"
  /\ Silent(Before(r))
  /\ Become(r, "collecting", r)
  /\ Send(FromTo("StateRequest", r, After(r)))
  /\ UNCHANGED <<rmState, rmLog, rmFailed, tmVars>>

\* Backup coordinator r receives a participant's state report.  If that
\* participant is precommitted, r becomes precommitted too, because one
\* precommitted participant proves that all participants have voted yes.
BackupRcvReport(r, m) ==
  /\ m.type = "StateReport" /\ m.to = r /\ m \in msgs
  /\ rmRole[r] = "collecting"
  \* THEN: Backup r learns that a participant is precommitted, so all have voted yes. It becomes
  \* precommitted too.
  \* ELSE: Backup r counts the report of a participant that is not precommitted.
  /\ Enter(r, IF m.state = "precommitted" THEN m.state ELSE rmState[r])
  /\ rmHeard' = [rmHeard EXCEPT ![r] = @ \cup {m.rm}]
  /\ UNCHANGED <<rmFailed, rmLeader, rmRole, tmVars, msgs>>

\* The round of backup coordinator r is over when every participant of higher
\* rank either has replied or has been detected as failed by a timeout.
IsComplete(r) == Silent(Missing(r))

BackupDecide(r, decision) ==
  /\ Finish(r, decision)
  /\ Send(To(Order(decision), RM \ {r}))
  /\ UNCHANGED <<rmFailed, tmVars>>

\* Backup r aborts.  It found no precommitted participant, so no process has
\* committed.
BackupAbort(r) ==
  /\ rmRole[r] = "collecting"
  /\ rmState[r] = "prepared"
  /\ IsComplete(r)
  /\ BackupDecide(r, "aborted")

\* Backup r repeats round two before it commits, because it may itself fail and
\* be replaced by another backup.
BackupPreCommit(r) ==
  /\ rmRole[r] = "collecting"
  /\ rmState[r] = "precommitted"
  /\ IsComplete(r)
  /\ Become(r, "precommitting", r)
  /\ Send(FromTo("PreCommit", r, After(r)))
  /\ UNCHANGED <<rmState, rmLog, rmFailed, tmVars>>

\* Backup r counts an acknowledgement of its PreCommit.
BackupRcvAck(r, m) ==
  /\ m.type = "Acknowledged" /\ m.to = r /\ m \in msgs
  /\ rmRole[r] = "precommitting"
  /\ rmHeard' = [rmHeard EXCEPT ![r] = @ \cup {m.rm}]
  /\ UNCHANGED <<rmState, rmLog, rmFailed, rmLeader, rmRole, tmVars, msgs>>

\* All participants that backup r waits for have acknowledged its PreCommit or
\* have failed, so r commits.
BackupCommit(r) ==
  /\ rmRole[r] = "precommitting"
  /\ IsComplete(r)
  /\ BackupDecide(r, "committed")

\* Backup r times out and resends the request of its current round, which may
\* have been lost.
BackupRepeat(r) ==
  /\ rmRole[r] # "following"
  /\ Missing(r) # {}
  \* THEN: Backup r times out, and asks again for the missing states.
  \* ELSE: Backup r times out, and sends PreCommit again.
  /\ Send(FromTo(IF rmRole[r] = "collecting" THEN "StateRequest" ELSE "PreCommit",
                 r, Missing(r)))
  /\ UNCHANGED <<rmVars, tmVars>>

-----------------------------------------------------------------------------
(* The environment: crashes and the network. *)

\* The coordinator crashes. Only its log remains.
TMCrash ==
  /\ tmState # "crashed"
  /\ MayCrash(TM)
  /\ tmState' = "crashed"
  /\ tmFailed' = TRUE
  /\ tmPrepared' = {}
  /\ tmHeard' = {}
  /\ UNCHANGED <<rmVars, tmLog, msgs>>

\* The coordinator restarts.  If its log is empty, no participant can be
\* precommitted, so the coordinator aborts.  If the coordinator crashed in round
\* two, it stays in doubt, because a backup coordinator may have either
\* committed or aborted the transaction in the meantime.
TMRestart ==
  /\ tmState = "crashed"
  /\ IF tmLog = "precommitted"
       \* The coordinator restarts in doubt, because a backup may have decided either way.
       THEN TMEnter(tmLog) /\ UNCHANGED msgs
       \* THEN: The coordinator restarts. Its log is empty, so it aborts.
       \* ELSE: The coordinator restarts, and announces the decision in its log.
       ELSE Decide(IF tmLog = "init" THEN "aborted" ELSE tmLog)
  /\ UNCHANGED <<rmVars, tmFailed>>

\* Participant r crashes. Its log remains, but it takes part in no further
\* round.
RMCrash(r) ==
  /\ rmState[r] # "crashed"
  /\ MayCrash(r)
  /\ rmState' = [rmState EXCEPT ![r] = "crashed"]
  /\ rmFailed' = [rmFailed EXCEPT ![r] = TRUE]
  /\ Become(r, "following", TM)
  /\ UNCHANGED <<rmLog, tmVars, msgs>>

\* Participant r restarts in the state that its log records.
RMRestart(r) ==
  /\ rmState[r] = "crashed"
  /\ rmState' = [rmState EXCEPT ![r] = rmLog[r]]
  /\ UNCHANGED <<rmLog, rmFailed, backupVars, tmVars, msgs>>

\* The network loses the message.
LoseMessage(m) ==
  /\ m \in msgs
  /\ MayLose(m)
  /\ msgs' = msgs \ {m}
  /\ UNCHANGED <<rmVars, tmVars>>

-----------------------------------------------------------------------------
Next ==
  \/ TMPrepare \/ TMAbort \/ TMPreCommit \/ TMRepeat \/ TMCommit \/ TMResolve
  \/ TMCrash \/ TMRestart
  \/ \E r \in RM :
       \/ TMRcvPrepared(r) \/ TMRcvAborted(r) \/ TMRcvAck(r)
       \/ RMPrepare(r) \/ RMChooseToAbort(r) \/ RMAsk(r)
       \/ RMRcvCommitMsg(r) \/ RMRcvAbortMsg(r)
       \/ BackupTakeOver(r) \/ BackupAbort(r) \/ BackupPreCommit(r)
       \/ BackupCommit(r) \/ BackupRepeat(r)
       \/ RMCrash(r) \/ RMRestart(r)
  \/ \E m \in msgs : TMAnswer(m) \/ TMRcvAsk(m) \/ LoseMessage(m)
  \/ \E r \in RM, m \in msgs :
       \/ RMRcvPreCommit(r, m) \/ RMReport(r, m) \/ RMAnswer(r, m)
       \/ BackupRcvReport(r, m) \/ BackupRcvAck(r, m)

(***************************************************************************)
(* Fairness.  A running process eventually takes its local steps, and a    *)
(* message that is resent for ever is eventually received.  A crashed      *)
(* process need not restart.                                               *)
(*                                                                         *)
(* Actions that can occur only finitely often share one fairness           *)
(* condition.  A shared condition is a weaker assumption than one          *)
(* condition for each action.  A shared condition is also cheaper to       *)
(* check, because every strong fairness condition doubles TLC's work.      *)
(***************************************************************************)
Proceed ==
  \/ TMPrepare \/ TMAbort \/ TMPreCommit \/ TMCommit \/ TMResolve
  \/ \E r \in RM :
       \/ TMRcvPrepared(r) \/ RMPrepare(r) \/ RMChooseToAbort(r)
       \/ BackupTakeOver(r) \/ BackupAbort(r) \/ BackupPreCommit(r) \/ BackupCommit(r)

Learn ==
  \/ \E r \in RM : TMRcvAck(r) \/ RMRcvCommitMsg(r) \/ RMRcvAbortMsg(r)
  \/ \E m \in msgs : \/ m.type = "StateReport" /\ BackupRcvReport(m.to, m)
                     \/ m.type = "Acknowledged" /\ m.to # TM /\ BackupRcvAck(m.to, m)

IsAwaited(m, round) ==
  IF m.from = TM THEN TMInRoundTwo /\ m.rm \notin tmHeard
                 ELSE rmRole[m.from] = round /\ m.rm \in Missing(m.from)

\* A process sends a reply that the requester is still waiting for.
Reply ==
  \E m \in msgs :
    \/ m.type = "PreCommit" /\ IsAwaited(m, "precommitting") /\ RMRcvPreCommit(m.rm, m)
    \/ m.type = "StateRequest" /\ IsAwaited(m, "collecting")
         /\ (RMReport(m.rm, m) \/ RMAnswer(m.rm, m))
    \/ m.type = "Ask" /\ rmState[m.from] \in InDoubt
         /\ IF m.to = TM THEN TMAnswer(m) ELSE RMAnswer(m.to, m)

Fairness ==
  /\ WF_vars(Proceed)
  /\ WF_vars(TMRepeat)
  /\ \A r \in RM : WF_vars(RMAsk(r)) /\ WF_vars(BackupRepeat(r))
  /\ SF_vars(Learn)
  /\ SF_vars(Reply)
  /\ SF_vars(\E m \in msgs : TMRcvAsk(m))

Spec == Init /\ [][Next]_vars /\ Fairness

-----------------------------------------------------------------------------
(* Safety. *)

Logged == {tmLog} \cup {rmLog[r] : r \in RM}

\* No two logs, including the coordinator's, hold different decisions.
OneDecision == ~ (Decision \subseteq Logged)

\* Once any log holds a commit, every participant has logged that it is in doubt
\* or has committed.
CommitOnlyIfAllVotedYes ==
  "committed" \in Logged => \A r \in RM : rmLog[r] \in InDoubt \cup {"committed"}

\* Once any log holds a commit, a participant whose log still says "prepared"
\* rather than "precommitted" must have crashed at some time.  Round two exists
\* to ensure this property.  The property allows a backup coordinator to abort
\* if it finds no precommitted participant.
NoCommitBesidePrepared ==
  "committed" \in Logged => \A r \in RM : rmLog[r] = "prepared" => rmFailed[r]

\* A logged decision never changes.
DecisionStable ==
  [][/\ tmLog \in Decision => tmLog' = tmLog
     /\ \A r \in RM : rmLog[r] \in Decision => rmLog'[r] = rmLog[r]]_vars

-----------------------------------------------------------------------------
(* Liveness.  A decision never changes, so "eventually always decided" (<>[])
   is equivalent to "eventually decided" (<>). *)

TMUp    == tmState # "crashed"
RMUp(r) == rmState[r] # "crashed"
RMsUp   == \A r \in RM : RMUp(r)

AllDecided == \A r \in RM : rmLog[r] \in Decision

\* If at least one process never crashes, then every participant that eventually
\* stays up decides.
NonBlocking ==
  \A r \in RM :
    <>[](RMUp(r) /\ \E p \in Process : ~ Failed(p)) => <>[](rmLog[r] \in Decision)

\* If all processes eventually stay up, every participant decides.
Termination == <>[](TMUp /\ RMsUp) => <>[]AllDecided

\* All participants commit.  This holds only in models in which no participant
\* votes no, nothing fails and no timeout fires.
AllCommit == <>(\A r \in RM : rmLog[r] = "committed")

-----------------------------------------------------------------------------
(* Refinement: AtomicCommit sees a precommitted participant as prepared. *)

AC == INSTANCE AtomicCommit
        WITH rmState <- [r \in RM |-> IF rmLog[r] \in InDoubt THEN "prepared" ELSE rmLog[r]]

\* The participants' logs change only as the problem, AtomicCommit, allows.
ACSpec == AC!Spec

THEOREM Synchronous /\ Spec => /\ []TypeOK
                               /\ []OneDecision
                               /\ []CommitOnlyIfAllVotedYes
                               /\ []NoCommitBesidePrepared
                               /\ DecisionStable
                               /\ NonBlocking
                               /\ Termination
                               /\ AC!Spec
=============================================================================
