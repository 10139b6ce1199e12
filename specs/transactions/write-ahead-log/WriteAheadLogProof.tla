------------------------- MODULE WriteAheadLogProof -------------------------
(***************************************************************************)
(* Proof that the store has exactly the committed writes, and that the     *)
(* data on disk changes only by whole transactions, for any number of      *)
(* transactions, keys, aborts, torn pages and crashes.                     *)
(*                                                                         *)
(* History variables annotate each log record with the updates that its    *)
(* page contained afterwards. Every intact page has the contents that the  *)
(* annotation of its LSN describes. Locks ensure that the update to undo   *)
(* is the last one in its page.                                            *)
(*                                                                         *)
(* Further history variables follow the log on disk. There, the list of    *)
(* each key consists of its committed writes, followed by the writes of at *)
(* most one open transaction. Recovery would remove exactly the latter.    *)
(***************************************************************************)
EXTENDS WriteAheadLog

VARIABLES
  previous,                 \* previous[i]: the LSN that the page had before record i
  stack,                    \* stack[i]: the LSNs of the updates in the page after record i
  undoneAt,                 \* undoneAt[i]: the LSN of the record that undid update i, or 0
  link,                     \* link[i]: the undoNext of the transaction before record i
  latest,                   \* latest[i][k]: the LSN of the last change of k up to record i, or 0
  pending,                  \* pending[k]: the synced updates of k that recovery would undo
  open,                     \* open[k]: the number of these updates
  lastUpdate,               \* lastUpdate[k]: the LSN of the last synced update of k, or 0
  stored,                   \* stored[k]: the committed writers of k, in order
  done                      \* done[t]: the LSNs of the updates of t, once t has committed

auxVars     == <<previous, stack, undoneAt, link, latest>>
durableVars == <<pending, open, lastUpdate, stored, done>>

StackAt(i) == IF i = 0 THEN <<>> ELSE stack[i]

LatestAt(n, k) == IF n = 0 THEN 0 ELSE latest[n][k]

AuxInit == previous = <<>> /\ stack = <<>> /\ undoneAt = <<>> /\ link = <<>> /\ latest = <<>>

\* The value of a history variable after this step. A crash shortens it with the log.
Logged(old, entry) ==
  IF Len(log') > Len(log) THEN Append(old, entry)
  ELSE IF Len(log') < Len(log) THEN SubSeq(old, 1, Len(log')) ELSE old

AuxNext ==
  LET r      == log'[NextLsn]
      before == IF r.type = "Commit" THEN 0 ELSE buffer[r.key].lsn
  IN  /\ previous' = Logged(previous, before)
      /\ stack' = Logged(stack, IF r.type = "Update" THEN Append(StackAt(before), NextLsn)
                                ELSE WithoutLast(StackAt(before), 1))
      /\ undoneAt' =
           IF Len(log') > Len(log)
           THEN Append(IF r.type = "Compensation"
                       THEN [undoneAt EXCEPT ![undoNext[r.txn]] = NextLsn] ELSE undoneAt, 0)
           ELSE IF Len(log') < Len(log)
           THEN [i \in DOMAIN log' |-> IF undoneAt[i] > Len(log') THEN 0 ELSE undoneAt[i]]
           ELSE undoneAt
      /\ link' = Logged(link, undoNext[r.txn])
      /\ latest' = Logged(latest, [k \in Key |-> IF r.type # "Commit" /\ r.key = k THEN NextLsn
                                                 ELSE LatestAt(Len(log), k)])

Lsns         == [i \in DOMAIN log |-> i]
UpdatesOf(t) == SelectSeq(Lsns, LAMBDA i : log[i].type = "Update" /\ log[i].txn = t)

\* The list of k according to the log on disk, with its uncommitted writes.
WithOpen(k) == stored[k] \o [x \in 1..open[k] |-> log[lastUpdate[k]].txn]

