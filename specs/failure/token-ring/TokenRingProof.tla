--------------------------- MODULE TokenRingProof ---------------------------
(***************************************************************************)
(* Proof that a legitimate ring stays legitimate until the next fault, and *)
(* has at most one token, for any number of nodes. The counters and the    *)
(* links form a line that begins at the bottom node and ends in the link   *)
(* to it. The ring is legitimate if the numbers change at most once along  *)
(* this line. A step of another node only moves or removes a change. The   *)
(* bottom node adds a change, but it does so only if both ends of the line *)
(* are equal, and then there was no change.                                *)
(***************************************************************************)
EXTENDS TokenRingInvariants

ASSUME Place \in [Node -> Nat]
ASSUME Node # {} /\ IsFiniteSet(Node)

-----------------------------------------------------------------------------
(* The ring. *)

\* Every place has a node, so every node has a successor and a predecessor.
SuccessorExists == \A p \in Node : \E q \in Node : Place[q] = (Place[p] + 1) % Size

PredecessorExists ==
  \A p \in Node : \E q \in Node : Place[q] = IF Place[p] = 0 THEN Size - 1 ELSE Place[p] - 1

\* The remainder differs from the next place only at the end of the ring.
AfterIsNext ==
  \A p \in Node :
    /\ After[p] \in Node
    /\ Place[After[p]] = IF Place[p] = Size - 1 THEN 0 ELSE Place[p] + 1

\* Different nodes have different places, so a node follows its predecessor.
AfterIsOnto == \A p \in Node : \E q \in Node : After[q] = p

\* So Before is the inverse of After.
Neighbours ==
  /\ \A p \in Node : After[p] \in Node /\ Before[p] \in Node
  /\ \A p, q \in Node : q = Before[p] => After[q] = p
  /\ \A p, q \in Node : q = After[p] => Before[q] = p

LEMMA TypeOK => SuccessorExists /\ PredecessorExists
LEMMA SuccessorExists => AfterIsNext
LEMMA PredecessorExists /\ AfterIsNext => AfterIsOnto
LEMMA SuccessorExists /\ AfterIsNext /\ AfterIsOnto => Neighbours

-----------------------------------------------------------------------------
(* Legitimate states. *)

\* The nodes for which the number changes where their link begins, and those for
\* which it changes where their link ends.
AtLinks == {p \in Node : OnLink(p) # counter[Before[p]]}
AtNodes == {p \in Node : ~ IsBottom(p) /\ OnLink(p) # counter[p]}

\* This restates Legitimate without counting.
HasOneChange ==
  /\ \A p, q \in AtLinks : p = q
  /\ \A p, q \in AtNodes : p = q
  /\ AtLinks = {} \/ AtNodes = {}

\* A finite set shrinks if an element is removed.
RestIsSmaller ==
  /\ \A p \in AtLinks : Cardinality(AtLinks \ {p}) < Cardinality(AtLinks)
  /\ \A p \in AtNodes : Cardinality(AtNodes \ {p}) < Cardinality(AtNodes)

LegitimateHasOneChange == Legitimate => HasOneChange
OneChangeIsLegitimate  == HasOneChange => Legitimate

LEMMA TypeOK => RestIsSmaller /\ OneChangeIsLegitimate
LEMMA RestIsSmaller => LegitimateHasOneChange

\* The nodes whose counter differs from that of b, and the first and last of them.
Others(b) == {p \in Node : counter[p] # counter[b]}
First(b)  == CHOOSE p \in Others(b) : \A q \in Others(b) : Place[p] <= Place[q]
Last(b)   == CHOOSE p \in Others(b) : \A q \in Others(b) : Place[p] >= Place[q]

\* The bottom node's number occurs before the first other counter, and again
\* after the last one.
OthersHaveEnds ==
  \A b \in Node : IsBottom(b) /\ Others(b) # {} =>
    /\ \E p \in Others(b) : p = First(b) /\ Before[p] \notin Others(b)
    /\ \E p \in Others(b) : p = Last(b) /\ After[p] \notin Others(b)

\* If the bottom node holds a token, both of these ends would be changes.
BottomFindsNoOthers ==
  \A b \in Node : IsBottom(b) /\ Holds(b) /\ HasOneChange => Others(b) = {}

\* A link with another number would also have a change at each of its ends.
BottomFindsNoChange ==
  \A b \in Node : IsBottom(b) /\ Holds(b) /\ HasOneChange =>
    \A p \in Node : counter[p] = counter[b] /\ OnLink(p) = counter[b]

LEMMA Neighbours /\ AfterIsNext => OthersHaveEnds
LEMMA Neighbours /\ OthersHaveEnds => BottomFindsNoOthers
LEMMA Neighbours /\ BottomFindsNoOthers => BottomFindsNoChange

\* Any other node holds a token only if the number changes at that node.
LEMMA LegitimateHasOneChange /\ BottomFindsNoChange => LegitimateIsExclusive

\* Only the bottom node adds a change, and it does so only if there is none.
KeepsOneChange  == HasOneChange => HasOneChange' \/ Fault
OneChangeIsKept == [][KeepsOneChange]_vars

OneChangeIsKeptUses == <<Neighbours, BottomFindsNoChange>>
ClosureUses == <<Neighbours, KeepsOneChange, LegitimateHasOneChange, OneChangeIsLegitimate'>>

\* Closure excuses every step that looks like a fault. No step of a node does,
\* because a node changes its counter only when it takes a message.
NodesMakeNoFault == [][Fault => \A p \in Node : ~ (Tell(p) \/ Hear(p))]_vars

NodesMakeNoFaultUses == <<Neighbours>>

TypeOKUses == <<Neighbours>>

THEOREM Spec => /\ [](TypeOK /\ LegitimateIsExclusive)
                /\ OneChangeIsKept /\ Closure /\ NodesMakeNoFault

\* The safety part of OneTokenSpec. It allows any set of holders, because a fault
\* may create tokens. The substance of that problem is its liveness.
HoldersAreNodes == T!Init
OneTokenSafety  == []HoldersAreNodes

LEMMA Neighbours => HoldersAreNodes

THEOREM Spec => OneTokenSafety

ThreePlaces == [n1 |-> 0, n2 |-> 1, n3 |-> 2]
=============================================================================
