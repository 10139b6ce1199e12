--------------- MODULE SerializableSnapshotIsolationInvariants --------------
(***************************************************************************)
(* The marks follow from the committed transactions.  A wrong step breaks  *)
(* this before further transactions close a cycle.                         *)
(***************************************************************************)
EXTENDS SerializableSnapshotIsolation, SnapshotIsolationInvariants

\* The commits of others that have replaced a version that t has read.
Replacers(t) ==
  {NextWrite(r.key, r.from) : r \in reads[t]} \ {Never, commitTime[t]}

\* Every reader leaves its mark, and none lowers that of another.
ReadersAreMarked ==
  \A k \in Key :
    LET times == {commitTime[t] : t \in {u \in Committed : HasRead(u, k)}}
    IN  lastRead[k] \in times \cup {0} /\ \A n \in times : n <= lastRead[k]

\* A writer notes the first commit that it has missed, and the note stays.
ConflictsAreMarked ==
  \A t \in Writers :
    outConflict[commitTime[t]] =
      Earliest({n \in Replacers(t) : n < commitTime[t]})

\* Of a pivot and a transaction that misses it, the later one is refused.
NoPivotIsMissed ==
  \A t \in Committed : \A n \in Replacers(t) :
    outConflict[n] \notin 1..commitTime[t]

MarksMatchCommits ==
  /\ StoreMatchesCommits
  /\ ReadersAreMarked /\ ConflictsAreMarked /\ NoPivotIsMissed
=============================================================================
