-------------------------- MODULE AntiEntropyProof --------------------------
(***************************************************************************)
(* A stamp names one value, for any number of replicas and keys.  A        *)
(* replica replaces a version only by a newer one, and numbers a write     *)
(* above the version that it has.  So it never uses a number twice for a   *)
(* key.                                                                    *)
(***************************************************************************)
EXTENDS AntiEntropy

ASSUME Rank \in [Replica -> Nat]

\* Messages go from replica to replica, with the field of their type.
FieldTypeOK ==
  \A m \in msgs :
    /\ m.from \in Replica /\ m.to \in Replica
    /\ m.type = "Digest" => "digest" \in DOMAIN m
    /\ m.type = "Delta" => "delta" \in DOMAIN m

\* A delta is part of a store.  So a merge keeps the newer of two versions.
OneVersionPerKey ==
  \A m \in msgs : m.type = "Delta" =>
    \A a, b \in m.delta : a.key = b.key => StampOf(a) = StampOf(b)

\* A version begins in the store of its writer, and that store only grows.
WriterRemembers ==
  \A a \in Versions : \E b \in store[a.writer] :
    b.key = a.key /\ b.number >= a.number

Inv == FieldTypeOK /\ TypeOK /\ OneVersionPerKey /\ WriterRemembers /\ OneValue

LEMMA TypeOK => WritesWin

THEOREM Spec => [](Inv /\ WritesWin) /\ OnlyGrows

ThreeRanks == [r1 |-> 1, r2 |-> 2, r3 |-> 3]
=============================================================================