DurableInit ==
  /\ pending = [k \in Key |-> {}] /\ open = [k \in Key |-> 0] /\ lastUpdate = [k \in Key |-> 0]
  /\ stored = [k \in Key |-> <<>>] /\ done = [t \in Txn |-> <<>>]

Commits(t) == synced' > synced /\ log[synced + 1].type = "Commit" /\ log[synced + 1].txn = t

DurableNext ==
  LET i == synced + 1
      r == log[i]
      Is(type, k) == synced' > synced /\ r.type = type /\ r.key = k
      Ends(k)     == open[k] > 0 /\ Commits(log[lastUpdate[k]].txn)
  IN  /\ pending' = [k \in Key |-> IF Is("Update", k) THEN pending[k] \cup {i}
                                   ELSE IF Is("Compensation", k) THEN pending[k] \ {link[i]}
                                   ELSE IF Ends(k) THEN {} ELSE pending[k]]
      /\ open' = [k \in Key |-> IF Is("Update", k) THEN open[k] + 1
                                ELSE IF Is("Compensation", k) THEN open[k] - 1
                                ELSE IF Ends(k) THEN 0 ELSE open[k]]
      /\ lastUpdate' = [k \in Key |-> IF Is("Update", k) THEN i ELSE lastUpdate[k]]
      /\ stored' = [k \in Key |-> IF Ends(k) THEN WithOpen(k) ELSE stored[k]]
      /\ done' = [t \in Txn |-> IF Commits(t) THEN UpdatesOf(t) ELSE done[t]]

History == AuxInit /\ DurableInit /\ [][AuxNext /\ DurableNext]_<<vars, auxVars, durableVars>>

ProofTypeOK ==
  /\ Len(previous) = Len(log) /\ Len(stack) = Len(log) /\ Len(undoneAt) = Len(log)
  /\ \A i \in DOMAIN log :
       /\ previous[i] \in 0 .. i - 1
       /\ undoneAt[i] \in 0 .. Len(log)
       /\ stack[i] \in Seq(1 .. i)
  /\ \A k \in Key : page[k].lsn <= synced /\ buffer[k].lsn <= Len(log)
  /\ Len(link) = Len(log) /\ Len(latest) = Len(log)
  /\ \A k \in Key : lastUpdate[k] \in 0..synced /\ (open[k] > 0 => lastUpdate[k] > 0)

IsUpdate(i)    == log[i].type = "Update"
IsChange(i, k) == log[i].type # "Commit" /\ log[i].key = k

\* The first n records do not undo update i.
IsLive(i, n) == undoneAt[i] = 0 \/ undoneAt[i] > n

\* The number of records that the state in memory reflects.
Known == IF phase \in {"run", "undo"} THEN Len(log) ELSE position

-----------------------------------------------------------------------------
(* The records of a transaction.                                           *)

\* A transaction logs its updates, and then commits or undoes them backwards.
RecordsAreOrdered ==
  \A i, j \in DOMAIN log : i < j /\ log[i].txn = log[j].txn =>
    /\ log[i].type # "Commit"
    /\ IsUpdate(j) => log[j].undoNext >= i
    /\ ~ IsUpdate(i) => log[j].type = "Compensation" /\ log[j].undoNext < log[i].undoNext

LinksAreUpdates ==
  \A i \in DOMAIN log : log[i].type # "Commit" =>
    LET next == log[i].undoNext
    IN  next < i /\ (next > 0 => IsUpdate(next) /\ log[next].txn = log[i].txn)

UndoingIsLogged ==
  \A i \in DOMAIN log : undoneAt[i] > 0 =>
    /\ IsUpdate(i) /\ undoneAt[i] > i
    /\ log[undoneAt[i]] = [log[i] EXCEPT !.type = "Compensation"]

CompensationsUndo ==
  \A i, j \in DOMAIN log :
    i < j /\ log[i].txn = log[j].txn /\ IsUpdate(i) /\ log[j].type = "Compensation" =>
      (IsLive(i, j) <=> i <= log[j].undoNext)

