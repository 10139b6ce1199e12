---------------------------- MODULE CrdtLatitude ----------------------------
(***************************************************************************)
(* What a log of Crdt may do in addition: a counter changes by any         *)
(* positive amount in one step.                                            *)
(***************************************************************************)
EXTENDS Crdt

VARIABLE loggedNumbers      \* the numbers in the event, from which a choice is made

IncrementBy(r, amount) ==
  /\ WantsToCount(r)
  /\ amount > 0
  /\ counter' = [counter EXCEPT ![r].up[r] = @ + amount]

DecrementBy(r, amount) ==
  /\ WantsToCount(r)
  /\ amount > 0
  /\ counter' = [counter EXCEPT ![r].down[r] = @ + amount]

\* The amounts that lead to a logged count.
Amounts(count) == {1} \cup {n - count : n \in loggedNumbers}

CountByAmount ==
  \/ \E r \in Replica :
       \E amount \in loggedNumbers \cup Amounts(counter[r].up[r]) : IncrementBy(r, amount)
  \/ \E r \in Replica :
       \E amount \in loggedNumbers \cup Amounts(counter[r].down[r]) : DecrementBy(r, amount)

IncrementAnyAmount(r) ==
  /\ \E amount \in Amounts(counter[r].up[r]) : IncrementBy(r, amount)
  /\ UNCHANGED <<items, msgs>>

DecrementAnyAmount(r) ==
  /\ \E amount \in Amounts(counter[r].down[r]) : DecrementBy(r, amount)
  /\ UNCHANGED <<items, msgs>>
=============================================================================
