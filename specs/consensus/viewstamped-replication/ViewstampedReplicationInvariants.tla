------------------ MODULE ViewstampedReplicationInvariants ------------------
(***************************************************************************)
(* Why Viewstamped Replication is safe.  These properties fail in the step *)
(* in which a replica says, counts or adopts something without a reason,   *)
(* long before an operation is lost.  They need no history, and hold with  *)
(* lost messages and any number of crashes.                                *)
(***************************************************************************)
EXTENDS ViewstampedReplication

-----------------------------------------------------------------------------
(* Helpers.  They avoid the conditions of the spec, which are to be checked. *)

IsMajority(replicas) == Cardinality(replicas) > Cardinality(Replica \ replicas)

OfType(type) == {m \in msgs : m.type = type}

\* In flight or collected.
SentLogs    == OfType("DoViewChange") \cup UNION {doViewChanges[r] : r \in Replica}
SentAnswers == OfType("RecoveryResponse") \cup UNION {recoveryResponses[r] : r \in Replica}

Remembers(r) == status[r] \notin {"crashed", "recovering"}

\* What remains of r's having been normal in the view v with n entries.
MayHaveHeld(r, v, n) ==
  /\ viewNumber[r] >= v
  /\ Remembers(r) => lastNormalView[r] > v \/ (lastNormalView[r] = v /\ Len(log[r]) >= n)

-----------------------------------------------------------------------------
(* Views. *)

\* A view begins only when a majority has left all earlier ones.
StatusFitsView ==
  \A r \in Replica :
    /\ status[r] = "normal" => lastNormalView[r] = viewNumber[r]
    /\ status[r] = "viewChange" => lastNormalView[r] < viewNumber[r]
    /\ IsMajority({q \in Replica : viewNumber[q] >= lastNormalView[r]})

\* A replica that has offered its log adds nothing to it in an earlier view.
OfferedLogsAreFinal ==
  \A m \in SentLogs :
    /\ m.to = Primary(m.view)
    /\ m.lastNormalView < m.view
    /\ viewNumber[m.from] >= m.view
    /\ Remembers(m.from) /\ lastNormalView[m.from] < m.view =>
         m.log = log[m.from] /\ m.lastNormalView = lastNormalView[m.from]

\* What was said for another view, or before a crash, may lack later commits.
CollectedIsCurrent ==
  \A r \in Replica :
    /\ \A q \in startViewChanges[r] : status[r] = "viewChange" /\ viewNumber[q] >= viewNumber[r]
    /\ \A m \in doViewChanges[r] : status[r] = "viewChange" /\ m.view = viewNumber[r]
    /\ \A m \in recoveryResponses[r] : status[r] = "recovering" /\ m.nonce = nonce[r]

