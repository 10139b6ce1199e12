------------------------ MODULE ReconcilerInvariants ------------------------
(***************************************************************************)
(* Why a write that is decided on a stale cache is still right.  These     *)
(* invariants need no history, so every model can check them.              *)
(***************************************************************************)
EXTENDS Reconciler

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

Copies ==
  {cache} \cup
  {m.contents : m \in {n \in msgs : n.type \in {"Snapshot", "Listing"}}}

IsFree(i, c) == \A k \in c.children : k.index # i

\* A copy is an earlier state of the store, which its revision identifies.
CopiesAreEarlier ==
  \A c \in Copies :
    /\ c.revision < store.revision \/ c = store
    /\ c.generation <= store.generation
    /\ c.generation = store.generation => c.desired = store.desired

ShowsWritesFrom(revision) ==
  \A c \in Copies : c.revision >= revision =>
    /\ c.generation >= store.observed
    /\ \A k \in store.children : ~ IsFree(k.index, c)

\* The last answer names a revision from which copies show all writes, and the
\* controller waits for such a copy.
AwaitedShowsWrites ==
  /\ \A m \in msgs :
       /\ m.type = "Done" /\ m.call = served => ShowsWritesFrom(m.revision)
       /\ m.type = "Listing" /\ m.call = served =>
            ShowsWritesFrom(m.contents.revision)
  /\ phase = "idle" =>
       ShowsWritesFrom(IF expected > cache.revision THEN expected ELSE cache.revision)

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

WritesAreInformed ==
  /\ CallsAreOrdered /\ OneWritePending /\ CopiesAreEarlier /\ AwaitedShowsWrites
  /\ CreatesAreFree /\ WritesFollowWish /\ UidsAreUnique

=============================================================================
