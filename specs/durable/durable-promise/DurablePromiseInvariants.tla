---------------------- MODULE DurablePromiseInvariants ----------------------
(***************************************************************************)
(* What makes an answer true, also about a promise that is still pending.  *)
(* The invariants of the proof, which are TypeOK, TimeoutWins and          *)
(* KnownIsTrue, speak of settled ones.                                     *)
(***************************************************************************)
EXTENDS DurablePromise

\* A promise is absent, then pending with its terms, and then settled for good.
WasOnce(p, id) ==
  \/ p = Absent
  \/ p = Projected(id)
  \/ promise[id] # Absent /\ p = Pending(promise[id].deadline, promise[id].timer)

\* The store writes before it answers, and a client only copies answers.
ToldIsPast ==
  /\ \A m \in msgs : m.type = "Answer" => WasOnce(m.promise, m.id)
  /\ \A c \in Client, id \in Id : WasOnce(known[c][id], id)

Stage(p) == CASE p.state = "absent" -> 0 [] p.state = "pending" -> 1 [] OTHER -> 2

\* Answers overtake each other, so a client takes only one that says more.
KnownOnlyGrows ==
  [][\A c \in Client, id \in Id :
       known'[c][id] # known[c][id] =>
         /\ Stage(known'[c][id]) > Stage(known[c][id])
         /\ [type |-> "Answer", to |-> c, id |-> id, promise |-> known'[c][id]]
              \in msgs]_vars

=============================================================================
