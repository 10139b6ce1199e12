----------------------- MODULE WriteAheadLogInvariants ----------------------
(***************************************************************************)
(* Why WriteAheadLog is safe: pages, table and locks all follow from the   *)
(* log.  A mistake breaks these invariants when it is made, and not only   *)
(* after the next recovery.                                                *)
(***************************************************************************)
EXTENDS WriteAheadLog

\* How much of the log the memory reflects.
Reflected == IF phase \in {"run", "undo"} THEN Len(log) ELSE position

\* The page of k that the first n records make.
RECURSIVE Replayed(_, _)
Replayed(k, n) ==
  IF n = 0 THEN Empty
  ELSE IF log[n].type = "Commit" \/ log[n].key # k THEN Replayed(k, n - 1)
  ELSE [Apply(Replayed(k, n - 1), log[n], n) EXCEPT !.lsn = n]

\* Redo trusts the number on a page, so the page has exactly the records up to it.
DiskPagesAreReplays ==
  \A k \in Key \ torn : page[k].lsn <= synced /\ page[k] = Replayed(k, page[k].lsn)

\* During redo, a page that came from the disk may be further.
BuffersAreReplays ==
  \A k \in Key :
    /\ buffer[k].lsn <= Len(log)
    /\ buffer[k] = Replayed(k, IF buffer[k].lsn > Reflected THEN buffer[k].lsn ELSE Reflected)

PagesFollowLog == DiskPagesAreReplays /\ BuffersAreReplays

-----------------------------------------------------------------------------
RecordsOf(t, n) == {i \in 1..n : log[i].txn = t}
TypesOf(t, n)   == {log[i].type : i \in RecordsOf(t, n)}
Greatest(S)     == CHOOSE i \in S \cup {0} : \A j \in S : j <= i

\* The updates of t that the first n records neither commit nor compensate.
Pending(t, n) ==
  {i \in RecordsOf(t, n) :
     /\ log[i].type = "Update"
     /\ \A j \in RecordsOf(t, n) :
          j > i => log[j].type # "Commit" /\ log[j].undoNext >= i}

\* A transaction writes, and then commits or takes its updates back, the latest
\* first.  Each earlier record was checked when it was the last one.
RecordsAreChained ==
  log # <<>> =>
    LET r    == log[Len(log)]
        last == Greatest(Pending(r.txn, Len(log) - 1))
    IN  IF r.type = "Compensation"
        THEN last # 0 /\ r = [log[last] EXCEPT !.type = "Compensation"]
        ELSE /\ TypesOf(r.txn, Len(log) - 1) \subseteq {"Update"}
             /\ IF r.type = "Update" THEN r.undoNext = last ELSE last # 0

\* So a crash loses nothing of the table that redo cannot find again.
RowsAreOfRecords ==
  \A t \in Txn :
    /\ undoNext[t] = Greatest(Pending(t, Reflected))
    /\ LET types == TypesOf(t, Reflected)
       IN  status[t] \in IF types = {} THEN {"unused"}
                         ELSE IF "Commit" \in types THEN {"committing", "committed"}
                         ELSE IF undoNext[t] = 0 THEN {"aborted"}
                         ELSE IF "Compensation" \in types THEN {"aborting"}
                         ELSE {"active", "aborting"}
    /\ status[t] \in {"active", "committing"} => phase = "run"

TransactionsFollowLog == RecordsAreChained /\ RowsAreOfRecords

-----------------------------------------------------------------------------
\* An undo removes the last element, so nobody else may have appended one.
\* Recovery needs no locks, since it admits no writes.
UpdatesAreLocked ==
  \A t \in Txn :
    /\ \A u \in Txn \ {t} : locks[t] \cap locks[u] = {}
    /\ locks[t] = IF phase = "run" /\ status[t] \in {"active", "committing", "aborting"}
                  THEN {log[i].key : i \in {j \in RecordsOf(t, Len(log)) : log[j].type = "Update"}}
                  ELSE {}
=============================================================================
