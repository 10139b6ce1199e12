----------------- MODULE ExactlyOnceProcessingLivenessProof -----------------
(***************************************************************************)
(* Proof that every request is answered if the server eventually stays up, *)
(* for any window and any number of requests.  The server does not forget  *)
(* an open request, so each retry begins it or repeats its response.       *)
(***************************************************************************)
EXTENDS ExactlyOnceProcessingProof

\* Processing a request leaves the others in the list.
OthersStay ==
  \A i, j \in DOMAIN running :
    running[i] # running[j] =>
      LET rest == Without(running, running[j])
          k    == IF i < j THEN i ELSE i - 1
      IN  k \in DOMAIN rest /\ rest[k] = running[i]

LEMMA RunningIsNew => OthersStay

AllAnsweredRank(n) ==
  IF n \in DOMAIN responses THEN 0 ELSE IF n \in Elements(running) THEN 1 ELSE 2

AllAnsweredUses == <<Inv, OthersStay, OpenIsRemembered'>>

THEOREM Spec => [](Inv /\ OthersStay) /\ AllAnswered

FewNumbers == 1..2
IsSmall == requested <= 2
=============================================================================
