--------------------- MODULE SnapshotIsolationInvariants --------------------
(***************************************************************************)
(* The clock and the versions follow from the committed transactions.  A   *)
(* wrong step breaks this before anybody reads the wrong version.          *)
(***************************************************************************)
EXTENDS SnapshotIsolation

Writers == {t \in Committed : writes[t] # {}}

Earliest(times) ==
  IF times = {} THEN Never ELSE CHOOSE n \in times : \A m \in times : n <= m

\* When the version of k from this time was replaced, or Never.
NextWrite(k, from) == Earliest({n \in WriteTimes(k) : n > from})

\* Each commit with writes takes the next time; a reader stays at its snapshot.
ClockCountsWriters ==
  /\ {commitTime[t] : t \in Writers} = 1..clock
  /\ Cardinality(Writers) = clock
  /\ \A t \in Committed :
       IF t \in Writers THEN commitTime[t] > snapshot[t]
       ELSE commitTime[t] = snapshot[t]

\* A version lasts from one write to the next, and the last one is kept.
VersionsSpanWrites ==
  \A k \in Key :
    /\ \E v \in versions[k] : v.until = Never
    /\ \A v \in versions[k] :
         v.from \in WriteTimes(k) /\ v.until = NextWrite(k, v.from)

\* Only an open transaction reads and writes, and an abort discards both.
OthersLeaveNothing ==
  \A t \in Txn \ (Open \cup Committed) : reads[t] = {} /\ writes[t] = {}

StoreMatchesCommits ==
  ClockCountsWriters /\ VersionsSpanWrites /\ OthersLeaveNothing
=============================================================================
