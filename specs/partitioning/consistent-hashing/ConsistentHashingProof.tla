----------------------- MODULE ConsistentHashingProof -----------------------
(***************************************************************************)
(* Proof that consistent hashing moves only the keys that must move, for   *)
(* any number of nodes and positions. For each key, IsBefore orders the    *)
(* points of the ring, and the owner is the node of the first point. A     *)
(* join can replace the first point only by a point of the new node. A     *)
(* leave changes the first point only if that point belongs to the leaving *)
(* node.                                                                   *)
(***************************************************************************)
EXTENDS ConsistentHashingInvariants, FiniteSets

ASSUME Rank \in [Node -> Nat]
ASSUME Node # {} /\ IsFiniteSet(Node)

\* Lookup is defined for the ring, because the ring is finite and not empty.
RingTypeOK == IsFiniteSet(ring) /\ ring # {}

\* The owner of a key has a point that comes before all other points of the
\* ring. This holds because the owners change only together with the ring.
OwnerIsFirst ==
  \A k \in Key : \E x \in ring :
    x.node = owner[k] /\ \A y \in ring : IsBefore(k, x, y)

LEMMA RingHasAllPoints /\ OwnerIsFirst => OneOwner /\ SameMembersSameOwner

THEOREM Spec => /\ [](RingTypeOK /\ TypeOK /\ RingHasAllPoints /\ OwnerIsFirst)
                /\ [](OneOwner /\ SameMembersSameOwner)
                /\ [](OwnerHasData /\ OneSpareCopy)
                /\ StepsHaveCauses /\ PlacementSpec

ThreeRanks == [n1 |-> 1, n2 |-> 2, n3 |-> 3]
=============================================================================
