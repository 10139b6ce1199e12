--------------------------- MODULE ReconcilerProof --------------------------
(***************************************************************************)
(* No child is created twice, for any number of replicas, however stale    *)
(* the cache.  The controller has one write under way at a time, and       *)
(* decides on the next only from a copy that shows its last one.  Nobody   *)
(* else adds children, so an index that is free in such a copy is free in  *)
(* the store.                                                              *)
(***************************************************************************)
EXTENDS ReconcilerInvariants

ASSUME MaxReplicas \in Nat /\ Image \subseteq Nat

VARIABLE written   \* the revision of the controller's last accepted write

HistoryInit == written = 0
HistoryNext ==
  written' = IF served' # served /\ store'.revision # store.revision
             THEN store'.revision ELSE written
History == HistoryInit /\ [][HistoryNext]_<<vars, written>>

HistoryTypeOK == written \in 0..store.revision

\* The answer to the last call tells a revision that includes the last write.
WaitsForOwnWrite ==
  /\ \A m \in msgs :
       /\ m.type = "Done" /\ m.call = served => written <= m.revision
       /\ m.type = "Listing" /\ m.call = served =>
            written <= m.contents.revision
  /\ phase = "idle" => written <= expected \/ written <= cache.revision

\* A copy is an earlier state of the store, and each wish has its generation.
CopiesArePast ==
  /\ store.observed <= store.generation
  /\ store.generation = 0 => store.desired = Nothing
  /\ written = 0 => store.observed = 0 /\ store.children = {}
  /\ \A c \in Copies :
       /\ c.revision <= store.revision /\ c.generation <= store.generation
       /\ c.generation = store.generation => c.desired = store.desired
       /\ c.revision >= written => c.generation >= store.observed

\* Since the last write, children have only been edited or evicted.
FreshCopiesShowAll ==
  \A c \in Copies, k \in store.children :
    c.revision >= written => ~ IsFree(k.index, c)

Inv ==
  /\ TypeOK /\ HistoryTypeOK /\ CallsAreOrdered /\ OneWritePending
  /\ WaitsForOwnWrite /\ CopiesArePast /\ FreshCopiesShowAll
  /\ CreatesAreFree /\ WritesFollowWish /\ UidsAreUnique

THEOREM Spec /\ History => /\ [](Inv /\ NothingTwice)
                           /\ ServedInOrder /\ NeverOlderGeneration
                           /\ NoBlindWrite /\ SparesWanted
                           /\ DesiredStateSpec
=============================================================================
