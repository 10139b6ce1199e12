---------------------- MODULE MCViewstampedReplication ----------------------
(***************************************************************************)
(* Bounded models of ViewstampedReplication.  This module also defines a   *)
(* property that the protocol does not guarantee, and the probes           *)
(* (reachability checks).                                                  *)
(*                                                                         *)
(* A model with several views has too many states to explore from the      *)
(* initial state.  A model may therefore begin with a fixed run, which is  *)
(* a prescribed sequence of the protocol's own steps.  The run is          *)
(* specified by the messages that it sends, and not by a step counter. The *)
(* model thus needs no additional variable, and the Java code can still be *)
(* compared with the model.                                                *)
(*                                                                         *)
(* Messages are selected by patterns.  A pattern is a record with some of  *)
(* the fields of a message.                                                *)
(***************************************************************************)
EXTENDS ViewstampedReplication

CONSTANTS
  Run,                      \* patterns for the messages of the fixed run, in order
  Lost,                     \* patterns for messages that never arrive after the fixed run
  Losable,                  \* patterns for messages that may be lost and sent again
  MaxRequests,              \* the maximum number of requests per client
  MaxView,                  \* the highest view
  Impatient,                \* the replicas that may time out after the fixed run
  Fragile,                  \* the replicas that may crash
  MaxCrashes,               \* the maximum number of crashes per replica
  MaxFailed                 \* the maximum number of replicas that are crashed or recovering at a
                            \* time

Three == [r1 |-> 0, r2 |-> 1, r3 |-> 2]
Five  == [r1 |-> 0, r2 |-> 1, r3 |-> 2, r4 |-> 3, r5 |-> 4]

Matches(m, p)           == \A field \in DOMAIN p : field \in DOMAIN m /\ m[field] = p[field]
MatchesAny(m, patterns) == {p \in patterns : Matches(m, p)} # {}

IsSent(p) == \E m \in msgs : Matches(m, p)

RunIsOver == Len(Run) > 0 => IsSent(Run[Len(Run)])

\* Whether m is the next message of the fixed run, that is, the first one that
\* has not been sent yet.
IsDue(m) ==
  \E k \in 1..Len(Run) : Matches(m, Run[k]) /\ ~ IsSent(Run[k]) /\ \A j \in 1..k - 1 : IsSent(Run[j])

\* While the fixed run is in progress, a step may send new messages only if one
\* of them is the message that the run prescribes next.
FollowsRun ==
  (msgs' # msgs /\ ~ RunIsOver) => {m \in msgs' \ msgs : IsDue(m)} # {}

MCNext == Next /\ FollowsRun

MCSpec   == Init /\ [][MCNext]_vars
FairSpec == MCSpec /\ Fairness

ArrivingFew == IF RunIsOver THEN {m \in msgs : \A p \in Lost : ~ Matches(m, p)} ELSE msgs

\* A client first writes 1, and then reads.
MayRequestFew(c, op) == requestNumber[c] < MaxRequests /\ op = IF requestNumber[c] = 0 THEN 1 ELSE 0

MayTimeoutFew(r) == viewNumber[r] < MaxView /\ (RunIsOver => r \in Impatient)
MayCrashFew(r)   == r \in Fragile /\ nonce[r] < MaxCrashes /\ Cardinality(Failed \cup {r}) <= MaxFailed
MayLoseFew(m)    == MatchesAny(m, Losable)

\* A model disables an action by replacing it with one of these operators.
NeverOf(x)       == FALSE
NeverOfTwo(x, y) == FALSE

-----------------------------------------------------------------------------
(* Definitions of the fixed runs with which models begin.  For each run, a *)
(* set of patterns selects the messages that never arrive once the run is  *)
(* over.                                                                   *)

From(type, p)     == [type |-> type, from |-> p]
To(type, p)       == [type |-> type, to |-> p]
In(type, v)       == [type |-> type, view |-> v]
Says(r, type, v)  == [type |-> type, from |-> r, view |-> v]
Orders(v, n)      == [type |-> "Prepare", view |-> v, opNumber |-> n]

NoRun   == <<>>
Nothing == {}

\* r3 misses the first Prepare.
NormalLost == {[type |-> "Prepare", to |-> "r3", opNumber |-> 1],
               [type |-> "Commit", commitNumber |-> 0]}

\* No message reaches r3, so r1 and r2 are on their own.
PairLost == {[to |-> "r3"]}

\* r3 learns of entries only by state transfer.
LossyLost    == {To("Prepare", "r3")}
LossyLosable == {[type |-> "Reply"], To("Prepare", "r2"), From("PrepareOk", "r2"), To("Request", "r1"),
                 [type |-> "NewState"]}

\* r1 may learn of a new view only from a Prepare or a Commit.
UnawareLosable == {To("StartViewChange", "r1"), [type |-> "StartView"]}

\* r1 has appended a request to its log and sent the Prepare.
OrderedRun == <<From("Request", "c1"), Orders(0, 1)>>

\* Only r3 can acknowledge the entry of OrderedRun in view 0, and no replica
\* receives the request again.
OrderedLost == {[type |-> "Prepare", to |-> "r2", view |-> 0], [type |-> "Request"]}

\* The lost messages are those of OrderedLost, plus all messages of view 1 that
\* are sent to r1.
IsolatedLost == OrderedLost \cup {[to |-> "r1", view |-> 1]}

\* After OrderedRun, r1 restarts.  Its Recovery messages never arrive, so r2 and
\* r3 are on their own.
GoneRun  == Append(OrderedRun, From("Recovery", "r1"))
GoneLost == {[type |-> "Recovery"]}

\* After OrderedRun, r1 commits the entry once r3 has acknowledged it.  Neither
\* the backups nor the client learn of the commit.
CommittedRun  == OrderedRun \o <<Says("r3", "PrepareOk", 0), To("Reply", "c1")>>
CommittedLost == {In("Prepare", 0), In("Commit", 0), From("Reply", "r1")}

\* After CommittedRun, r1 restarts.
FailoverRun == Append(CommittedRun, From("Recovery", "r1"))

(***************************************************************************)
(* The first 16 states of Jack Vanlightly's counterexample, which shows    *)
(* that the state transfer of the paper can lose a committed entry.        *)
(* Replica r1 commits an entry once r2 has acknowledged it, but r2 does    *)
(* not learn of the commit.  Then r1 and r3 start view 2 without r2, and   *)
(* r3 appends a third entry.  By that time, r1 has moved on to view 3.     *)
(***************************************************************************)
PublishedRun ==
  OrderedRun \o
  <<Says("r3", "StartViewChange", 1), Says("r3", "StartViewChange", 2),
    Says("r2", "PrepareOk", 0), To("Reply", "c1"), From("Request", "c2"), Orders(0, 2),
    Says("r1", "DoViewChange", 2), Says("r1", "StartViewChange", 3), In("StartView", 2),
    From("Request", "c3"), Orders(2, 3)>>

PublishedLost == {[view |-> 0], [view |-> 1], [type |-> "Request"]}

\* After PublishedRun, r1 may append the third request in view 3, while r3
\* remains the primary of view 2.
TwoPrimariesLost == {[view |-> 0], [view |-> 1], From("Request", "c1"), From("Request", "c2"),
                     [to |-> "r3", view |-> 3]}

(***************************************************************************)
(* r1 appends two requests to its log, and neither entry reaches another   *)
(* replica.  Then r2 and r3 start view 1, and r2 appends the second of the *)
(* two requests at position 1.  So r1's log is longer than r2's, but is    *)
(* from an older view.                                                     *)
(***************************************************************************)
DivergedRun ==
  OrderedRun \o
  <<From("Request", "c2"), Orders(0, 2),
    Says("r2", "StartViewChange", 1), Says("r3", "DoViewChange", 1), In("StartView", 1),
    [type |-> "Prepare", view |-> 1, entry |-> [client |-> "c2", request |-> 1, operation |-> 1]]>>

DivergedLost == {[view |-> 0], In("StartViewChange", 1), [type |-> "Request"]}

\* After DivergedRun, r2 commits its entry with r3's acknowledgement.  r2
\* receives no message of view 2.
OutdatedRun  == DivergedRun \o <<Says("r3", "PrepareOk", 1), To("Reply", "c2")>>
OutdatedLost == DivergedLost \cup {[to |-> "r2", view |-> 2]}

\* An alternative to OutdatedLost.  r1 learns of view 1, misses its StartView,
\* and receives a Commit of that view.
MissedStartLost == {[view |-> 0], [type |-> "Request"], [type |-> "StartView"],
                    [type |-> "Prepare"], [type |-> "Commit", commitNumber |-> 0]}

\* r2 starts view 1 with r3, and commits an entry with r3's acknowledgement.
\* Then r3 restarts.
LateStartRun ==
  <<Says("r2", "StartViewChange", 1), Says("r3", "DoViewChange", 1), In("StartView", 1),
    From("Request", "c1"), Orders(1, 1), Says("r3", "PrepareOk", 1), To("Reply", "c1"),
    From("Recovery", "r3")>>

LateStartLost == {[type |-> "Request"], To("Prepare", "r1")}

\* r3 restarts and recovers, r1 commits an entry with r3's acknowledgement, and
\* r3 restarts again.
SecondRestartRun ==
  <<From("Recovery", "r3"), From("RecoveryResponse", "r1"), From("RecoveryResponse", "r2")>>
    \o CommittedRun \o <<[type |-> "Recovery", nonce |-> 2]>>

\* After CommittedRun, r2 restarts, recovers, and starts view 1 with r3.
RecoveredRun ==
  CommittedRun \o
  <<From("Recovery", "r2"), From("RecoveryResponse", "r1"), From("RecoveryResponse", "r3"),
    Says("r2", "StartViewChange", 1), Says("r3", "DoViewChange", 1), In("StartView", 1)>>

RecoveredLost == {[view |-> 0], [to |-> "r1"]}

\* After CommittedRun, r2 starts view 1 with r1.  r3 asks r2 for the log, and r2
\* restarts.
TransferRun ==
  CommittedRun \o
  <<Says("r2", "StartViewChange", 1), Says("r1", "DoViewChange", 1), In("StartView", 1),
    In("Commit", 1), From("GetState", "r3"), From("Recovery", "r2")>>

TransferLost == {[view |-> 0], In("StartViewChange", 1), In("StartView", 1), [type |-> "Commit"],
                 [type |-> "Recovery"], [type |-> "Request"]}

\* r2 times out and restarts before any other replica has learned of view 1.
InterruptedRun == <<Says("r2", "StartViewChange", 1), From("Recovery", "r2")>>

\* Only r3 receives a StartViewChange for view 1, and no replica receives the
\* StartView for that view.  Only r1 receives the client's request, and only r3
\* can acknowledge the request in view 0.
InterruptedLost ==
  {In("StartView", 1), To("Request", "r2"), To("Request", "r3"),
   [type |-> "Prepare", to |-> "r2", view |-> 0]}
    \cup {[type |-> "StartViewChange", to |-> r, view |-> 1] : r \in {"r1", "r2"}}

\* The other replicas learn of view 1 only from a Recovery message, and the
\* primary of view 1 cannot start that view.
NextFailsLost == {In("StartViewChange", 1)}

\* r3 times out and restarts, and no replica ever receives its StartViewChange.
LoneRun  == <<Says("r3", "StartViewChange", 1), From("Recovery", "r3")>>
LoneLost == {From("StartViewChange", "r3")}

\* With five replicas, r1 commits an entry with the acknowledgements of r4 and
\* r5.  Then r1 and r5 are cut off.
FiveRun  == OrderedRun \o <<Says("r4", "PrepareOk", 0), Says("r5", "PrepareOk", 0), To("Reply", "c1")>>
FiveLost == {[view |-> 0], [to |-> "r1"], [to |-> "r5"], [type |-> "Request"]}

(***************************************************************************)
(* With five replicas, only r2 acknowledges an entry of r1, and view 2     *)
(* starts without that entry.  In view 5, r1 is the primary again, and r3  *)
(* acknowledges a different entry at the same position.  This run needs    *)
(* five replicas.  With three, the primary and one backup are a quorum, so *)
(* an entry that a backup has acknowledged is never lost.                  *)
(***************************************************************************)
AgainRun ==
  OrderedRun \o
  <<Says("r2", "PrepareOk", 0), Says("r4", "StartViewChange", 1), Says("r4", "StartViewChange", 2),
    Says("r5", "StartViewChange", 2), Says("r3", "StartViewChange", 2),
    Says("r5", "DoViewChange", 2), Says("r4", "DoViewChange", 2), In("StartView", 2),
    Says("r4", "StartViewChange", 3), Says("r4", "StartViewChange", 4),
    Says("r4", "StartViewChange", 5), From("Request", "c2"),
    [type |-> "Prepare", view |-> 2, entry |-> [client |-> "c2", request |-> 1, operation |-> 1]],
    Says("r3", "StartViewChange", 5), Says("r1", "StartViewChange", 5),
    Says("r3", "DoViewChange", 5), Says("r4", "DoViewChange", 5), In("StartView", 5),
    Says("r3", "PrepareOk", 5)>>

AgainLost == {[to |-> "r2"], [to |-> "r5"], [type |-> "Request"]}

(***************************************************************************)
(* With five replicas, r2 is the primary of both view 1 and view 6.        *)
(* First, r3 sends its empty log to r2 for view 1.  Then r3 commits an     *)
(* entry in view 2, once r4 and r5 have acknowledged it.  Finally, r1      *)
(* sends r2 a log for view 6, and that log lacks the committed entry.      *)
(***************************************************************************)
TwiceNextRun ==
  <<Says("r4", "StartViewChange", 1), Says("r5", "StartViewChange", 1),
    Says("r3", "StartViewChange", 1), Says("r3", "DoViewChange", 1),
    Says("r4", "StartViewChange", 2), Says("r5", "StartViewChange", 2),
    Says("r3", "StartViewChange", 2), Says("r5", "DoViewChange", 2), Says("r4", "DoViewChange", 2),
    In("StartView", 2), From("Request", "c1"), Orders(2, 1),
    Says("r4", "PrepareOk", 2), Says("r5", "PrepareOk", 2), To("Reply", "c1"),
    Says("r4", "StartViewChange", 3), Says("r4", "StartViewChange", 4),
    Says("r4", "StartViewChange", 5), Says("r4", "StartViewChange", 6),
    Says("r5", "StartViewChange", 6), Says("r1", "StartViewChange", 6), Says("r1", "DoViewChange", 6)>>

\* r2 learns of the view change only from DoViewChange messages.  r3 and r1 have
\* already sent their DoViewChange messages to r2, and only r4 can send a third
\* one.
TwiceNextLost ==
  {[to |-> "r1"], [to |-> "r3"], [to |-> "r5"], [type |-> "Request"], [type |-> "StartView"],
   To("StartViewChange", "r2"), [type |-> "Prepare"]}

\* After a commit, both replicas that store the entry restart.
BothRestartRun  == FailoverRun \o <<From("Recovery", "r3")>>
BothRestartLost == CommittedLost \cup {[type |-> "Request"], [type |-> "PrepareOk"]}

RecoveryLosable == {[type |-> "Recovery"], [type |-> "RecoveryResponse"]}

AllRestartRun == <<From("Recovery", "r1"), From("Recovery", "r2"), From("Recovery", "r3")>>

-----------------------------------------------------------------------------
(***************************************************************************)
(* Variants of the protocol.  The paper's protocol stores nothing on disk. *)
(* To make up for that, the protocol waits for a quorum in two places.  A  *)
(* restarted replica waits for a quorum of responses before it recovers.   *)
(* In a view change, a replica waits for a quorum of StartViewChange       *)
(* messages before it sends its log.  One small model stores the view      *)
(* number on disk instead, and satisfies its properties without waiting    *)
(* for either quorum.                                                      *)
(***************************************************************************)

\* A crash loses the view number, as in the paper.
ViewOnDiskNone(r) == 0

\* A replica recovers from the response of a primary alone, without a quorum.
DecisiveAlone(answers) == {a \in answers : a.from = Primary(a.view)}

\* A replica sends its log as soon as it changes to a view, without waiting for
\* a quorum of StartViewChange messages.
AnnouncementWithLog(r, v) ==
  IF v = viewNumber[r] THEN {}
  ELSE {[type |-> "StartViewChange", from |-> r, to |-> q, view |-> v] : q \in Others(r)}
         \cup IF r = Primary(v) THEN {} ELSE {DoViewChange(r, v)}

-----------------------------------------------------------------------------
(* A limit: a property that the protocol does not guarantee.               *)

SomebodyReturns == []<>(\E r \in Replica : TakesPart(r))

-----------------------------------------------------------------------------
(***************************************************************************)
(* Probes.  Each property must be violated.  Its counterexample is the     *)
(* shortest run that reaches the situation described in its comment.       *)
(***************************************************************************)

\* Must be violated, which shows that this situation is reachable: state
\* transfer removes an entry from a log.
NeverCutByTransfer ==
  [][\A m \in msgs : RcvNewState(m.to, m) => IsPrefix(log[m.to], log'[m.to])]_vars

\* Must be violated, which shows that this situation is reachable: the primary
\* of the model's last view has executed three entries.  It does not matter
\* which primary committed these entries.
NeverCommittedLater == ~ (InView(Primary(MaxView), MaxView) /\ commitNumber[Primary(MaxView)] = 3)

\* Must be violated, which shows that this situation is reachable: after the
\* primary has changed, a client reads the value that it wrote before the
\* change.
NeverReadsWrite == Reply("r2", "c1", 2, 1) \notin msgs

\* Must be violated, which shows that this situation is reachable: a replica
\* that crashed during a view change has status "normal" again, and has executed
\* an entry.
NeverRecovered == ~ (nonce["r2"] > 0 /\ status["r2"] = "normal" /\ commitNumber["r2"] > 0)

\* The network loses a message of the type Reply.
NeverLosesReply == [][\A m \in msgs \ msgs' : m.type # "Reply"]_vars

\* The network loses a message of the type RecoveryResponse.
NeverLosesRecovery == [][\A m \in msgs \ msgs' : m.type # "RecoveryResponse"]_vars
=============================================================================