\* Nor would it count when the turn of r comes again.  Few runs go through a whole
\* round of views that r misses, so this asks what r would do with such an offer now.
NextTurnStartsAnew ==
  \A r \in Replica :
    doViewChanges[r] # {} =>
      \A q \in Replica \ {r} :
        LET m == DoViewChange(q, viewNumber[r] + Cardinality(Replica))
        IN  /\ ~ ENABLED (RcvDoViewChange(r, m) /\ doViewChanges'[r] # {m})
            /\ IsMajority({q, r}) \/ ~ ENABLED SendStartView(r, m)

\* No answer fits a later restart, or leads back to a view that was left.
AnswersLeadForward ==
  \A m \in SentAnswers :
    /\ m.nonce <= nonce[m.to]
    /\ m.nonce = nonce[m.to] /\ status[m.to] = "recovering" => m.view >= viewNumber[m.to]

ViewInv ==
  StatusFitsView /\ OfferedLogsAreFinal /\ CollectedIsCurrent /\ NextTurnStartsAnew /\ AnswersLeadForward

-----------------------------------------------------------------------------
(* Logs. *)

Copy(v, l, k) == [view |-> v, log |-> l, committed |-> k]

\* Every whole log that a replica has or may still adopt.
Copies ==
  {Copy(lastNormalView[r], log[r], commitNumber[r]) : r \in Replica}
    \cup {Copy(m.lastNormalView, m.log, m.commitNumber) : m \in SentLogs}
    \cup {Copy(m.view, m.log, m.commitNumber) :
            m \in OfType("StartView") \cup {a \in SentAnswers : a.from = Primary(a.view)}}

\* A view has one log, which grows at its primary first, and has all earlier commits.
CopiesAgree ==
  LET all == Copies
  IN  \A a \in all :
        /\ MayHaveHeld(Primary(a.view), a.view, Len(a.log))
        /\ a.committed <= Len(a.log)
        /\ \A b \in all :
             /\ a.view = b.view => Agree(a.log, b.log)
             /\ a.view < b.view => IsPrefix(SubSeq(a.log, 1, a.committed), b.log)

\* A confirmation stays true, even through a recovery, and counts only in its view.
ConfirmationsAreTrue ==
  /\ \A m \in OfType("PrepareOk") : m.to = Primary(m.view) /\ MayHaveHeld(m.from, m.view, m.opNumber)
  /\ \A r, q \in Replica :
       prepared[r][q] > 0 => Leads(r) /\ MayHaveHeld(q, viewNumber[r], prepared[r][q])

LogInv == CopiesAgree /\ ConfirmationsAreTrue

-----------------------------------------------------------------------------
(* Clients. *)

RECURSIVE RegisterAfter(_, _)
RegisterAfter(l, n) ==
  IF n = 0 THEN 0 ELSE IF l[n].operation # 0 THEN l[n].operation ELSE RegisterAfter(l, n - 1)

\* So every primary recognises the same requests, and repeats the same results.
TableFollowsLog ==
  \A r \in Replica, c \in Client :
    LET own == {n \in DOMAIN Committed(r) : log[r][n].client = c}
    IN  clientTable[r][c] =
          IF own = {} THEN [request |-> 0, result |-> 0]
          ELSE [request |-> log[r][Max(own)].request, result |-> RegisterAfter(log[r], Max(own) - 1)]

IsAskedFor(c, request, op) ==
  request \in 1..requestNumber[c] /\ (request = requestNumber[c] => op = operation[c])

\* A number stands for one operation, and the table relies on rising numbers.
RequestsAreInOrder ==
  /\ \A m \in OfType("Request") : IsAskedFor(m.from, m.request, m.operation)
  /\ \A r \in Replica : \A n \in DOMAIN log[r] :
       LET e == log[r][n]
       IN  /\ IsAskedFor(e.client, e.request, e.operation)
           /\ \A k \in 1..n - 1 : log[r][k].client = e.client => log[r][k].request < e.request

ClientInv == TableFollowsLog /\ RequestsAreInOrder

-----------------------------------------------------------------------------
(* Steps.  Their reasons can vanish later, with a lost message or a crash. *)

\* What the receiver of m relies on, in the state in which m has just been sent.
DescribesSender(m) ==
  LET r      == m.from
      normal == status[r] = "normal" /\ viewNumber[r] = m.view
      leads  == normal /\ r = Primary(m.view) /\ m.commitNumber <= commitNumber[r]
  IN  CASE m.type = "Prepare"   -> leads /\ m.opNumber \in DOMAIN log[r] /\ m.entry = log[r][m.opNumber]
        [] m.type = "PrepareOk" -> normal
        [] m.type = "Commit"    -> leads
        [] m.type = "GetState"  -> Remembers(r) /\ m.opNumber <= IF normal THEN Len(log[r]) ELSE commitNumber[r]
        [] m.type = "NewState"  -> leads /\ Prefix(log[r], m.after) \o m.entries = log[r]
        [] m.type = "StartView" -> leads /\ m.log = log[r]
        [] m.type = "StartViewChange"  -> status[r] = "viewChange" /\ viewNumber[r] = m.view
        [] m.type = "DoViewChange"     -> /\ IsMajority(startViewChanges[r] \cup {r})
                                          /\ m.commitNumber <= commitNumber[r]
        [] m.type = "Recovery"         -> m.view = viewNumber[r] /\ m.nonce = nonce[r]
        [] m.type = "RecoveryResponse" -> normal /\ (r = Primary(m.view) => leads /\ m.log = log[r])
        [] m.type = "Reply" ->
             \E n \in DOMAIN Committed(r) :
               /\ log[r][n].client = m.to /\ log[r][n].request = m.request
               /\ m.result = RegisterAfter(log[r], n - 1)
        [] OTHER -> TRUE

\* What r may have received, of the view in which it is after the step.
Received(r, types) == {m \in msgs : m.type \in types /\ m.to = r /\ m.view = viewNumber'[r]}

\* The primary counts on the whole log, and clients on what is executed.
KeepsItsLog(r) ==
  status'[r] # "crashed" /\ log'[r] # log[r] =>
    /\ status'[r] = "normal"
    /\ IsPrefix(IF lastNormalView'[r] = lastNormalView[r] THEN log[r] ELSE Committed(r), log'[r])

\* A number of another view is about another log.
CommitsInItsView(r) ==
  /\ \A q \in Replica :
       prepared'[r][q] > prepared[r][q] =>
         \E m \in Received(r, {"PrepareOk"}) : m.from = q /\ m.opNumber >= prepared'[r][q]
  /\ commitNumber'[r] > commitNumber[r] /\ Remembers(r) =>
       /\ status'[r] = "normal"
       /\ IF r # Primary(viewNumber'[r])
            THEN \E m \in Received(r, {"Prepare", "Commit", "NewState", "StartView"}) :
                   m.commitNumber >= commitNumber'[r]
            ELSE lastNormalView'[r] = lastNormalView[r] =>
                   IsMajority({q \in Replica : q = r \/ prepared'[r][q] >= commitNumber'[r]})

\* One log of every majority has all commits, and so has any that is as recent.
StartsWithRecentLog(r) ==
  lastNormalView'[r] > lastNormalView[r] /\ r = Primary(viewNumber'[r]) =>
    LET offers == {m \in SentLogs : m.view = viewNumber'[r]} \cup {DoViewChange(r, viewNumber'[r])}
        Covered(a) == {b \in offers : \/ b.lastNormalView < a.lastNormalView
                                      \/ b.lastNormalView = a.lastNormalView /\ IsPrefix(b.log, a.log)}
    IN  /\ \E a \in offers : a.log = log'[r] /\ IsMajority(Senders(Covered(a)))
        /\ \E a \in offers : a.commitNumber >= commitNumber'[r]

