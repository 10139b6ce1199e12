-------------------- MODULE ViewstampedReplicationProof ---------------------
(***************************************************************************)
(* Proof that Viewstamped Replication is safe for any number of replicas,  *)
(* clients, views, requests and crashes.  The argument has six parts:      *)
(*                                                                         *)
(* 1. A replica never returns to an earlier view, not even by a recovery.  *)
(*    So each view starts at most once, and has one log.                   *)
(* 2. Every log is a prefix of the log of its view.                        *)
(* 3. A replica's log is at least as recent as every log that it has had,  *)
(*    even before a crash.                                                 *)
(* 4. So when a view starts, a quorum has left each earlier view without   *)
(*    holding an entry that the new view lacks.  A quorum has also held    *)
(*    each committed entry, which all later views therefore have.          *)
(* 5. The entries that were ever executed form one log, which a quorum     *)
(*    keeps.                                                               *)
(* 6. Each entry is a request of a client, and is in a log at most once.   *)
(*                                                                         *)
(* The proof says nothing about the results in the replies.                *)
(***************************************************************************)
EXTENDS ViewstampedReplicationHistory

ASSUME Rank \in [Replica -> Nat] /\ IsFiniteSet(Replica)
ASSUME Operation \subseteq Nat

View == Nat

VARIABLES
  primary,                  \* primary[v]: the primary of view v, which never changes
  started,                  \* the views that have started
  viewLog,                  \* viewLog[v]: the longest log that the primary of v has had in v
  base,                     \* base[v]: the length of the log with which v started
  held,                     \* held[r][v]: the length of the longest log that r has had in v
  settled,                  \* settled[w][v]: the replicas that had left v when w started, and
                            \* whose entries of v are in the log with which w started
  acked                     \* acked[v]: the last position committed by acknowledgements in v

pastVars == <<primary, started, viewLog, base, held, settled, acked>>

PastInit ==
  /\ primary = [v \in View |-> CHOOSE r \in Replica : Rank[r] = v % Cardinality(Replica)]
  /\ started = {0}
  /\ viewLog = [v \in View |-> <<>>]
  /\ base = [v \in View |-> 0]
  /\ held = [r \in Replica |-> [v \in View |-> 0]]
  /\ settled = [w \in View |-> [v \in View |-> {}]]
  /\ acked = [v \in View |-> 0]

\* Whether r begins view v in this step, or changes the length of its log in v.
Writes(r, v) == ~ UNCHANGED <<lastNormalView[r], OpNumber(r)>> /\ InView(r, v)'

\* Whether r executes further entries in this step, and stays in view v.
Advances(r, v) == commitNumber'[r] > commitNumber[r] /\ InView(r, v) /\ InView(r, v)'

\* Whether view v starts in this step.
Starts(v) == Writes(primary[v], v) /\ v \notin started

\* Whether view w started with the first k entries of view v.
Keeps(w, v, k) ==
  /\ k <= base[w] /\ k <= Len(viewLog[w]) /\ k <= Len(viewLog[v])
  /\ \A n \in 1..k : viewLog[w][n] = viewLog[v][n]

\* The definitions only add to the history, so most facts about it stay true
\* whatever the replicas do.
PastNext ==
  /\ primary' = primary
  /\ started' = started \cup {v \in View : Writes(primary[v], v)}
  /\ viewLog' = [v \in View |->
       IF Writes(primary[v], v)
         THEN viewLog[v] \o SubSeq(log'[primary[v]], Len(viewLog[v]) + 1, Len(log'[primary[v]]))
         ELSE viewLog[v]]
  /\ base' = [v \in View |-> IF Starts(v) THEN Len(log'[primary[v]]) ELSE base[v]]
  /\ held' = [r \in Replica |-> [v \in View |->
       IF Writes(r, v) /\ Len(log'[r]) > held[r][v] THEN Len(log'[r]) ELSE held[r][v]]]
  /\ settled' = [w \in View |-> [v \in View |->
       IF Starts(w) THEN {q \in Replica : (viewNumber[q] > v /\ Keeps(w, v, held[q][v]))'}
       ELSE settled[w][v]]]
  /\ acked' = [v \in View |->
       IF Advances(primary[v], v) /\ commitNumber'[primary[v]] > acked[v]
         THEN commitNumber'[primary[v]] ELSE acked[v]]

