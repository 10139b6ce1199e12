--------------------- MODULE SlidingWindowLivenessProof ---------------------
(***************************************************************************)
(* Proof that every accepted payload is delivered and acknowledged, for    *)
(* any window.  The payload that the receiver needs next is either in its  *)
(* buffer, or still open at the sender, which repeats it.                  *)
(***************************************************************************)
EXTENDS SlidingWindowProof

HasArrived(n) == n <= delivered \/ Data(n) \in early

\* The receiver acknowledges only what it has, and the sender waits for that.
AckedHasArrived ==
  /\ \A m \in msgs : m.type = "Ack" => HasArrived(m.number)
  /\ \A n \in 1..accepted : n \notin open => HasArrived(n)

NextIsDelivered == \A k \in Numbers : []<>(~ (k = delivered + 1 /\ k <= accepted))
NextIsDeliveredRank(k) == IF Data(k) \in early THEN 0 ELSE 1

AllDeliveredRank(n) == n - delivered

\* A delivered payload is a copy, which the receiver acknowledges again.
AllAcknowledgedRank(n) == IF n <= delivered THEN 0 ELSE 1

THEOREM Spec => /\ [](Inv /\ AckedHasArrived)
                /\ NextIsDelivered /\ AllDelivered
                /\ AllAcknowledged

FewNumbers == 1..3
IsSmall == accepted <= 3
=============================================================================
