--------------------- MODULE ConsistentHashingInvariants --------------------
(***************************************************************************)
(* What the table, the owners and the copies of ConsistentHashing stand    *)
(* for.  Nothing here uses Lookup, so a mistake in it cannot hide itself.  *)
(***************************************************************************)
EXTENDS ConsistentHashing

\* Also a point that owns nothing now: it will when its neighbour leaves.
RingHasAllPoints == ring = {x \in Point : x.at \in points[x.node]}

\* A key at a point belongs to the first node there, and any other key to the owner
\* of the next one.
OwnerIsNextOnRing ==
  \A k \in Key :
    LET here == {n \in Node : k \in points[n]}
    IN  IF here = {} THEN owner[k] = owner[(k + 1) % Size]
        ELSE owner[k] \in here /\ \A n \in here : Rank[owner[k]] <= Rank[n]

\* One change is prepared at a time.
OneSpareCopy == \A k \in Key : \A m, n \in data[k] \ {owner[k]} : m = n

Inv == RingHasAllPoints /\ OwnerIsNextOnRing /\ OneSpareCopy

\* A switch moves no data: the new owner had it before, and all others drop it.
CopiedBeforeSwitch ==
  points' # points => \A k \in Key : owner'[k] \in data[k] /\ data'[k] = {owner'[k]}

\* The hash of a member does not change.
PointsStay == \A n \in members : points'[n] \in {points[n], {}}

StepsHaveCauses == [][CopiedBeforeSwitch /\ PointsStay]_vars
=============================================================================
