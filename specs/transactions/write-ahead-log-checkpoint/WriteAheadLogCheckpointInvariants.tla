------------------ MODULE WriteAheadLogCheckpointInvariants -----------------
(***************************************************************************)
(* Why WriteAheadLogCheckpoint is safe: what is in memory follows from the *)
(* disk and the log.  A mistake breaks these invariants when it is made,   *)
(* and not only after the next checkpoint and crash.                       *)
(***************************************************************************)
EXTENDS WriteAheadLogCheckpoint

ChangesOf(k) == {i \in Kept : IsChange(At(i)) /\ At(i).key = k}

\* Redo with the tables T finds all that the pages on disk lack of the records
\* up to n, and begins each page at an image, since a dirty page may be torn.
Covers(T, n) ==
  \A k \in Key :
    /\ T.recLsn[k] # 0 => T.recLsn[k] \in ChangesOf(k) /\ At(T.recLsn[k]).image # <<>>
    /\ IF k \in torn THEN T.recLsn[k] # 0
       ELSE \A i \in ChangesOf(k) : page[k].lsn < i /\ i <= n => T.recLsn[k] \in 1..i

DirtyPagesAreKnown ==
  /\ Covers(Analysed, synced)
  /\ phase \in {"run", "redo", "undo"} => Covers(tables, LastLsn)

\* A page in memory is the one on disk with the records since.
BufferIsRedone ==
  CASE IsUpToDate         -> buffer = Repeated(page, tables, truncated + 1, LastLsn)
    [] phase = "redo"     -> /\ truncated <= position
                             /\ \A k \in Key \ torn :
                                  buffer[k] = Repeated(page, tables, truncated + 1, position)[k]
                             /\ \A k \in Key : \A i \in ChangesOf(k) :
                                  tables.recLsn[k] <= i /\ i <= position => i <= buffer[k].lsn
    [] phase = "analysis" -> buffer = page
    [] OTHER              -> TRUE

PagesFollowLog == DirtyPagesAreKnown /\ BufferIsRedone

-----------------------------------------------------------------------------
\* Analysis of the whole log would find the table of transactions.
RowsAreAnalysed ==
  CASE phase = "down"     -> tables = NoTables
    [] phase = "analysis" -> tables = Noted(Saved, master + 1, position)
    [] OTHER              -> tables.txns = Noted(Saved, master + 1, LastLsn).txns

\* Truncation relies on first to bound the undo.
RowsSpanUpdates ==
  IsUpToDate =>
    \A t \in Txn :
      IF status[t] \in {"active", "aborting"}
      THEN /\ UndoNext(t) # 0
           /\ tables.txns[t].first = Min(Chain(UndoNext(t)))
           /\ \A i \in Chain(UndoNext(t)) : At(i).txn = t
      ELSE tables.txns[t] = NoRow

\* An undo removes the last element, so nobody else may have appended one.
UpdatesAreLocked ==
  \A t \in Txn :
    IF phase = "run"
    THEN /\ \A i \in Chain(UndoNext(t)) : At(i).key \in locks[t]
         /\ \A u \in Txn \ {t} : locks[t] \cap locks[u] = {}
         /\ (locks[t] = {}) = (status[t] = "unused")
    ELSE locks[t] = {} /\ (status[t] # "unused" => phase = "undo" /\ status[t] = "aborting")

TransactionsFollowLog == RowsAreAnalysed /\ RowsSpanUpdates /\ UpdatesAreLocked

-----------------------------------------------------------------------------
\* From the copy on, a recovery could begin at the checkpoint under way.
CheckpointIsUsable ==
  IF checkpoint.stage = "none" THEN checkpoint = NoCheckpoint
  ELSE /\ IsUpToDate
       /\ checkpoint.begin \in Kept /\ master < checkpoint.begin
       /\ At(checkpoint.begin).type = "BeginCheckpoint"
       /\ checkpoint.stage # "begun" =>
            \A T \in {Noted(checkpoint.tables, checkpoint.begin + 1, LastLsn)} :
              T.txns = tables.txns /\ Covers(T, LastLsn)
=============================================================================