-----------------------------------------------------------------------------
(* The transaction table and the locks.                                    *)

PhasesFit ==
  /\ phase \in {"down", "redo"} => synced = Len(log)
  /\ phase = "down" => position = 0
  /\ phase # "run" => \A t \in Txn : status[t] \notin {"active", "committing"} /\ locks[t] = {}

RowsNameUpdates ==
  \A t \in Txn :
    /\ undoNext[t] <= Known
    /\ undoNext[t] > 0 <=> status[t] \in {"active", "aborting"}
    /\ undoNext[t] > 0 => IsUpdate(undoNext[t]) /\ log[undoNext[t]].txn = t

RowsFollowRecords ==
  \A i \in 1..Known :
    LET t == log[i].txn
    IN  /\ status[t] # "unused"
        /\ log[i].type = "Commit" => status[t] \in {"committing", "committed"}
        /\ log[i].type = "Compensation" =>
             status[t] \in {"aborting", "aborted"} /\ undoNext[t] <= log[i].undoNext
        /\ IsUpdate(i) /\ status[t] \notin {"committing", "committed"} =>
             (IsLive(i, Known) <=> i <= undoNext[t])
        /\ IsUpdate(i) /\ status[t] = "active" => i <= undoNext[t]

OpenAreLocked ==
  phase = "run" =>
    \A i \in DOMAIN log :
      IsUpdate(i) /\ status[log[i].txn] \in {"active", "committing", "aborting"} =>
        log[i].key \in locks[log[i].txn]

\* Another transaction updates a key only when the earlier update is undone or
\* committed.
WritersTakeTurns ==
  \A i, j \in DOMAIN log :
    /\ i < j /\ IsUpdate(i) /\ IsUpdate(j)
    /\ log[i].key = log[j].key /\ log[i].txn # log[j].txn /\ IsLive(i, j)
    => \E c \in 1..j : log[c].type = "Commit" /\ log[c].txn = log[i].txn

WritersTakeTurnsUses ==
  <<UndoingIsLogged, RowsNameUpdates, RowsFollowRecords, OpenAreLocked, AcknowledgedIsDurable>>

\* No live update of the same key follows the next one to undo.
UndoIsLast ==
  phase \in {"run", "undo"} =>
    \A t \in Txn, j \in DOMAIN log :
      0 < undoNext[t] /\ undoNext[t] < j /\ IsUpdate(j) /\ log[j].key = log[undoNext[t]].key =>
        undoneAt[j] > 0

LEMMA RowsNameUpdates /\ RowsFollowRecords /\ WritersTakeTurns => UndoIsLast

-----------------------------------------------------------------------------
(* Pages.                                                                  *)

\* The LSN is that of the last record for key k among the first n, or a later one.
IsCurrent(k, lsn, n) ==
  /\ lsn > 0 => IsChange(lsn, k)
  /\ \A i \in 1..n : IsChange(i, k) => i <= lsn

BuffersAreCurrent == \A k \in Key : IsCurrent(k, buffer[k].lsn, Known)
PagesAreOwn       == \A k \in Key : IsCurrent(k, page[k].lsn, 0)

ChangesAreLinked ==
  \A i \in DOMAIN log : log[i].type # "Commit" => IsCurrent(log[i].key, previous[i], i - 1)

StacksFollowRecords ==
  \A i \in DOMAIN log :
    stack[i] = IF IsUpdate(i) THEN Append(StackAt(previous[i]), i)
               ELSE WithoutLast(StackAt(previous[i]), 1)

StacksAscend ==
  \A i \in DOMAIN log : \A x, y \in DOMAIN stack[i] : x < y => stack[i][x] < stack[i][y]

StacksAreLive ==
  \A i \in DOMAIN log : log[i].type # "Commit" =>
    \A x \in DOMAIN stack[i] :
      IsUpdate(stack[i][x]) /\ log[stack[i][x]].key = log[i].key /\ IsLive(stack[i][x], i)