\* Only a primary that answers after the restart has all that r has confirmed.
RecoversFromPrimary(r) ==
  /\ status[r] = "crashed" /\ status'[r] # "crashed" => status'[r] = "recovering" /\ nonce'[r] > nonce[r]
  /\ nonce'[r] >= nonce[r]
  /\ ~ Remembers(r) /\ Remembers(r)' =>
       LET fresh == {m \in SentAnswers : m.to = r /\ m.nonce = nonce[r] /\ m.view <= viewNumber'[r]}
       IN  /\ IsMajority(Senders(fresh))
           /\ \E m \in fresh : /\ m.view = viewNumber'[r] /\ m.from = Primary(m.view)
                               /\ m.log = log'[r] /\ m.commitNumber >= commitNumber'[r]

\* The table has one row for a client, which therefore has one request at a time.
WaitsForItsReply(c) ==
  waiting[c] =>
    /\ requestNumber'[c] = requestNumber[c]
    /\ waiting'[c] \/ \E m \in OfType("Reply") : m.to = c /\ m.request = requestNumber[c]

StepsHaveReasons ==
  [][/\ \A m \in msgs' \ msgs : DescribesSender(m)'
     /\ \A c \in Client : WaitsForItsReply(c)
     /\ \/ UNCHANGED replicaVars
        \/ \A r \in Replica :
             /\ KeepsItsLog(r) /\ CommitsInItsView(r)
             /\ StartsWithRecentLog(r) /\ RecoversFromPrimary(r)]_vars
=============================================================================