Past == PastInit /\ [][PastNext]_<<historyVars, pastVars>>

-----------------------------------------------------------------------------
Sent(type) == {m \in msgs : m.type = type}

Quorum == {Q \in SUBSET Replica : IsQuorum(Q)}

HasNumbers(m, fields) == \A field \in fields : field \in DOMAIN m /\ m[field] \in Nat

\* An offer is a DoViewChange message, and an answer is a RecoveryResponse.
IsOffer(m) ==
  /\ m.from \in Replica /\ "log" \in DOMAIN m
  /\ HasNumbers(m, {"view", "lastNormalView", "commitNumber"})

IsAnswer(m) ==
  /\ m.from \in Replica /\ m.from # m.to /\ "log" \in DOMAIN m /\ "nonce" \in DOMAIN m
  /\ HasNumbers(m, {"view", "commitNumber"})

PastTypeOK ==
  /\ primary \in [View -> Replica] /\ started \subseteq View
  /\ held \in [Replica -> [View -> Nat]] /\ settled \in [View -> [View -> SUBSET Replica]]
  /\ base \in [View -> Nat] /\ acked \in [View -> Nat]

ReplicaTypeOK ==
  /\ status \in [Replica -> {"normal", "viewChange", "recovering", "crashed"}]
  /\ viewNumber \in [Replica -> Nat]
  /\ commitNumber \in [Replica -> Nat]
  /\ \A r \in Replica :
       /\ lastNormalView[r] \in 0..viewNumber[r]
       /\ status[r] = "normal" => lastNormalView[r] = viewNumber[r]
       /\ \A m \in doViewChanges[r] : IsOffer(m) /\ m.view = viewNumber[r]
       /\ \A m \in recoveryResponses[r] : IsAnswer(m) /\ m.to = r

MessageTypeOK ==
  \A m \in msgs :
    /\ m.type = "Request" =>
         m.from \in Client /\ "request" \in DOMAIN m /\ "operation" \in DOMAIN m
    /\ IF m.type = "Reply" THEN "request" \in DOMAIN m ELSE m.to \in Replica
    /\ m.type \notin {"Request", "Reply"} => m.from \in Replica /\ HasNumbers(m, {"view"})
    /\ m.type \in {"Prepare", "PrepareOk", "GetState"} => HasNumbers(m, {"opNumber"})
    /\ m.type \in {"Prepare", "Commit", "NewState", "StartView"} =>
         HasNumbers(m, {"commitNumber"}) /\ m.to # primary[m.view]
    /\ m.type \in {"PrepareOk", "DoViewChange"} => m.to = primary[m.view]
    /\ m.type = "Prepare" => "entry" \in DOMAIN m
    /\ m.type = "GetState" => m.from # primary[m.view]
    /\ m.type = "NewState" => HasNumbers(m, {"after"}) /\ "entries" \in DOMAIN m
    /\ m.type = "DoViewChange" => IsOffer(m)
    /\ m.type = "StartView" => "log" \in DOMAIN m
    /\ m.type = "Recovery" => m.from # m.to /\ "nonce" \in DOMAIN m
    /\ m.type = "RecoveryResponse" => IsAnswer(m)

\* The argument holds for any order of primaries.  This contract hides their ranks
\* from the solver.
PrimariesRotate ==
  \A v \in View : primary[v] \in Replica /\ Rank[primary[v]] = v % Cardinality(Replica)

