----------------------- MODULE ViewstampedReplication -----------------------
(***************************************************************************)
(* Viewstamped Replication, in which replicas keep a common log of         *)
(* operations in memory.  In each view, one replica is the primary and     *)
(* orders the clients' requests.  The next primary collects the logs of a  *)
(* quorum, and starts its view with the most recent of them.  A replica    *)
(* that is behind, or that has lost its state in a crash, fetches the log  *)
(* from the primary.                                                       *)
(*                                                                         *)
(* Solves:  ReplicatedLog; see ViewstampedReplicationHistory.              *)
(* Source:  B. Liskov and J. Cowling, "Viewstamped Replication Revisited", *)
(*          MIT-CSAIL-TR-2012-021.                                         *)
(*                                                                         *)
(* The spec makes three repairs to the paper's protocol.  If any one of    *)
(* them is missing, a committed operation can be lost.                     *)
(*                                                                         *)
(*   1. A replica that requests a state transfer leaves its own state      *)
(*      unchanged until the response arrives.                              *)
(*   2. The view number survives a crash.                                  *)
(*   3. A replica ignores a StartView if it has already started that view  *)
(*      or has moved to a later one.                                       *)
(*                                                                         *)
(* Left out: reconfiguration, checkpoints, and other features that         *)
(*           CHECKS.md lists.                                              *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS
  Rank,                     \* Rank[r]: the index of replica r, starting at 0
  Client,                   \* the clients, which request operations
  Operation                 \* a set of integers: operation 0 reads the register, and any other
                            \* operation n writes n

Replica == DOMAIN Rank

ASSUME RanksAreDistinct == {Rank[r] : r \in Replica} = 0..Cardinality(Replica) - 1
ASSUME AtLeastThree == Cardinality(Replica) >= 3

Entry == [client : Client, request : Nat \ {0}, operation : Operation]

\* Whether m has the given type and the fields that all messages between
\* replicas share.
IsBetween(m, type) == m.type = type /\ m.from \in Replica /\ m.to \in Replica /\ m.view \in Nat

IsMessage(m) ==
  \/ m \in [type : {"Request"}, from : Client, to : Replica, request : Nat, operation : Operation]
  \/ m \in [type : {"Reply"}, from : Replica, to : Client, request : Nat, result : Nat]
  \/ IsBetween(m, "Prepare") /\ m.opNumber \in Nat /\ m.entry \in Entry /\ m.commitNumber \in Nat
  \/ IsBetween(m, "PrepareOk") /\ m.opNumber \in Nat
  \/ IsBetween(m, "Commit") /\ m.commitNumber \in Nat
  \/ IsBetween(m, "GetState") /\ m.opNumber \in Nat
  \/ IsBetween(m, "NewState") /\ m.after \in Nat /\ m.entries \in Seq(Entry) /\ m.commitNumber \in Nat
  \/ IsBetween(m, "StartViewChange")
  \/ IsBetween(m, "DoViewChange") /\ m.log \in Seq(Entry) /\ m.commitNumber \in Nat
                                  /\ m.lastNormalView \in Nat
  \/ IsBetween(m, "StartView") /\ m.log \in Seq(Entry) /\ m.commitNumber \in Nat
  \/ IsBetween(m, "Recovery") /\ m.nonce \in Nat
  \/ IsBetween(m, "RecoveryResponse") /\ m.log \in Seq(Entry) /\ m.commitNumber \in Nat
                                      /\ m.nonce \in Nat

-----------------------------------------------------------------------------
VARIABLES
  status,                   \* status[r]: "normal", "viewChange", "recovering" or "crashed"
  viewNumber,               \* viewNumber[r]: r's current view; on disk
  lastNormalView,           \* lastNormalView[r]: the last view in which r had status "normal"
  log,                      \* log[r]: the requests that r has prepared, in order
  commitNumber,             \* commitNumber[r]: the number of entries that r has executed
  clientTable,              \* clientTable[r][c]: c's last executed request and its result
  prepared,                 \* prepared[r][q]: the highest log position that q has acknowledged to r
  startViewChanges,         \* startViewChanges[r]: the senders of StartViewChange for r's view
  doViewChanges,            \* doViewChanges[r]: the DoViewChange messages that r, as the next
                            \* primary, has received
  recoveryResponses,        \* recoveryResponses[r]: the responses that r has received in its
                            \* current recovery
  nonce,                    \* nonce[r]: the number of times that r has restarted; on disk
  requestNumber,            \* requestNumber[c]: the number of c's latest request, or 0
  operation,                \* operation[c]: the operation of c's latest request
  waiting,                  \* waiting[c]: whether c is still waiting for the reply
  msgs                      \* the messages in flight

viewVars    == <<status, viewNumber, lastNormalView>>
logVars     == <<log, commitNumber, clientTable>>
quorumVars  == <<prepared, startViewChanges, doViewChanges, recoveryResponses>>
replicaVars == <<viewVars, logVars, quorumVars, nonce>>
clientVars  == <<requestNumber, operation, waiting>>
vars        == <<replicaVars, clientVars, msgs>>

TypeOK ==
  /\ status \in [Replica -> {"normal", "viewChange", "recovering", "crashed"}]
  /\ viewNumber \in [Replica -> Nat]
  /\ log \in [Replica -> Seq(Entry)]
  /\ clientTable \in [Replica -> [Client -> [request : Nat, result : Nat]]]
  /\ prepared \in [Replica -> [Replica -> Nat]]
  /\ nonce \in [Replica -> Nat]
  /\ \A r \in Replica :
       /\ lastNormalView[r] \in 0..viewNumber[r]
       /\ commitNumber[r] \in 0..Len(log[r])
       /\ startViewChanges[r] \subseteq Replica \ {r}
       /\ \A m \in doViewChanges[r] : IsBetween(m, "DoViewChange")
       /\ \A m \in recoveryResponses[r] : IsBetween(m, "RecoveryResponse")
  /\ requestNumber \in [Client -> Nat]
  /\ operation \in [Client -> Operation \cup {0}]
  /\ waiting \in [Client -> BOOLEAN]
  /\ \A m \in msgs : IsMessage(m)

EmptyTable      == [c \in Client |-> [request |-> 0, result |-> 0]]
NothingPrepared == [q \in Replica |-> 0]

Init ==
  /\ status = [r \in Replica |-> "normal"]
  /\ viewNumber = [r \in Replica |-> 0]
  /\ lastNormalView = [r \in Replica |-> 0]
  /\ log = [r \in Replica |-> <<>>]
  /\ commitNumber = [r \in Replica |-> 0]
  /\ clientTable = [r \in Replica |-> EmptyTable]
  /\ prepared = [r \in Replica |-> NothingPrepared]
  /\ startViewChanges = [r \in Replica |-> {}]
  /\ doViewChanges = [r \in Replica |-> {}]
  /\ recoveryResponses = [r \in Replica |-> {}]
  /\ nonce = [r \in Replica |-> 0]
  /\ requestNumber = [c \in Client |-> 0]
  /\ operation = [c \in Client |-> 0]
  /\ waiting = [c \in Client |-> FALSE]
  /\ msgs = {}

-----------------------------------------------------------------------------
(* Helpers.                                                                *)

Min(a, b)    == IF a < b THEN a ELSE b
Max(numbers) == CHOOSE n \in numbers : \A k \in numbers : k <= n

Prefix(l, n)   == SubSeq(l, 1, Min(n, Len(l)))
IsPrefix(a, b) == a = Prefix(b, Len(a))

Primary(v) == CHOOSE r \in Replica : Rank[r] = v % Cardinality(Replica)
Others(r)  == Replica \ {r}

\* A quorum is a majority: f + 1 of 2f + 1 replicas.
IsQuorum(replicas) == 2 * Cardinality(replicas) > Cardinality(Replica)

OpNumber(r)  == Len(log[r])
Committed(r) == Prefix(log[r], commitNumber[r])

\* The replicas that have lost their state in a crash and not yet recovered it.
Failed == {r \in Replica : status[r] \in {"crashed", "recovering"}}

TakesPart(r) == status[r] \in {"normal", "viewChange"}
InView(r, v) == status[r] = "normal" /\ viewNumber[r] = v
Leads(r)     == status[r] = "normal" /\ Primary(viewNumber[r]) = r

\* Whether r may still start view v.  This is the case if r has not failed, has
\* not moved to a later view, and has not yet had status "normal" in v.
IsToCome(r, v) == TakesPart(r) /\ viewNumber[r] <= v /\ lastNormalView[r] < v

\* The result of the operation at position n of log l.  The replicated service
\* is a register, and each operation returns the value that the register had
\* before that operation.
Result(l, n) ==
  LET writes == {k \in 1..n - 1 : l[k].operation # 0}
  IN  IF writes = {} THEN 0 ELSE l[Max(writes)].operation

\* The positions of l that r must execute when it learns that the first k
\* entries are committed.
ToExecute(r, l, k) == commitNumber[r] + 1 .. Min(k, Len(l))

\* Replica r sets its log to l, and executes the entries up to position k.
Execute(r, l, k) ==
  LET new == ToExecute(r, l, k)
      Row(c) == LET own == {n \in new : l[n].client = c}
                IN  IF own = {} THEN clientTable[r][c]
                    ELSE [request |-> l[Max(own)].request, result |-> Result(l, Max(own))]
  IN  /\ log' = [log EXCEPT ![r] = l]
      /\ commitNumber' = [commitNumber EXCEPT ![r] = @ + Cardinality(new)]
      /\ clientTable' = IF new = {} THEN clientTable
                        ELSE [clientTable EXCEPT ![r] = [c \in Client |-> Row(c)]]

\* Replica r resets the messages that it has collected towards a quorum.  Its
\* set of StartViewChange senders becomes `starts`, its set of DoViewChange
\* messages becomes `dos`, and it discards all acknowledgements and recovery
\* responses.
Collect(r, starts, dos) ==
  /\ prepared' = [prepared EXCEPT ![r] = NothingPrepared]
  /\ startViewChanges' = [startViewChanges EXCEPT ![r] = starts]
  /\ doViewChanges' = [doViewChanges EXCEPT ![r] = dos]
  /\ recoveryResponses' = [recoveryResponses EXCEPT ![r] = {}]

\* Replica r takes status "normal" in view v, with the log l, of which k entries
\* are committed.  The variable lastNormalView must change only together with
\* the log.
Adopt(r, v, l, k) ==
  /\ status' = [status EXCEPT ![r] = "normal"]
  /\ viewNumber' = [viewNumber EXCEPT ![r] = v]
  /\ lastNormalView' = [lastNormalView EXCEPT ![r] = v]
  /\ Execute(r, l, k)
  /\ Collect(r, {}, {})

Send(messages) == msgs' = msgs \cup messages

Senders(messages) == {m.from : m \in messages}

Reply(r, c, request, result) ==
  [type |-> "Reply", from |-> r, to |-> c, request |-> request, result |-> result]

Replies(r, l, k) == {Reply(r, l[n].client, l[n].request, Result(l, n)) : n \in ToExecute(r, l, k)}

PrepareOk(r, v, n) ==
  [type |-> "PrepareOk", from |-> r, to |-> Primary(v), view |-> v, opNumber |-> n]

\* The PrepareOk that replica r sends after it has adopted the log l, of which k
\* entries are committed.  The primary may still be waiting for a quorum to
\* acknowledge the uncommitted entries of l.  If all entries of l are committed,
\* r sends nothing.
Confirmation(r, v, l, k) == IF Len(l) > k THEN {PrepareOk(r, v, Len(l))} ELSE {}

\* These definitions restrict nothing in the spec.  A model overrides them to
\* limit the number of states.
Arriving          == msgs
MayRequest(c, op) == TRUE
MayTimeout(r)     == TRUE
MayCrash(r)       == TRUE
MayLose(m)        == TRUE

-----------------------------------------------------------------------------
(* A client.  It does not track the view, and sends to all replicas.       *)

Requests(c, request, op) ==
  {[type |-> "Request", from |-> c, to |-> r, request |-> request, operation |-> op] : r \in Replica}

\* The client sends its next request to the replicas.
SendRequest(c, op) ==
  /\ ~ waiting[c]
  /\ MayRequest(c, op)
  /\ requestNumber' = [requestNumber EXCEPT ![c] = @ + 1]
  /\ operation' = [operation EXCEPT ![c] = op]
  /\ waiting' = [waiting EXCEPT ![c] = TRUE]
  /\ Send(Requests(c, requestNumber[c] + 1, op))
  /\ UNCHANGED replicaVars

\* After a timeout, client c sends its request again.
ResendRequest(c) ==
  /\ waiting[c]
  /\ Send(Requests(c, requestNumber[c], operation[c]))
  /\ UNCHANGED <<replicaVars, clientVars>>

\* The client receives the result of its request.
RcvReply(c, m) ==
  /\ m.type = "Reply"
  /\ waiting[c]
  /\ m.request = requestNumber[c]
  /\ waiting' = [waiting EXCEPT ![c] = FALSE]
  /\ UNCHANGED <<replicaVars, requestNumber, operation, msgs>>

-----------------------------------------------------------------------------
(* Normal operation.                                                       *)

\* Whether request m is neither executed nor pending.  Executed requests are
\* found in the client table, and pending ones in the part of the log that is
\* not executed yet.  Because the table holds no pending requests, it never has
\* to be rolled back after a view change.
IsNewRequest(r, m) ==
  /\ m.request > clientTable[r][m.from].request
  /\ \A n \in commitNumber[r] + 1 .. OpNumber(r) :
       log[r][n].client = m.from => log[r][n].request < m.request

Prepares(r, l) ==
  {[type |-> "Prepare", from |-> r, to |-> q, view |-> viewNumber[r], opNumber |-> Len(l),
    entry |-> l[Len(l)], commitNumber |-> commitNumber[r]] : q \in Others(r)}

\* The primary appends a new request to its log, and sends it to the backups.
RcvRequest(r, m) ==
  /\ m.type = "Request"
  /\ Leads(r)
  /\ IsNewRequest(r, m)
  /\ LET l == Append(log[r], [client |-> m.from, request |-> m.request, operation |-> m.operation])
     IN  /\ log' = [log EXCEPT ![r] = l]
         /\ Send(Prepares(r, l))
  /\ UNCHANGED <<viewVars, commitNumber, clientTable, quorumVars, nonce, clientVars>>

WasExecutedLast(r, m) == m.request = clientTable[r][m.from].request

\* The primary answers a repeated request with the result that is stored in the
\* client table.  The client may still need this reply: the first reply may have
\* been lost, or an earlier primary may have failed to send it.
RepeatReply(r, m) ==
  /\ m.type = "Request"
  /\ Leads(r)
  /\ WasExecutedLast(r, m)
  /\ Send({Reply(r, m.from, m.request, clientTable[r][m.from].result)})
  /\ UNCHANGED <<replicaVars, clientVars>>

\* After a timeout, the primary resends its last entry.  That is enough, because
\* a backup with a gap requests the missing entries.
ResendPrepare(r) ==
  /\ Leads(r)
  /\ commitNumber[r] < OpNumber(r)
  /\ Send(Prepares(r, log[r]))
  /\ UNCHANGED <<replicaVars, clientVars>>

\* Whether r's log is long enough to process m, a Prepare or Commit from its
\* primary.  For a Prepare, the log needs all entries before the new one.  For a
\* Commit, it needs all committed entries.
Fits(r, m) == OpNumber(r) >= IF m.type = "Prepare" THEN m.opNumber - 1 ELSE m.commitNumber

\* Backup r has all earlier entries. It appends the new entry, and acknowledges
\* it.
RcvPrepare(r, m) ==
  /\ m.type = "Prepare"
  /\ InView(r, m.view)
  /\ Fits(r, m)
  \* THEN: Backup r appends the new entry, and acknowledges it.
  \* ELSE: Backup r already has the entry, and acknowledges it again.
  /\ Execute(r, IF m.opNumber > OpNumber(r) THEN Append(log[r], m.entry) ELSE log[r], m.commitNumber)
  /\ Send({PrepareOk(r, m.view, m.opNumber)})
  /\ UNCHANGED <<viewVars, quorumVars, nonce, clientVars>>

\* The primary counts an acknowledgement. It commits any entries that a quorum,
\* including the primary itself, has prepared in this view.
RcvPrepareOk(r, m) ==
  /\ m.type = "PrepareOk"
  /\ InView(r, m.view)
  /\ m.opNumber > prepared[r][m.from]
  /\ LET has == [prepared[r] EXCEPT ![m.from] = m.opNumber]
         k == Max({n \in 0..m.opNumber : IsQuorum({r} \cup {q \in Replica : has[q] >= n})})
     IN  /\ prepared' = [prepared EXCEPT ![r] = has]
         /\ Execute(r, log[r], k)
         /\ Send(Replies(r, log[r], k))
  /\ UNCHANGED <<viewVars, startViewChanges, doViewChanges, recoveryResponses, nonce, clientVars>>

\* After a timeout, an idle primary sends its commit number in a Commit message.
\* A Prepare would normally carry this number, but an idle primary has no
\* Prepare to send.
SendCommit(r) ==
  /\ Leads(r)
  /\ commitNumber[r] = OpNumber(r)
  /\ Send({[type |-> "Commit", from |-> r, to |-> q, view |-> viewNumber[r],
            commitNumber |-> commitNumber[r]] : q \in Others(r)})
  /\ UNCHANGED <<replicaVars, clientVars>>

\* Backup r executes the entries that the primary has committed.
RcvCommit(r, m) ==
  /\ m.type = "Commit"
  /\ InView(r, m.view)
  /\ Fits(r, m)
  /\ Execute(r, log[r], m.commitNumber)
  /\ UNCHANGED <<viewVars, quorumVars, nonce, clientVars, msgs>>

-----------------------------------------------------------------------------
(* State transfer.                                                         *)

\* The number of entries at the start of r's log that r knows to be in the log
\* of view v as well.
Certain(r, v) == IF InView(r, v) THEN OpNumber(r) ELSE commitNumber[r]

\* Whether m shows that r has missed entries or the start of a view.
IsBehind(r, m) == IF InView(r, m.view) THEN ~ Fits(r, m) ELSE IsToCome(r, m.view)

GetState(r, m) ==
  [type |-> "GetState", from |-> r, to |-> m.from, view |-> m.view, opNumber |-> Certain(r, m.view)]

\* Replica r requests the missing entries.  It does not truncate its log yet,
\* because entries above its commit number may have been committed without r's
\* knowledge.
SendGetState(r, m) ==
  /\ m.type \in {"Prepare", "Commit"}
  /\ IsBehind(r, m)
  /\ Send({GetState(r, m)})
  /\ UNCHANGED <<replicaVars, clientVars>>

\* Whether r can respond to the GetState message m.  Replica r must have status
\* "normal" in m's view.  A matching view number alone is not enough, because a
\* restarted primary keeps that number but loses its log.
HasState(r, m) == InView(r, m.view)

\* Replica r sends the entries that another replica lacks.
RcvGetState(r, m) ==
  /\ m.type = "GetState"
  /\ HasState(r, m)
  /\ Send({[type |-> "NewState", from |-> r, to |-> m.from, view |-> m.view, after |-> m.opNumber,
            entries |-> SubSeq(log[r], m.opNumber + 1, OpNumber(r)),
            commitNumber |-> commitNumber[r]]})
  /\ UNCHANGED <<replicaVars, clientVars>>

\* Whether the NewState message m has newer state than r has.  If r has status
\* "normal" in m's view, m must describe a longer log than r has.  Otherwise m
\* must be from a view that r may still start.  This guard keeps a late response
\* from shortening r's log within a view.
IsNews(r, m) ==
  IF InView(r, m.view) THEN m.after + Len(m.entries) > OpNumber(r) ELSE IsToCome(r, m.view)

\* Replica r takes the view and the entries of a state transfer.
RcvNewState(r, m) ==
  /\ m.type = "NewState"
  /\ IsNews(r, m)
  /\ m.after <= Certain(r, m.view)
  /\ LET l == Prefix(log[r], m.after) \o m.entries
     IN  /\ Adopt(r, m.view, l, m.commitNumber)
         /\ Send(Confirmation(r, m.view, l, m.commitNumber))
  /\ UNCHANGED <<nonce, clientVars>>

-----------------------------------------------------------------------------
(* View change.                                                            *)

\* Replica r starts or continues a view change to view v.  The arguments starts
\* and dos record the StartViewChange and DoViewChange messages that r has
\* collected for v so far.  From now on, r acknowledges nothing to the primary
\* of an earlier view.
ChangeTo(r, v, starts, dos) ==
  /\ status' = [status EXCEPT ![r] = "viewChange"]
  /\ viewNumber' = [viewNumber EXCEPT ![r] = v]
  /\ Collect(r, starts, dos)
  /\ UNCHANGED <<lastNormalView, logVars>>

\* The StartViewChange messages that r sends.  It announces each view only once.
Announcement(r, v) ==
  IF v = viewNumber[r] THEN {}
  ELSE {[type |-> "StartViewChange", from |-> r, to |-> q, view |-> v] : q \in Others(r)}

\* The messages that r has collected for view v.  The set is empty unless v is
\* r's current view, because messages for one view do not count for another.
For(r, v, collected) == IF v = viewNumber[r] THEN collected[r] ELSE {}

DoViewChange(r, v) ==
  [type |-> "DoViewChange", from |-> r, to |-> Primary(v), view |-> v, log |-> log[r],
   lastNormalView |-> lastNormalView[r], commitNumber |-> commitNumber[r]]

\* Whether r can time out.  A backup times out if the primary is silent, and any
\* replica times out if a view change does not finish.
HasTimer(r) == TakesPart(r) /\ ~ Leads(r)

\* The primary is silent, or a view change has stalled. Replica r changes to the
\* next view, and tells the others.
Timeout(r) ==
  /\ HasTimer(r)
  /\ MayTimeout(r)
  /\ ChangeTo(r, viewNumber[r] + 1, {}, {})
  /\ Send(Announcement(r, viewNumber[r] + 1))
  /\ UNCHANGED <<nonce, clientVars>>

\* Replica r joins a view change.  Once a quorum has joined, a backup sends its
\* log to the next primary.  The next primary itself does not count
\* StartViewChange messages.  It uses them only to learn of the new view.
RcvStartViewChange(r, m) ==
  /\ m.type = "StartViewChange"
  /\ IsToCome(r, m.view)
  /\ r = Primary(m.view) => m.view > viewNumber[r]
  /\ LET before == For(r, m.view, startViewChanges)
         starts == before \cup {m.from}
     IN  /\ m.from \notin before
         /\ ~ IsQuorum(before \cup {r})
         /\ ChangeTo(r, m.view, starts, {})
         /\ Send(Announcement(r, m.view) \cup
                 IF r # Primary(m.view) /\ IsQuorum(starts \cup {r})
                   \* THEN: A quorum has joined the view change, so r sends its log to the next
                   \* primary.
                   \* ELSE: Replica r takes part in the view change.
                   THEN {DoViewChange(r, m.view)} ELSE {})
  /\ UNCHANGED <<nonce, clientVars>>

\* Collected is the set of DoViewChange messages that the next primary r has
\* after receiving m.  The set Offers also contains the DoViewChange message
\* that r would send to itself.
Collected(r, m) == For(r, m.view, doViewChanges) \cup {m}
Offers(r, m)    == Collected(r, m) \cup {DoViewChange(r, m.view)}

CanStart(r, m) == IsQuorum(Senders(Collected(r, m)) \cup {r})

\* The next primary collects a log, and waits for more.
RcvDoViewChange(r, m) ==
  /\ m.type = "DoViewChange"
  /\ IsToCome(r, m.view)
  /\ m \notin doViewChanges[r]
  /\ ~ CanStart(r, m)
  /\ ChangeTo(r, m.view, {}, Collected(r, m))
  /\ Send(Announcement(r, m.view))
  /\ UNCHANGED <<nonce, clientVars>>

\* Whether DoViewChange message a has a more recent log than b.  Logs are
\* compared first by the last view in which their senders had status "normal",
\* and then by length.  Length alone is not enough, because a longer log from an
\* earlier view may lack entries that a later view has committed.
IsMoreRecent(a, b) ==
  IF a.lastNormalView # b.lastNormalView THEN a.lastNormalView > b.lastNormalView
  ELSE Len(a.log) > Len(b.log)

\* The next primary r receives the DoViewChange message m, and now has the logs
\* of a quorum.  It starts the view with the most recent of these logs.
SendStartView(r, m) ==
  /\ m.type = "DoViewChange"
  /\ IsToCome(r, m.view)
  /\ CanStart(r, m)
  /\ LET offers == Offers(r, m)
         l == (CHOOSE a \in offers : \A b \in offers : ~ IsMoreRecent(b, a)).log
         k == Max({a.commitNumber : a \in offers})
     IN  /\ Adopt(r, m.view, l, k)
         /\ Send(Replies(r, l, k) \cup
                 {[type |-> "StartView", from |-> r, to |-> q, view |-> m.view, log |-> l,
                   commitNumber |-> k] : q \in Others(r)})
  /\ UNCHANGED <<nonce, clientVars>>

\* A late StartView must be ignored, because it would remove entries that r has
\* acknowledged since the view started.
AcceptsStart(r, m) == IsToCome(r, m.view)

\* Replica r begins the new view with the log of its primary.
RcvStartView(r, m) ==
  /\ m.type = "StartView"
  /\ AcceptsStart(r, m)
  /\ Adopt(r, m.view, m.log, m.commitNumber)
  /\ Send(Confirmation(r, m.view, m.log, m.commitNumber))
  /\ UNCHANGED <<nonce, clientVars>>

-----------------------------------------------------------------------------
(* Recovery.                                                               *)

Recoveries(r, x) ==
  {[type |-> "Recovery", from |-> r, to |-> q, view |-> viewNumber[r], nonce |-> x] : q \in Others(r)}

\* Replica r restarts, and begins to recover its state from the others.
Restart(r) ==
  /\ status[r] = "crashed"
  /\ status' = [status EXCEPT ![r] = "recovering"]
  /\ nonce' = [nonce EXCEPT ![r] = @ + 1]
  /\ Send(Recoveries(r, nonce[r] + 1))
  /\ UNCHANGED <<viewNumber, lastNormalView, logVars, quorumVars, clientVars>>

\* After a timeout, a recovering replica sends its Recovery messages again.
ResendRecovery(r) ==
  /\ status[r] = "recovering"
  /\ Send(Recoveries(r, nonce[r]))
  /\ UNCHANGED <<replicaVars, clientVars>>

\* Only a replica with status "normal" responds to Recovery.  If a recovering
\* replica responded, it would offer its empty log in place of the log that it
\* has lost.
AnswersRecovery(r) == status[r] = "normal"

\* Replica r responds to a Recovery message, unless the sender's view is later
\* than r's view.  Only the primary includes its log in the response.
RcvRecovery(r, m) ==
  /\ m.type = "Recovery"
  /\ AnswersRecovery(r)
  /\ m.view <= viewNumber[r]
  /\ Send({[type |-> "RecoveryResponse", from |-> r, to |-> m.from, view |-> viewNumber[r],
            \* THEN: The primary r responds to a Recovery message with its log.
            \* ELSE: Backup r responds to a Recovery message with its view.
            nonce |-> m.nonce, log |-> IF Leads(r) THEN log[r] ELSE <<>>,
            commitNumber |-> IF Leads(r) THEN commitNumber[r] ELSE 0]})
  /\ UNCHANGED <<replicaVars, clientVars>>

\* Replica r receives a Recovery message from a later view.  The sender of the
\* message crashed during a view change that r has not heard of.  The sender
\* cannot return to an earlier view, so r joins the view change.
RcvLaterRecovery(r, m) ==
  /\ m.type = "Recovery"
  /\ TakesPart(r)
  /\ m.view > viewNumber[r]
  /\ ChangeTo(r, m.view, {}, {})
  /\ Send(Announcement(r, m.view))
  /\ UNCHANGED <<nonce, clientVars>>

\* Whether response m belongs to r's current recovery.  A response that was sent
\* before r's crash must not count, because it may lack entries that r has
\* acknowledged.
IsFresh(r, m) == m.nonce = nonce[r]

Awaits(r, m) ==
  /\ status[r] = "recovering"
  /\ IsFresh(r, m)
  /\ \A a \in recoveryResponses[r] : a.from = m.from => a.view < m.view

\* Selects the response from which a restarted replica recovers, and returns it
\* as a set.  Let v be the highest view in any of the responses.  The replica
\* recovers from the response of v's primary.  The set is empty until a quorum
\* that includes this primary has responded.
Decisive(answers) ==
  {a \in answers : /\ IsQuorum(Senders(answers))
                   /\ a.from = Primary(a.view)
                   /\ \A b \in answers : b.view <= a.view}

\* The recovering replica r collects a response, and waits for more.
RcvRecoveryResponse(r, m) ==
  /\ m.type = "RecoveryResponse"
  /\ Awaits(r, m)
  /\ Decisive(recoveryResponses[r] \cup {m}) = {}
  /\ recoveryResponses' = [recoveryResponses EXCEPT ![r] = @ \cup {m}]
  /\ UNCHANGED <<viewVars, logVars, prepared, startViewChanges, doViewChanges, nonce, clientVars, msgs>>

\* A quorum has responded, including the latest primary. Replica r takes the
\* view and the log of that primary.
Recover(r, m) ==
  /\ m.type = "RecoveryResponse"
  /\ Awaits(r, m)
  /\ \E a \in Decisive(recoveryResponses[r] \cup {m}) : Adopt(r, a.view, a.log, a.commitNumber)
  /\ UNCHANGED <<nonce, clientVars, msgs>>

-----------------------------------------------------------------------------
(* Faults.                                                                 *)

\* The view number survives a crash.  This is needed because replica r may have
\* sent its log in a DoViewChange for this view.  By sending that message, r has
\* promised not to take part in any earlier view.
ViewOnDisk(r) == viewNumber[r]

\* Replica r crashes, and loses everything except its view number and its nonce.
Crash(r) ==
  /\ status[r] # "crashed"
  /\ MayCrash(r)
  /\ status' = [status EXCEPT ![r] = "crashed"]
  /\ viewNumber' = [viewNumber EXCEPT ![r] = ViewOnDisk(r)]
  /\ lastNormalView' = [lastNormalView EXCEPT ![r] = 0]
  /\ log' = [log EXCEPT ![r] = <<>>]
  /\ commitNumber' = [commitNumber EXCEPT ![r] = 0]
  /\ clientTable' = [clientTable EXCEPT ![r] = EmptyTable]
  /\ Collect(r, {}, {})
  /\ UNCHANGED <<nonce, clientVars, msgs>>

\* The network loses the message.
LoseMessage(m) ==
  /\ MayLose(m)
  /\ msgs' = msgs \ {m}
  /\ UNCHANGED <<replicaVars, clientVars>>

-----------------------------------------------------------------------------
Next ==
  \/ \E c \in Client : ResendRequest(c) \/ \E op \in Operation : SendRequest(c, op)
  \/ \E r \in Replica :
       \/ ResendPrepare(r) \/ SendCommit(r) \/ Timeout(r)
       \/ Crash(r) \/ Restart(r) \/ ResendRecovery(r)
  \/ \E m \in Arriving :
       \/ RcvRequest(m.to, m) \/ RepeatReply(m.to, m) \/ RcvReply(m.to, m)
       \/ RcvPrepare(m.to, m) \/ RcvPrepareOk(m.to, m) \/ RcvCommit(m.to, m)
       \/ SendGetState(m.to, m) \/ RcvGetState(m.to, m) \/ RcvNewState(m.to, m)
       \/ RcvStartViewChange(m.to, m) \/ RcvDoViewChange(m.to, m)
       \/ SendStartView(m.to, m) \/ RcvStartView(m.to, m)
       \/ RcvRecovery(m.to, m) \/ RcvLaterRecovery(m.to, m)
       \/ RcvRecoveryResponse(m.to, m) \/ Recover(m.to, m)
       \/ LoseMessage(m)

\* Whether r's view has not started yet, or has lost its primary.
Abandoned(r) == ~ InView(r, viewNumber[r]) \/ ~ InView(Primary(viewNumber[r]), viewNumber[r])

\* Fairness does not require a replica to time out while its primary is working.
Fairness ==
  /\ \A c \in Client : WF_vars(ResendRequest(c))
  /\ \A r \in Replica :
       /\ WF_vars(ResendPrepare(r)) /\ WF_vars(SendCommit(r))
       /\ WF_vars(Abandoned(r) /\ Timeout(r))
       /\ WF_vars(Restart(r)) /\ WF_vars(ResendRecovery(r))
  /\ WF_vars(\E m \in Arriving : RcvRequest(m.to, m))
  /\ WF_vars(\E m \in Arriving : RepeatReply(m.to, m))
  /\ WF_vars(\E m \in Arriving : RcvReply(m.to, m))
  /\ WF_vars(\E m \in Arriving : RcvPrepare(m.to, m))
  /\ WF_vars(\E m \in Arriving : RcvPrepareOk(m.to, m))
  /\ WF_vars(\E m \in Arriving : RcvCommit(m.to, m))
  /\ WF_vars(\E m \in Arriving : SendGetState(m.to, m))
  /\ WF_vars(\E m \in Arriving : RcvGetState(m.to, m))
  /\ WF_vars(\E m \in Arriving : RcvNewState(m.to, m))
  /\ WF_vars(\E m \in Arriving : RcvStartViewChange(m.to, m))
  /\ WF_vars(\E m \in Arriving : RcvDoViewChange(m.to, m))
  /\ WF_vars(\E m \in Arriving : SendStartView(m.to, m))
  /\ WF_vars(\E m \in Arriving : RcvStartView(m.to, m))
  /\ WF_vars(\E m \in Arriving : RcvRecovery(m.to, m))
  /\ WF_vars(\E m \in Arriving : RcvLaterRecovery(m.to, m))
  /\ WF_vars(\E m \in Arriving : RcvRecoveryResponse(m.to, m))
  /\ WF_vars(\E m \in Arriving : Recover(m.to, m))

Spec == Init /\ [][Next]_vars /\ Fairness

-----------------------------------------------------------------------------
(* Safety.                                                                 *)

Agree(a, b) == IsPrefix(a, b) \/ IsPrefix(b, a)

\* No two replicas have different entries at a position that both currently
\* count as executed.
StateMachineSafety == \A r, q \in Replica : Agree(Committed(r), Committed(q))

\* If two replicas last had status "normal" in the same view, the log of one is
\* a prefix of the log of the other.
LogMatching ==
  \A r, q \in Replica : lastNormalView[r] = lastNormalView[q] => Agree(log[r], log[q])

\* A primary r has the committed entries of the other replicas.  More precisely,
\* let q be a replica that last had status "normal" in r's view or in an earlier
\* view.  Then r's log contains every entry that q currently counts as
\* committed.
PrimaryCompleteness ==
  \A r, q \in Replica :
    Leads(r) /\ lastNormalView[q] <= viewNumber[r] =>
      commitNumber[q] <= OpNumber(r) /\ IsPrefix(Committed(q), log[r])

\* Whether there is a quorum in which each replica either stores these entries
\* or has failed.  A failed replica counts, because it takes no part in the
\* protocol until it has recovered the entries.
IsKept(entries) == IsQuorum(Failed \cup {q \in Replica : IsPrefix(entries, log[q])})

CommittedIsKept == \A r \in Replica : IsKept(Committed(r))

\* No log contains the same request twice.
AtMostOnce ==
  \A r \in Replica :
    Cardinality({<<log[r][n].client, log[r][n].request>> : n \in 1..OpNumber(r)}) = OpNumber(r)

\* A replica never returns to an earlier view.
ViewsNeverDecrease == [][\A r \in Replica : viewNumber'[r] >= viewNumber[r]]_vars

\* Only a crash lowers a commit number, so no position is executed twice between crashes.
CommitsNeverDecrease ==
  [][\A r \in Replica : status'[r] # "crashed" => commitNumber'[r] >= commitNumber[r]]_vars

-----------------------------------------------------------------------------
(* Liveness.                                                               *)

\* From some point on, the following holds: every view number stays the same, no
\* replica restarts, no message is lost, and a quorum of replicas is neither
\* crashed nor recovering.
Calm ==
  /\ <>[][viewNumber' = viewNumber /\ nonce' = nonce /\ msgs \subseteq msgs']_vars
  /\ <>[](\E Q \in SUBSET Replica : IsQuorum(Q) /\ \A r \in Q : TakesPart(r))

InOneView == \A r, q \in Replica : InView(r, viewNumber[q])

\* If the system becomes calm (see Calm), every view change and every recovery
\* finishes.
ViewSettles == Calm => <>[]InOneView

RequestsAnswered == Calm => \A c \in Client : []<>(~ waiting[c])

\* Suppose that Calm holds and that the clients eventually stop making new
\* requests.  Then all replicas eventually have the same log, and have executed
\* all of it.
EveryoneCatchesUp ==
  Calm /\ <>[][requestNumber' = requestNumber]_vars =>
    <>[](\A r, q \in Replica : Committed(r) = log[q])

THEOREM Spec => /\ []TypeOK
                /\ []StateMachineSafety
                /\ []LogMatching
                /\ []PrimaryCompleteness
                /\ []CommittedIsKept
                /\ []AtMostOnce
                /\ ViewsNeverDecrease
                /\ CommitsNeverDecrease
=============================================================================
