---------------------- MODULE TwoPhaseLockingInvariants ---------------------
(***************************************************************************)
(* How the locks protect the data.  A wrong step breaks this before a      *)
(* second transaction uses the gap, and before either commits.             *)
(***************************************************************************)
EXTENDS TwoPhaseLocking

\* The end of a transaction frees its locks and its place in a queue.
OnlyActiveLock ==
  \A k \in Key : \A t \in Holders(k) \cup Waiters(k) : status[t] = "active"

\* A holder asks only for more, so a grant never weakens a lock.
HoldersOnlyUpgrade ==
  \A k \in Key : \A r \in Range(queue[k]) : r.txn \in Holders(k) =>
    lock[k][r.txn] = "shared" /\ r.mode = "exclusive"

\* A reader keeps its lock, so nobody else has committed the key since.
ReadsAreLocked ==
  \A t \in Txn \ Committed : \A r \in seen[t] :
    t \in Holders(r.key) /\ r.value = CommittedValue(r.key)

\* A writer keeps its lock, so only the last write can be undone.
WritesAreLocked ==
  \A k \in Key : \A i \in DOMAIN store[k] :
    LET t == store[k][i]
    IN  t \notin Committed =>
          i = Len(store[k]) /\ t \in Holders(k) /\ lock[k][t] = "exclusive"

\* A lock is granted together with its read or write.
LocksWereUsed ==
  \A k \in Key : \A t \in Holders(k) :
    IF lock[k][t] = "shared" THEN \E r \in seen[t] : r.key = k
    ELSE t \in Range(store[k])

LocksMatchData ==
  /\ OnlyActiveLock /\ HoldersOnlyUpgrade
  /\ ReadsAreLocked /\ WritesAreLocked /\ LocksWereUsed
=============================================================================