PrimaryRequires(v) == v \in View
PrimaryEquals(v)   == primary[v]
PrimaryUses        == <<PrimariesRotate>>

\* With these contracts, the solver shows only once that the operators are defined.
ResultRequires(l, n)     == n <= Len(l)
ExecuteRequires(r, l, k) == r \in Replica
ExecuteUses              == <<ReplicaTypeOK>>

\* The offers and answers that are in flight or collected.
SentOffers  == Sent("DoViewChange") \cup UNION {doViewChanges[r] : r \in Replica}
SentAnswers == Sent("RecoveryResponse") \cup UNION {recoveryResponses[r] : r \in Replica}

HasOfferFields(m) ==
  /\ IsOffer(m)
  /\ DOMAIN m \subseteq {"type", "from", "to", "view", "log", "lastNormalView", "commitNumber"}

OffersHaveFields == \A m \in SentOffers : HasOfferFields(m)

\* The next two contracts write the offers as records of one type, and IsMoreRecent
\* as a lexicographic order.  The prover then knows that a most recent offer exists.
OffersRequires(r, m) == r \in Replica /\ m \in Sent("DoViewChange")
OffersEquals(r, m) ==
  {[type |-> a.type, from |-> a.from, to |-> a.to, view |-> a.view, log |-> a.log,
    lastNormalView |-> a.lastNormalView, commitNumber |-> a.commitNumber] : a \in Collected(r, m)}
    \cup {DoViewChange(r, m.view)}
OffersUses == <<OffersHaveFields>>

IsMoreRecentRequires(a, b) == TRUE
IsMoreRecentEquals(a, b) ==
  ~ \/ b.lastNormalView > a.lastNormalView
    \/ b.lastNormalView = a.lastNormalView /\ Len(b.log) >= Len(a.log)

-----------------------------------------------------------------------------
\* 1. A replica never returns to an earlier view.

\* Whether x is the nonce of a recovery of r that is in progress.
IsRecovering(r, x) == status[r] = "recovering" /\ nonce[r] = x

\* A replica has no state between a crash and the end of its recovery.
FailedAreEmpty ==
  \A r \in Replica :
    /\ ~ TakesPart(r) => lastNormalView[r] = 0 /\ OpNumber(r) = 0 /\ commitNumber[r] = 0
    /\ \A m \in recoveryResponses[r] : IsRecovering(r, m.nonce)

\* Each restart has a new nonce.  So the requests of the current recovery carry
\* the view that is on disk, and no response is from an earlier view.
RecoveriesLeadForward ==
  /\ \A m \in Sent("Recovery") :
       /\ m.nonce <= nonce[m.from]
       /\ IsRecovering(m.from, m.nonce) => m.view = viewNumber[m.from]
  /\ \A m \in SentAnswers :
       /\ m.nonce <= nonce[m.to]
       /\ IsRecovering(m.to, m.nonce) => m.view >= viewNumber[m.to]

\* These facts imply that no step lowers a view number.
Forward == FailedAreEmpty /\ RecoveriesLeadForward

\* A primary cannot start its view again.  It has the whole log of its view,
\* because it never recovers into that view.
ViewsStartOnce ==
  /\ 0 \in started /\ base[0] = 0
  /\ \A v \in View :
       IF v \in started
         THEN /\ viewNumber[primary[v]] >= v /\ ~ IsToCome(primary[v], v)
              /\ base[v] <= Len(viewLog[v])
         ELSE Len(viewLog[v]) = 0
  /\ \A r \in Replica : Leads(r) => OpNumber(r) = Len(viewLog[viewNumber[r]])

-----------------------------------------------------------------------------
\* 2. Every log is a prefix of the log of its view.

\* Whether l is a prefix of the log of view v, and has all entries with which v started.
IsCopy(l, v) ==
  /\ v \in started /\ base[v] <= Len(l) /\ Len(l) <= Len(viewLog[v])
  /\ \A n \in DOMAIN l : l[n] = viewLog[v][n]

