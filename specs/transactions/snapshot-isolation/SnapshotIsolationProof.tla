----------------------- MODULE SnapshotIsolationProof -----------------------
(***************************************************************************)
(* Proof that every transaction reads from a consistent snapshot and that  *)
(* no update is lost, for any number of transactions and keys. Each        *)
(* version of a key lasts from one committed write of that key to the      *)
(* next. A commit gets a time that is later than every snapshot, so it     *)
(* cannot change what an open transaction sees.                            *)
(***************************************************************************)
EXTENDS SnapshotIsolationInvariants

\* Every key has a latest version, because only replaced versions are reclaimed.
LatestExists == \A k \in Key : \E v \in versions[k] : v.until = Never

\* A version begins with a committed write of its key. The next committed write
\* of the key ends the version.
VersionsFollowWrites ==
  \A k \in Key : \A v \in versions[k] :
    /\ v.from \in WriteTimes(k)
    /\ v.until # Never => v.from < v.until /\ v.until \in WriteTimes(k)
    /\ \A u \in Committed :
         k \in writes[u] /\ commitTime[u] > v.from =>
           v.until # Never /\ v.until <= commitTime[u]

\* A writer commits at a new time. A transaction without writes takes the time
\* of its snapshot.
CommitsFollowSnapshots ==
  \A t \in Committed :
    IF writes[t] = {} THEN commitTime[t] = snapshot[t] ELSE commitTime[t] > snapshot[t]

\* A transaction begins with the latest versions. A version is not reclaimed
\* while an open transaction can see it.
VisibleIsKept ==
  \A t \in Open, k \in Key : \E v \in versions[k] : IsVisible(v, snapshot[t])

Inv ==
  /\ TypeOK /\ LatestExists /\ OthersLeaveNothing /\ CommitsFollowSnapshots
  /\ VersionsFollowWrites /\ VisibleIsKept /\ ConsistentSnapshot
  /\ FirstCommitterWins

LEMMA VersionsFollowWrites /\ VisibleIsKept => SnapshotsKept

\* Of two writers of a key, the later one has the write of the earlier one in
\* its snapshot. So the two cannot have read the same version.
LEMMA CommitsFollowSnapshots /\ ConsistentSnapshot /\ FirstCommitterWins => NoLostUpdate

THEOREM Spec =>
  [](Inv /\ SnapshotsKept /\ NoLostUpdate) /\ FreshSnapshot /\ NoNeedlessRefusal

-----------------------------------------------------------------------------
(* The protocol solves SnapshotStore. *)

\* The transaction that last wrote key k up to a time, if there is one.
LastWriter(k, time) ==
  {u \in Committed :
     /\ k \in writes[u] /\ commitTime[u] <= time
     /\ \A w \in Committed :
          k \in writes[w] /\ commitTime[w] <= time => commitTime[w] <= commitTime[u]}

Stored == [k \in Key |-> LastWriter(k, clock)]
Copies == [t \in Txn |-> [k \in Key |-> IF t \in Open THEN LastWriter(k, snapshot[t]) ELSE {}]]

\* Stored and Copies are the expressions that SS substitutes for `store` and `copy`.
StoredIsLatest == \A k \in Key : Stored[k] = ValueOf(k, Latest(k).from)
CopiesAreSnapshots == \A t \in Open, k \in Key : Copies[t][k] = ValueAt(k, snapshot[t])

LEMMA LatestExists /\ CommitsFollowSnapshots /\ VersionsFollowWrites => StoredIsLatest
LEMMA CommitsFollowSnapshots /\ SnapshotsKept => CopiesAreSnapshots

CopiesAreSnapshotsUses == <<SnapshotsKept>>

\* A commit gets a new time, so it changes only the last writers of its own keys,
\* and no snapshot. It has checked that these keys are as in its snapshot.
CommitsWriteLast ==
  \A t \in Open \cap Committed', k \in Key :
    /\ \A u \in Open : LastWriter(k, snapshot[u])' = LastWriter(k, snapshot[u])
    /\ \A from \in Time : ValueOf(k, from)' = ValueOf(k, from)
    /\ k \notin writes[t] => Stored'[k] = Stored[k]
    /\ k \in writes[t] => Stored'[k] = {t} /\ Stored[k] = LastWriter(k, snapshot[t])

OnlyCommitsWrite == [][CommitsWriteLast]_status

ByWriters == INSTANCE SnapshotStore WITH
  store <- Stored, copy <- Copies,
  reads <- [t \in Txn |-> {[key |-> r.key, value |-> ValueOf(r.key, r.from)] : r \in reads[t]}]

\* This is SnapshotStoreSpec, with expressions that need no CHOOSE.
SnapshotStoreSafety == [](StoredIsLatest /\ CopiesAreSnapshots) /\ ByWriters!Spec

SnapshotStoreSafetyUses ==
  <<CommitsWriteLast, OthersLeaveNothing, CommitsFollowSnapshots, VersionsFollowWrites>>

THEOREM Spec => OnlyCommitsWrite /\ SnapshotStoreSafety
=============================================================================