\* An update keeps the position that it got.
StacksAreComplete ==
  \A i, j \in DOMAIN log : j <= i /\ IsUpdate(j) /\ IsChange(i, log[j].key) /\ IsLive(j, i) =>
    Len(stack[j]) \in DOMAIN stack[i] /\ stack[i][Len(stack[j])] = j

\* The update that a step undoes is the top of its stack.
UndoIsTop ==
  phase \in {"run", "undo"} =>
    \A t \in Txn : undoNext[t] > 0 =>
      LET top == StackAt(buffer[log[undoNext[t]].key].lsn)
      IN  Len(top) > 0 /\ top[Len(top)] = undoNext[t]

LEMMA /\ UndoingIsLogged /\ RowsNameUpdates /\ RowsFollowRecords /\ UndoIsLast /\ BuffersAreCurrent
      /\ StacksAscend /\ StacksAreLive /\ StacksAreComplete
      => UndoIsTop

FitsStack(p) ==
  /\ Len(p.value) = Len(StackAt(p.lsn))
  /\ \A x \in DOMAIN p.value : p.value[x] = log[StackAt(p.lsn)[x]].txn

PagesFitStacks   == \A k \in Key \ torn : FitsStack(page[k])
BuffersFitStacks == \A k \in Key : FitsStack(buffer[k])

-----------------------------------------------------------------------------
(* The stack of an unlocked key lists its committed updates.               *)

IsUnlocked(k) == phase = "run" /\ \A t \in Txn : k \notin locks[t]

LiveIsDurable ==
  \A i \in DOMAIN log : IsUpdate(i) /\ IsUnlocked(log[i].key) =>
    (undoneAt[i] = 0 <=> IsDurable(log[i].txn))

LEMMA /\ RecordsAreOrdered /\ UndoingIsLogged /\ RowsNameUpdates /\ RowsFollowRecords
      /\ OpenAreLocked /\ AcknowledgedIsDurable
      => LiveIsDurable

Top(k) == StackAt(buffer[k].lsn)

\* The LSNs of the updates that ExactlyCommitted selects.
Selected(k) ==
  SelectSeq(SelectSeq([i \in DOMAIN log |-> i], LAMBDA i : IsUpdate(i) /\ IsDurable(log[i].txn)),
            LAMBDA i : log[i].key = k)

SelectedAreStacked ==
  \A k \in Key : IsUnlocked(k) => \A x \in DOMAIN Selected(k) :
    LET height == Len(stack[Selected(k)[x]])
    IN  height \in DOMAIN Top(k) /\ Top(k)[height] = Selected(k)[x]

StackedAreSelected ==
  \A k \in Key : IsUnlocked(k) =>
    \A y \in DOMAIN Top(k) : \E x \in DOMAIN Selected(k) : Selected(k)[x] = Top(k)[y]