\* A state transfer into a new view keeps the executed entries.  So the proofs of
\* these two facts need part 4, which shows that the new view has those entries.
LogsAreCopies    == \A r \in Replica : IsCopy(log[r], lastNormalView[r])
CommittedIsInLog == \A r \in Replica : commitNumber[r] <= OpNumber(r)

\* The entries in a message come from the log of its sender.
PreparesAreCopies ==
  \A m \in Sent("Prepare") :
    m.opNumber \in DOMAIN viewLog[m.view] /\ m.entry = viewLog[m.view][m.opNumber]

NewStatesAreCopies ==
  \A m \in Sent("NewState") :
    /\ m.view \in started /\ base[m.view] <= m.after + Len(m.entries)
    /\ Len(m.entries) > 0 => m.after + Len(m.entries) <= Len(viewLog[m.view])
    /\ \A k \in DOMAIN m.entries : m.entries[k] = viewLog[m.view][m.after + k]

StartsAreCopies == \A m \in Sent("StartView") : IsCopy(m.log, m.view)

OffersAreCopies ==
  \A m \in SentOffers : m.lastNormalView < m.view /\ IsCopy(m.log, m.lastNormalView)

AnswersAreCopies == \A m \in SentAnswers : m.from = primary[m.view] => IsCopy(m.log, m.view)

SentAreCopies ==
  PreparesAreCopies /\ NewStatesAreCopies /\ StartsAreCopies /\ OffersAreCopies /\ AnswersAreCopies

ViewsStartOnceUses     == <<Forward, LogsAreCopies>>
PreparesAreCopiesUses  == <<ViewsStartOnce, LogsAreCopies>>
NewStatesAreCopiesUses == <<LogsAreCopies>>
StartsAreCopiesUses    == <<ViewsStartOnce>>
OffersAreCopiesUses    == <<LogsAreCopies>>
AnswersAreCopiesUses   == <<LogsAreCopies>>

LEMMA LogsAreCopies => LogMatching

-----------------------------------------------------------------------------
\* 3. A replica's log is at least as recent as every log that it has had.

\* Whether the log l of view u is at least as recent as the longest log that r
\* has had in view v.
Covers(l, u, r, v) == held[r][v] > 0 => u > v \/ (u = v /\ Len(l) >= held[r][v])

\* A replica holds only entries of the view, and only after it has reached the view.
HeldIsOfView ==
  /\ \A r \in Replica : OpNumber(r) <= held[r][lastNormalView[r]]
  /\ \A r \in Replica, v \in View :
       held[r][v] <= Len(viewLog[v]) /\ (held[r][v] > 0 => v <= viewNumber[r])

\* A primary that responds after a restart has all that the replica held in its view.
AnswersCoverHeld ==
  \A m \in SentAnswers :
    IsRecovering(m.to, m.nonce) /\ m.from = primary[m.view] => Len(m.log) >= held[m.to][m.view]

LogsCoverHeld ==
  \A r \in Replica, v \in View : TakesPart(r) => Covers(log[r], lastNormalView[r], r, v)

\* A replica that has offered its log holds nothing more in earlier views.
OffersCoverHeld ==
  \A m \in SentOffers :
    /\ viewNumber[m.from] >= m.view
    /\ \A v \in View : v < m.view => Covers(m.log, m.lastNormalView, m.from, v)

HeldIsOfViewUses     == <<Forward, LogsAreCopies'>>
AnswersCoverHeldUses == <<Forward, HeldIsOfView, ViewsStartOnce>>
LogsCoverHeldUses    == <<Forward, HeldIsOfView, AnswersCoverHeld, CommittedIsInLog>>
OffersCoverHeldUses  == <<Forward, LogsCoverHeld>>

-----------------------------------------------------------------------------
\* 4. All later views have each committed entry.

