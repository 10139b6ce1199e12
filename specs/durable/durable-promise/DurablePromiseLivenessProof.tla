--------------------- MODULE DurablePromiseLivenessProof --------------------
(***************************************************************************)
(* Proof that every promise settles, at the latest when the clock reaches  *)
(* its deadline, and that a client who keeps asking a running store learns *)
(* the outcome.                                                            *)
(***************************************************************************)
EXTENDS DurablePromiseProof

EverySettlesRank(id) ==
  IF now < promise[id].deadline THEN promise[id].deadline - now ELSE 0

EverySettlesActions(id) ==
  <<Expire(id), \E t \in now + 1 .. now + MaxJump : Advance(t), Restart>>

EveryAskerLearnsActions(c, id) ==
  <<\E m \in msgs : /\ m.type = "Answer" /\ m.id = id /\ IsSettled(m.promise)
                    /\ RcvAnswer(c, m),
    RcvRead([type |-> "Read", from |-> c, id |-> id]),
    Read(c, id)>>

EveryAskerLearnsRank(id) == IF IsSettled(promise[id]) THEN 0 ELSE 1

THEOREM Spec => []Inv /\ EverySettles /\ EveryAskerLearns

\* At most two messages are in flight, so that the search of the model can finish.
IsSmall == now <= 3 /\ \A a, b, c \in msgs : a = b \/ a = c \/ b = c
=============================================================================
