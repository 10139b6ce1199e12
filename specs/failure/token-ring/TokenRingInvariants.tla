------------------------- MODULE TokenRingInvariants ------------------------
(***************************************************************************)
(* Faults can put any numbers on a TokenRing, so little is true of every   *)
(* state.  Most of what makes the ring recover is true of every step.      *)
(***************************************************************************)
EXTENDS TokenRing

\* A node hears only the one before it.
MessagesFollowRing ==
  \A p, q \in Node : \A i \in DOMAIN msgs[p][q] :
    /\ Place[q] = (Place[p] + 1) % Size
    /\ msgs[p][q][i].from = p /\ msgs[p][q][i].to = q

\* That is what makes a legitimate state worth reaching.
LegitimateIsExclusive == Legitimate => Cardinality({p \in Node : Holds(p)}) <= 1

Inv == MessagesFollowRing /\ LegitimateIsExclusive

\* A link keeps its order, and gets no number but that of its sender.
LinksAreQueues ==
  \A p \in Node :
    LET old == msgs[p][After[p]]
        new == msgs'[p][After[p]]
    IN  IF Len(new) > Len(old)
        THEN SubSeq(new, 1, Len(new) - 1) = old /\ new[Len(new)].number = counter[p]
        ELSE new # old => new = Tail(old)

\* Only the bottom makes a new number, when its own has come back, and it skips
\* none.  So it gets to a number that no other node has.
OnlyBottomCounts ==
  \A p \in Node : counter'[p] # counter[p] /\ msgs' # msgs =>
    /\ Link(p) # <<>> /\ Link(p)' = Tail(Link(p))
    /\ IF Place[p] = 0
       THEN Head(Link(p)).number = counter[p] /\ counter'[p] = (counter[p] + 1) % K
       ELSE counter'[p] = Head(Link(p)).number

StepsHaveCauses == [][LinksAreQueues /\ OnlyBottomCounts]_vars
=============================================================================
