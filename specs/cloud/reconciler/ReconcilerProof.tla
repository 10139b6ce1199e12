--------------------------- MODULE ReconcilerProof --------------------------
(***************************************************************************)
(* No child is created twice, for any number of replicas, however stale    *)
(* the cache.  The controller has one write under way at a time, and       *)
(* decides on the next only from a copy that shows its last one.  Nobody   *)
(* else adds children, so an index that is free in such a copy is free in  *)
(* the store.                                                              *)
(***************************************************************************)
EXTENDS Reconciler

ASSUME MaxReplicas \in Nat /\ Image \subseteq Nat

VARIABLE written   \* the revision of the controller's last accepted write

HistoryInit == written = 0
HistoryNext ==
  written' = IF served' # served /\ store'.revision # store.revision
             THEN store'.revision ELSE written
History == HistoryInit /\ [][HistoryNext]_<<vars, written>>

HistoryTypeOK == written \in 0..store.revision

IsPending(m) == IsWrite(m) /\ IsNew(m)

\* Calls are numbered in order, and the controller is idle only after the
\* answer to its last one.
CallsAreOrdered ==
  /\ served <= call
  /\ phase = "idle" => served = call
  /\ \A m \in msgs :
       /\ m.type # "Snapshot" => m.call <= call
       /\ m.type \in {"Done", "Listing"} => m.call <= served

\* It writes only when idle.  Any later call that is served voids the write.
OneWritePending ==
  \A m \in msgs : IsPending(m) =>
    /\ m.call = served + 1
    /\ \A n \in msgs : n.type \in {"Update", "Delete"} /\ n.call = m.call =>
         n.type = m.type /\ n.child = m.child

\* The answer to the last call tells a revision that includes the last write.
WaitsForOwnWrite ==
  /\ \A m \in msgs :
       /\ m.type = "Done" /\ m.call = served => written <= m.revision
       /\ m.type = "Listing" /\ m.call = served =>
            written <= m.contents.revision
  /\ phase = "idle" => written <= expected \/ written <= cache.revision

Copies ==
  {cache} \cup
  {m.contents : m \in {n \in msgs : n.type \in {"Snapshot", "Listing"}}}

\* A copy is an earlier state of the store, and each wish has its generation.
CopiesArePast ==
  /\ store.observed <= store.generation
  /\ store.generation = 0 => store.desired = Nothing
  /\ written = 0 => store.observed = 0 /\ store.children = {}
  /\ \A c \in Copies :
       /\ c.revision <= store.revision /\ c.generation <= store.generation
       /\ c.generation = store.generation => c.desired = store.desired
       /\ c.revision >= written => c.generation >= store.observed

IsFree(i, c) == \A k \in c.children : k.index # i

\* Since the last write, children have only been edited or evicted.
FreshCopiesShowAll ==
  \A c \in Copies, k \in store.children :
    c.revision >= written => ~ IsFree(k.index, c)

\* A write is decided on such a copy, and no other is accepted before it.
CreatesAreFree ==
  \A m \in msgs : m.type = "Create" /\ IsNew(m) => IsFree(m.index, store)

\* It follows the wish of that copy's generation.
WritesFollowWish ==
  \A m \in msgs : IsPending(m) =>
    /\ m.generation \in store.observed..store.generation
    /\ m.generation = store.generation =>
         /\ m.type = "Create" => AsWished(m)
         /\ m.type # "Create" => ~ AsWished(m.child)
         /\ m.type = "Update" => AsWished([m.child EXCEPT !.image = m.image])

\* Uids and versions are revisions, and no revision is used twice.
UidsAreUnique ==
  \A k \in store.children :
    /\ k.uid <= store.revision /\ k.version <= store.revision
    /\ \A j \in store.children : j.uid = k.uid => j = k

Inv ==
  /\ TypeOK /\ HistoryTypeOK /\ CallsAreOrdered /\ OneWritePending
  /\ WaitsForOwnWrite /\ CopiesArePast /\ FreshCopiesShowAll
  /\ CreatesAreFree /\ WritesFollowWish /\ UidsAreUnique

THEOREM Spec /\ History => /\ [](Inv /\ NothingTwice)
                           /\ ServedInOrder /\ NeverOlderGeneration
                           /\ NoBlindWrite /\ SparesWanted
                           /\ DesiredStateSpec
=============================================================================