\* The offer with which the next primary would start its view after receiving m.
Best(m) == CHOOSE a \in Offers(m.to, m) : \A b \in Offers(m.to, m) : ~ IsMoreRecent(b, a)

\* It is at least as recent as every log that the senders of the offers have had.
BestCoversHeld ==
  \A m \in Sent("DoViewChange") : IsToCome(m.to, m.view) =>
    /\ Best(m).lastNormalView < m.view /\ IsCopy(Best(m).log, Best(m).lastNormalView)
    /\ \A q \in Senders(Collected(m.to, m)) : q \in Replica /\ viewNumber[q] >= m.view
    /\ \A q \in Senders(Collected(m.to, m)) \cup {m.to}, v \in View :
         v < m.view => Covers(Best(m).log, Best(m).lastNormalView, q, v)

\* A replica that has left a view holds nothing more in that view.
SettledAreKept ==
  \A v, w \in View : \A q \in settled[w][v] :
    w \in started /\ viewNumber[q] > v /\ Keeps(w, v, held[q][v])

\* A view starts only if a quorum has settled each earlier view.  The quorum consists
\* of the replicas that offered their logs for this view, or for a view in between.
\* The condition on base[v] always holds, and tells the solver which views to try.
SettledByQuorum ==
  \A v \in View, w \in started :
    v < w /\ base[v] >= 0 => \E Q \in Quorum : Q \subseteq settled[w][v]

\* Whether q would have settled view v, if the receiver of m started its view now.
WouldSettle(q, v, m) ==
  /\ q \in Replica /\ (viewNumber[q] > v \/ q = m.to)
  /\ held[q][v] <= Len(Best(m).log) /\ held[q][v] <= Len(viewLog[v])
  /\ \A n \in 1..held[q][v] : Best(m).log[n] = viewLog[v][n]

\* The senders of the offers settle the view of the best offer and all later views.
\* The earlier views were settled when that view started.
BestIsSettled ==
  \A m \in Sent("DoViewChange"), v \in View : IsToCome(m.to, m.view) /\ v < m.view =>
    \A q \in IF v < Best(m).lastNormalView THEN settled[Best(m).lastNormalView][v]
             ELSE Senders(Collected(m.to, m)) \cup {m.to} :
      WouldSettle(q, v, m)

BestHasQuorums ==
  \A m \in Sent("DoViewChange"), v \in View :
    IsToCome(m.to, m.view) /\ CanStart(m.to, m) /\ v < m.view /\ base[v] >= 0 =>
      \E Q \in Quorum : \A q \in Q : WouldSettle(q, v, m)

\* A replica acknowledges only entries that it holds, and a primary counts only
\* the acknowledgements of its view.
PreparedWasHeld ==
  /\ \A m \in Sent("PrepareOk") : m.opNumber <= held[m.from][m.view]
  /\ \A r, q \in Replica : prepared[r][q] \in 0..held[q][viewNumber[r]]

\* All replicas have prepared position 0, so the Max in RcvPrepareOk exists.  With
\* Min in place of 0, the solver sees that this is the set of that action.
ZeroIsPrepared ==
  \A m \in Sent("PrepareOk") :
    LET has == [prepared[m.to] EXCEPT ![m.from] = m.opNumber]
    IN  IsQuorum({m.to} \cup {q \in Replica : has[q] >= Min(0, m.opNumber)})

\* So a primary commits a position only if a quorum has held it in the same view.
AckedByQuorum ==
  \A v \in View : acked[v] > 0 => \E Q \in Quorum : \A q \in Q : held[q][v] >= acked[v]

AckedIsOfView == \A v \in View : acked[v] <= Len(viewLog[v]) /\ (acked[v] > 0 => v \in started)

\* Any two quorums share a replica, so every later view keeps the committed entries.
AckedWasSettled ==
  \A v \in View, w \in started :
    v < w /\ base[v] >= 0 /\ acked[v] > 0 => \E q \in settled[w][v] : held[q][v] >= acked[v]

