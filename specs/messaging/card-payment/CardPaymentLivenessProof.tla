---------------------- MODULE CardPaymentLivenessProof ----------------------
(***************************************************************************)
(* Proof that a shop that stays up learns the outcome of its payment,      *)
(* after any number of earlier attempts.  It repeats its request until the *)
(* provider has decided and the answer has arrived.                        *)
(***************************************************************************)
EXTENDS CardPaymentProof

AttemptEnds == <>[]up => \A k \in Keys : (InDoubt /\ key = k) ~> ~ InDoubt

\* The shop gives up at most once.  The provider records the key, and decides.
AttemptEndsRank(k) == <<IF order = "charging" THEN 1 ELSE 0,
                        IF IsNew(k) THEN 2 ELSE IF IsPending(k) THEN 1 ELSE 0>>

THEOREM Spec => []Inv /\ AttemptEnds /\ DoubtEnds /\ ChargedIsPaid

FewKeys == 0..2
IsSmall == key <= 2
=============================================================================