\* Two ascending sequences with the same elements have no first difference.
\* Naming that position gives the solver the induction that it cannot do.
Differences(k) == {x \in DOMAIN Top(k) : x <= Len(Selected(k)) /\ Top(k)[x] # Selected(k)[x]}

FirstDifference(k) == CHOOSE x \in Differences(k) : \A y \in Differences(k) : x <= y

NoFirstDifference ==
  \A k \in Key : IsUnlocked(k) /\ Differences(k) # {} =>
    Top(k)[FirstDifference(k)] = Selected(k)[FirstDifference(k)]

NoDifferences == \A k \in Key : IsUnlocked(k) => Differences(k) = {}

\* The longer sequence would end with an element that the other lacks.
LastsAreShared ==
  \A k \in Key : IsUnlocked(k) =>
    /\ Top(k) # <<>> => \E x \in DOMAIN Selected(k) : Selected(k)[x] = Top(k)[Len(Top(k))]
    /\ Selected(k) # <<>> => \E y \in DOMAIN Top(k) : Top(k)[y] = Selected(k)[Len(Selected(k))]

StacksAreSelected == \A k \in Key : IsUnlocked(k) => Top(k) = Selected(k)

LEMMA BuffersAreCurrent /\ StacksAreComplete /\ LiveIsDurable => SelectedAreStacked
LEMMA UndoingIsLogged /\ BuffersAreCurrent /\ StacksAreLive /\ LiveIsDurable => StackedAreSelected
LEMMA StacksAscend /\ SelectedAreStacked /\ StackedAreSelected => NoFirstDifference
LEMMA NoFirstDifference => NoDifferences
LEMMA SelectedAreStacked /\ StackedAreSelected => LastsAreShared
LEMMA StacksAscend /\ NoDifferences /\ LastsAreShared => StacksAreSelected
LEMMA BuffersFitStacks /\ StacksAreSelected => ExactlyCommitted

Inductive ==
  /\ TypeOK /\ ProofTypeOK /\ PhasesFit /\ AcknowledgedIsDurable /\ HoldersAreOpen
  /\ RecordsAreOrdered /\ LinksAreUpdates /\ UndoingIsLogged /\ CompensationsUndo
  /\ RowsNameUpdates /\ RowsFollowRecords /\ OpenAreLocked /\ WritersTakeTurns /\ UndoIsLast
  /\ BuffersAreCurrent /\ PagesAreOwn /\ ChangesAreLinked
  /\ StacksFollowRecords /\ StacksAscend /\ StacksAreLive /\ StacksAreComplete /\ UndoIsTop
  /\ PagesFitStacks /\ BuffersFitStacks /\ LiveIsDurable
  /\ SelectedAreStacked /\ StackedAreSelected /\ NoFirstDifference /\ NoDifferences
  /\ LastsAreShared /\ StacksAreSelected

LEMMA RecordsAreOrdered => UndoneOnce

THEOREM Spec /\ History => [](Inductive /\ LogIsAhead /\ UndoneOnce /\ ExactlyCommitted)

-----------------------------------------------------------------------------
(* The log on disk determines the data that recovery would produce.        *)

DurableTypeOK ==
  /\ \A i \in DOMAIN log : link[i] \in 0 .. i - 1 /\ \A k \in Key : latest[i][k] \in 0..i
  /\ \A k \in Key : pending[k] \subseteq 1..synced
  /\ \A t \in Txn : \A x \in DOMAIN done[t] : done[t][x] \in 1..synced

\* A commit follows an update, and a compensation undoes exactly one.
RecordsHaveUpdates ==
  \A i \in DOMAIN log :
    /\ ~ IsUpdate(i) => link[i] > 0 /\ IsUpdate(link[i]) /\ log[link[i]].txn = log[i].txn
    /\ log[i].type = "Compensation" => undoneAt[link[i]] = i
    /\ undoneAt[i] > 0 => link[undoneAt[i]] = i

RecordsHaveUpdatesUses == <<RowsNameUpdates, RowsFollowRecords, UndoingIsLogged>>

LatestAreCurrent == \A n \in DOMAIN log, k \in Key : IsCurrent(k, latest[n][k], n)

PageAt(i) == [value |-> [x \in DOMAIN StackAt(i) |-> log[StackAt(i)[x]].txn], lsn |-> i]

PreviousIsLatest ==
  \A i \in DOMAIN log, k \in Key :
    IF IsChange(i, k) THEN latest[i][k] = i /\ previous[i] = LatestAt(i - 1, k)
    ELSE latest[i][k] = LatestAt(i - 1, k)

LEMMA LatestAreCurrent /\ ChangesAreLinked => PreviousIsLatest

\* Redo leads to the page of the last change, unless the page on disk is later.
RedoneRequires(k, n)  == k \in Key /\ n \in 0..synced
RedoneDecreases(k, n) == n
RedoneEquals(k, n)    == PageAt(IF Load(k).lsn > LatestAt(n, k) THEN Load(k).lsn ELSE LatestAt(n, k))

RedoneUses ==
  <<TypeOK, ProofTypeOK, DurableTypeOK, PagesAreOwn, PagesFitStacks, StacksFollowRecords,
    LatestAreCurrent, PreviousIsLatest>>

PendingAreLive ==
  \A k \in Key, i \in 1..synced :
    i \in pending[k] <=> IsUpdate(i) /\ log[i].key = k /\ IsLive(i, synced) /\ ~ IsDurable(log[i].txn)

PendingHaveOneOwner ==
  \A k \in Key : \A i \in pending[k] : lastUpdate[k] > 0 /\ log[i].txn = log[lastUpdate[k]].txn

OpenIsSize == \A k \in Key : open[k] = Cardinality(pending[k])

OpenMeansPending == \A k \in Key : open[k] >= 0 /\ (open[k] > 0 <=> pending[k] # {})

\* The effect of the next record that reaches the disk.
NextFitsPending ==
  synced < Len(log) =>
    LET i == synced + 1
        r == log[i]
    IN  /\ ~ IsDurable(r.txn)
        /\ r.type = "Update" => \A j \in pending[r.key] : log[j].txn = r.txn
        /\ r.type = "Compensation" => link[i] \in pending[r.key]
        /\ r.type = "Commit" =>
             \A j \in DOMAIN log : IsUpdate(j) /\ log[j].txn = r.txn => j \in pending[log[j].key]

LEMMA OpenIsSize => OpenMeansPending
LEMMA /\ PendingAreLive /\ RecordsHaveUpdates /\ RecordsAreOrdered /\ UndoingIsLogged
      /\ WritersTakeTurns
      => NextFitsPending

PendingAreLiveUses ==
  <<NextFitsPending, PendingHaveOneOwner, OpenMeansPending, RecordsHaveUpdates, UndoingIsLogged,
    RowsNameUpdates, RowsFollowRecords>>
PendingHaveOneOwnerUses == <<NextFitsPending>>

NextChangesSize ==
  \A k \in Key :
    /\ Cardinality(pending[k] \cup {synced + 1}) = open[k] + 1
    /\ synced < Len(log) /\ link[synced + 1] \in pending[k] =>
         Cardinality(pending[k] \ {link[synced + 1]}) = open[k] - 1

LEMMA OpenIsSize => NextChangesSize

OpenIsSizeUses == <<NextFitsPending, NextChangesSize>>

SyncedIsStored == \A k \in Key : PageAt(LatestAt(synced, k)).value = WithOpen(k)

NextChangesOpen ==
  \A k \in Key : synced < Len(log) /\ IsChange(synced + 1, k) =>
    /\ open[k] > 0 => log[lastUpdate[k]].txn = log[synced + 1].txn
    /\ ~ IsUpdate(synced + 1) => open[k] > 0
    /\ PageAt(synced + 1).value =
         IF IsUpdate(synced + 1) THEN Append(WithOpen(k), log[synced + 1].txn)
         ELSE WithoutLast(WithOpen(k), 1)

LEMMA /\ SyncedIsStored /\ NextFitsPending /\ PendingHaveOneOwner /\ OpenMeansPending
      /\ RecordsHaveUpdates /\ PreviousIsLatest /\ StacksFollowRecords
      => NextChangesOpen

SyncedIsStoredUses == <<NextChangesOpen, OpenMeansPending, PreviousIsLatest>>

ToUndoIsPending   == \A k \in Key : ToUndo(k) = pending[k]
ToUndoHasOpen     == \A k \in Key : Cardinality(ToUndo(k)) = open[k]
RecoveredIsStored == \A k \in Key : Recovered(k) = stored[k]

LEMMA PendingAreLive /\ RecordsAreOrdered /\ LinksAreUpdates /\ UndoingIsLogged /\ CompensationsUndo
        => ToUndoIsPending
LEMMA ToUndoIsPending /\ OpenIsSize => ToUndoHasOpen
LEMMA ToUndoHasOpen /\ SyncedIsStored /\ PagesAreOwn /\ LatestAreCurrent => RecoveredIsStored

-----------------------------------------------------------------------------
(* The writes of a committed transaction.                                  *)

DoneListsUpdates ==
  /\ \A t \in Txn :
       /\ done[t] # <<>> <=> IsDurable(t)
       /\ \A x \in DOMAIN done[t] : IsUpdate(done[t][x]) /\ log[done[t][x]].txn = t
       /\ \A x, y \in DOMAIN done[t] : x < y => done[t][x] < done[t][y]
  /\ \A i \in DOMAIN log : IsUpdate(i) /\ done[log[i].txn] # <<>> =>
       \E x \in DOMAIN done[log[i].txn] : done[log[i].txn][x] = i

DoneListsUpdatesUses == <<RecordsHaveUpdates, NextFitsPending, RowsFollowRecords>>

\* The LSNs of the updates of k by t, selected in one step and as DS!Times does.
IsWrite(i, t, k) == IsUpdate(i) /\ log[i].txn = t /\ log[i].key = k
Direct(t, k)     == SelectSeq(Lsns, LAMBDA i : IsWrite(i, t, k))
Counted(t, k)    ==
  LET places == SelectSeq([x \in DOMAIN WritesOf(t) |-> x], LAMBDA x : WritesOf(t)[x] = k)
  IN  [y \in DOMAIN places |-> UpdatesOf(t)[places[y]]]

\* Each of these pairs consists of ascending sequences with the same elements,
\* so the argument for StacksAreSelected shows that they are equal.
ForPairs(P(_, _)) ==
  \A t \in Txn : IsDurable(t) =>
    P(done[t], UpdatesOf(t)) /\ \A k \in Key : P(Counted(t, k), Direct(t, k))

Has(a, i)      == \E x \in DOMAIN a : a[x] = i
Ascends(a)     == \A x, y \in DOMAIN a : x < y => a[x] < a[y]
Unequal(a, b)  == {x \in DOMAIN a : x <= Len(b) /\ a[x] # b[x]}
Earliest(a, b) == CHOOSE x \in Unequal(a, b) : \A y \in Unequal(a, b) : x <= y

PairsAscend == ForPairs(LAMBDA a, b : Ascends(a) /\ Ascends(b))
PairsShare ==
  ForPairs(LAMBDA a, b : (\A x \in DOMAIN a : Has(b, a[x])) /\ (\A y \in DOMAIN b : Has(a, b[y])))
PairsShareEarliest ==
  ForPairs(LAMBDA a, b : Unequal(a, b) # {} =>
             Has(b, a[Earliest(a, b)]) /\ Has(a, b[Earliest(a, b)]))
PairsHaveNoEarliest ==
  ForPairs(LAMBDA a, b : Unequal(a, b) # {} =>
             a[Earliest(a, b)] <= b[Earliest(a, b)] /\ a[Earliest(a, b)] >= b[Earliest(a, b)])
PairsAgree == ForPairs(LAMBDA a, b : Unequal(a, b) = {})
PairsShareLasts ==
  ForPairs(LAMBDA a, b : (a # <<>> => Has(b, a[Len(a)])) /\ (b # <<>> => Has(a, b[Len(b)])))
PairsAreEqual == ForPairs(LAMBDA a, b : a = b)

LEMMA DoneListsUpdates => PairsAscend /\ PairsShare
LEMMA PairsShare => PairsShareEarliest /\ PairsShareLasts
LEMMA PairsAscend /\ PairsShareEarliest => PairsHaveNoEarliest
LEMMA PairsHaveNoEarliest => PairsAgree
LEMMA PairsAscend /\ PairsAgree /\ PairsShareLasts => PairsAreEqual

WritesAreDone == \A t \in Txn : WritesOf(t) = [x \in DOMAIN done[t] |-> log[done[t][x]].key]

TimesIsSize ==
  \A t \in Txn, k \in Key : IsDurable(t) =>
    DS!Times(k, WritesOf(t)) = Cardinality({i \in DOMAIN log : IsWrite(i, t, k)})

\* The next commit has exactly the pending updates of the keys that it owns.
CommitHasOpen ==
  synced < Len(log) /\ log[synced + 1].type = "Commit" =>
    \A k \in Key :
      LET t == log[synced + 1].txn
      IN  Cardinality({i \in DOMAIN log : IsWrite(i, t, k)}) =
            IF open[k] > 0 /\ log[lastUpdate[k]].txn = t THEN open[k] ELSE 0

LEMMA PairsAreEqual /\ DoneListsUpdates => WritesAreDone
LEMMA PairsAreEqual => TimesIsSize
LEMMA NextFitsPending /\ PendingAreLive /\ PendingHaveOneOwner /\ OpenIsSize => CommitHasOpen

\* The three parts of a step of DurableStore, in which t may commit.
KeepsOtherWrites == \A t \in Txn : ~ Commits(t) => WritesOf(t)' = WritesOf(t)
AddsWrites       == \A t \in Txn : Commits(t) => WritesOf(t) = <<>> /\ WritesOf(t)' # <<>>
AppliesWrites    ==
  /\ (\A t \in Txn : ~ Commits(t)) => stored' = stored
  /\ \A t \in Txn, k \in Key : Commits(t) =>
       stored'[k] = stored[k] \o [x \in 1..DS!Times(k, WritesOf(t))' |-> t]

OtherWritesStay  == [][KeepsOtherWrites]_vars
WritesAreAdded   == [][AddsWrites]_vars
WritesAreApplied == [][AppliesWrites]_vars

OtherWritesStayUses  == <<WritesAreDone, WritesAreDone'>>
WritesAreAddedUses   == <<NextFitsPending, WritesAreDone', DoneListsUpdates'>>
WritesAreAppliedUses == <<TimesIsSize', CommitHasOpen>>

CommitsOrStutters ==
  /\ (\A t \in Txn : ~ Commits(t)) => UNCHANGED DS!vars
  /\ \A t \in Txn : Commits(t) => DS!Commit(t, WritesOf(t)') /\ WritesOf(t)' \in Seq(Key)

OnlyCommitsCount == [][CommitsOrStutters]_vars

\* The contract of Redone needs these invariants in both states of a step.
Redoable ==
  /\ TypeOK /\ ProofTypeOK /\ DurableTypeOK /\ PagesAreOwn /\ PagesFitStacks
  /\ StacksFollowRecords /\ LatestAreCurrent /\ PreviousIsLatest

OnlyCommitsCountUses ==
  <<RecoveredIsStored, RecoveredIsStored', KeepsOtherWrites, AddsWrites, AppliesWrites,
    Redoable'>>
DurableStoreSpecUses == <<CommitsOrStutters, Redoable'>>

Durable ==
  /\ DurableTypeOK /\ RecordsHaveUpdates /\ LatestAreCurrent /\ PreviousIsLatest
  /\ PendingAreLive /\ PendingHaveOneOwner /\ OpenIsSize /\ OpenMeansPending /\ NextFitsPending
  /\ NextChangesSize /\ SyncedIsStored /\ NextChangesOpen
  /\ ToUndoIsPending /\ ToUndoHasOpen /\ RecoveredIsStored
  /\ DoneListsUpdates /\ PairsAscend /\ PairsShare /\ PairsShareEarliest /\ PairsHaveNoEarliest
  /\ PairsAgree /\ PairsShareLasts /\ PairsAreEqual /\ WritesAreDone
  /\ TimesIsSize /\ CommitHasOpen

THEOREM Spec /\ History =>
  /\ []Durable /\ OtherWritesStay /\ WritesAreAdded /\ WritesAreApplied
  /\ OnlyCommitsCount /\ DurableStoreSpec
=============================================================================