AckedIsKept == \A v \in View, w \in started : v < w => Keeps(w, v, acked[v])

\* Whether acknowledgements have committed position k in view v or an earlier one.
IsAcked(k, v) == k = 0 \/ \E u \in View : u <= v /\ k <= acked[u]

\* Every commit number comes from acknowledgements.
CommitsWereAcked ==
  /\ \A r \in Replica : IsAcked(commitNumber[r], lastNormalView[r])
  /\ \A m \in msgs :
       m.type \in {"Prepare", "Commit", "NewState", "StartView"} => IsAcked(m.commitNumber, m.view)
  /\ \A m \in SentOffers : IsAcked(m.commitNumber, m.lastNormalView)
  /\ \A m \in SentAnswers : IsAcked(m.commitNumber, m.view)

\* So all later views started with the entries that a replica has executed.
CommittedIsInherited ==
  \A r \in Replica, w \in started : lastNormalView[r] < w =>
    /\ commitNumber[r] <= base[w]
    /\ \A n \in DOMAIN log[r] : n <= commitNumber[r] => log[r][n] = viewLog[w][n]

LEMMA PreparedWasHeld => ZeroIsPrepared
LEMMA AckedByQuorum /\ HeldIsOfView /\ ViewsStartOnce => AckedIsOfView
LEMMA OffersAreCopies /\ LogsAreCopies /\ OffersCoverHeld /\ LogsCoverHeld /\ OffersHaveFields
        => BestCoversHeld
LEMMA BestCoversHeld /\ SettledAreKept /\ HeldIsOfView => BestIsSettled
LEMMA BestIsSettled /\ BestCoversHeld /\ SettledByQuorum => BestHasQuorums
LEMMA SettledByQuorum /\ AckedByQuorum => AckedWasSettled
LEMMA AckedWasSettled /\ SettledAreKept /\ AckedIsOfView => AckedIsKept
LEMMA AckedIsKept /\ CommitsWereAcked /\ LogsAreCopies /\ ViewsStartOnce => CommittedIsInherited
LEMMA CommittedIsInherited /\ CommittedIsInLog /\ LogsAreCopies => StateMachineSafety
LEMMA CommittedIsInherited /\ CommittedIsInLog /\ LogsAreCopies /\ ViewsStartOnce
        => PrimaryCompleteness

SettledAreKeptUses   == <<Forward>>
SettledByQuorumUses  == <<ViewsStartOnce, BestHasQuorums>>
PreparedWasHeldUses  == <<HeldIsOfView, HeldIsOfView'>>
AckedByQuorumUses    == <<PreparedWasHeld, ZeroIsPrepared, HeldIsOfView>>
CommitsWereAckedUses == <<Forward, OffersAreCopies>>
CommittedIsInLogUses ==
  <<CommittedIsInherited, SentAreCopies, FailedAreEmpty, AckedIsKept', CommitsWereAcked>>

LogsAreCopiesUses == <<ViewsStartOnce, SentAreCopies, CommittedIsInherited, CommittedIsInLog>>

ViewsNeverDecreaseUses == <<Forward>>

THEOREM HistorySpec /\ Past =>
  /\ [](PastTypeOK /\ MessageTypeOK /\ ReplicaTypeOK)
  /\ [](PrimariesRotate /\ OffersHaveFields /\ Forward /\ ViewsStartOnce)
  /\ [](SentAreCopies /\ LogsAreCopies)
  /\ [](HeldIsOfView /\ AnswersCoverHeld /\ LogsCoverHeld /\ OffersCoverHeld)
  /\ [](SettledAreKept /\ SettledByQuorum /\ PreparedWasHeld /\ AckedByQuorum)
  /\ [](CommitsWereAcked /\ CommittedIsInLog)
  /\ [](LogMatching /\ StateMachineSafety /\ PrimaryCompleteness)
  /\ ViewsNeverDecrease /\ CommitsNeverDecrease

-----------------------------------------------------------------------------
\* 5. The entries that were ever executed form one log.  The remaining parts have
\*    theorems of their own, so that the solver does not consider them above.

\* Each entry comes from a valid request, and so names a client.
RequestsAreValid ==
  /\ \A c \in Client :
       /\ requestNumber[c] \in Nat
       /\ waiting[c] => requestNumber[c] > 0 /\ operation[c] \in Operation
  /\ \A m \in Sent("Request") : m.request > 0 /\ m.operation \in Operation

ViewLogsHaveEntries == \A v \in View : viewLog[v] \in Seq(Entry)

RepliesGoToClients == \A m \in Sent("Reply") : m.to \in Client

LogsHaveEntries == \A r \in Replica : log[r] \in Seq(Entry)

\* Whether acknowledgements have committed the entry e at position n.
IsAckedAt(e, n) == \E v \in started : n <= acked[v] /\ n <= Len(viewLog[v]) /\ e = viewLog[v][n]

\* A replica executes only such entries, and no other entry is committed at the
\* same position.
ExecutedAreAcked ==
  \A r \in Replica : \A n \in DOMAIN log[r] : n <= commitNumber[r] => IsAckedAt(log[r][n], n)

ExecutedAreUnique ==
  \A r \in Replica, v \in started : \A n \in DOMAIN log[r] :
    n <= commitNumber[r] /\ n <= acked[v] => log[r][n] = viewLog[v][n]

\* The chosen entries are copies of executed ones.
ChosenAreAcked == \A n \in DOMAIN chosen : IsAckedAt(chosen[n], n)

ChosenAreEntries == chosen \in Seq(Entry)

\* So no step changes a chosen entry.
KeepsChosen == \A n \in DOMAIN chosen : n \in DOMAIN chosen' /\ chosen'[n] = chosen[n]
ChosenStays == [][KeepsChosen]_chosen

LEMMA AckedIsKept /\ AckedIsOfView /\ CommitsWereAcked /\ LogsAreCopies => ExecutedAreAcked
LEMMA ViewLogsHaveEntries /\ LogsAreCopies => LogsHaveEntries
LEMMA ExecutedAreAcked /\ AckedIsKept /\ AckedIsOfView => ExecutedAreUnique
LEMMA ChosenAreAcked /\ ViewLogsHaveEntries => ChosenAreEntries

\* A replica that has held the committed entries of a view keeps them unless it fails.
HoldersKeepAcked ==
  \A q \in Replica, v \in started : TakesPart(q) /\ held[q][v] >= acked[v] =>
    acked[v] <= OpNumber(q) /\ \A n \in 1..acked[v] : log[q][n] = viewLog[v][n]

\* Whether each replica of some quorum has these entries, unless it has failed.
HasKeepers(entries) ==
  Len(entries) > 0 => \E Q \in Quorum : \A q \in Q : TakesPart(q) => IsPrefix(entries, log[q])

ChosenAreUnique ==
  \A v \in started, n \in DOMAIN chosen : n <= acked[v] => chosen[n] = viewLog[v][n]

ChosenEndIsAcked == Len(chosen) > 0 => IsAckedAt(chosen[Len(chosen)], Len(chosen))

CommittedHaveKeepers == \A r \in Replica : HasKeepers(Committed(r))
ChosenHaveKeepers    == HasKeepers(chosen)

LEMMA LogsCoverHeld /\ LogsAreCopies /\ AckedIsKept => HoldersKeepAcked
LEMMA ChosenAreAcked /\ AckedIsKept /\ AckedIsOfView => ChosenAreUnique
LEMMA ChosenAreAcked => ChosenEndIsAcked
LEMMA /\ HoldersKeepAcked /\ AckedByQuorum /\ AckedIsOfView /\ CommitsWereAcked /\ ExecutedAreUnique
      => CommittedHaveKeepers
LEMMA HoldersKeepAcked /\ AckedByQuorum /\ ChosenEndIsAcked /\ ChosenAreUnique => ChosenHaveKeepers
LEMMA CommittedHaveKeepers => CommittedIsKept
LEMMA ChosenHaveKeepers => ChosenIsKept

ViewLogsHaveEntriesUses == <<RequestsAreValid, LogsAreCopies, OffersAreCopies, ViewsStartOnce>>
ChosenAreAckedUses      == <<ExecutedAreAcked'>>
RepliesGoToClientsUses  == <<LogsHaveEntries'>>
ChosenStaysUses         == <<ChosenAreAcked, ExecutedAreUnique'>>
ReplicatedLogSpecUses   == <<KeepsChosen, ChosenAreEntries'>>

NextUses == <<OffersHaveFields, CommittedIsInLog, ZeroIsPrepared, RepliesGoToClients>>

THEOREM HistorySpec /\ Past =>
  /\ [](RequestsAreValid /\ ViewLogsHaveEntries /\ RepliesGoToClients /\ ChosenAreAcked)
  /\ [](CommittedIsKept /\ ChosenIsKept)
  /\ ChosenStays /\ ReplicatedLogSpec

-----------------------------------------------------------------------------
\* 6. Each entry is a request of a client, and is in a log at most once.

\* Whether the requests of each client have increasing numbers in the log l.
IsInOrder(l) ==
  \A k, n \in DOMAIN l : k < n /\ l[k].client = l[n].client => l[k].request < l[n].request

\* A primary appends a request only if it is later than those in its client
\* table and in the rest of its log.
ViewLogsAreInOrder == \A v \in View : IsInOrder(viewLog[v])

LogsAreInOrder == \A r \in Replica : IsInOrder(log[r])

\* The client table has the latest executed request, because that is the last one.
TableCoversExecuted ==
  \A r \in Replica, c \in Client : \A n \in DOMAIN log[r] :
    n <= commitNumber[r] /\ log[r][n].client = c => log[r][n].request <= clientTable[r][c].request

LEMMA ViewLogsAreInOrder /\ LogsAreCopies => LogsAreInOrder
LEMMA LogsAreInOrder => AtMostOnce

ViewLogsAreInOrderUses  == <<ViewsStartOnce, LogsAreCopies, OffersAreCopies, TableCoversExecuted>>
TableCoversExecutedUses ==
  <<CommittedIsInLog, ExecutedAreAcked, ExecutedAreUnique', LogsAreInOrder'>>

\* A client never uses a request number for two operations.
WasRequested(c, request, op) ==
  request <= requestNumber[c] /\ (request = requestNumber[c] => op = operation[c])

EntriesWereRequested ==
  /\ \A m \in Sent("Request") : WasRequested(m.from, m.request, m.operation)
  /\ \A v \in View : \A n \in DOMAIN viewLog[v] :
       LET e == viewLog[v][n] IN WasRequested(e.client, e.request, e.operation)

EntriesWereRequestedUses == <<ViewLogsHaveEntries, ViewsStartOnce, LogsAreCopies, BestCoversHeld>>

LEMMA EntriesWereRequested /\ ChosenAreAcked /\ ChosenAreEntries => ChosenWasRequested

THEOREM HistorySpec /\ Past =>
  /\ [](ViewLogsAreInOrder /\ TableCoversExecuted /\ EntriesWereRequested)
  /\ [](AtMostOnce /\ ChosenWasRequested)

\* The value of Rank in the small model, and its state constraint.
ThreeRanks == [r1 |-> 0, r2 |-> 1, r3 |-> 2]
IsSmall    == \A r \in Replica : viewNumber[r] <= 3 /\ OpNumber(r) <= 3
=============================================================================
