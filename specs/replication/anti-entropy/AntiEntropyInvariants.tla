------------------------ MODULE AntiEntropyInvariants -----------------------
(***************************************************************************)
(* The models check Inv of the proof.  This module adds what the proof     *)
(* does not need: messages and stores say what has really happened.        *)
(***************************************************************************)
EXTENDS AntiEntropyProof

\* A replica tells only of what it has, and replaces that only by newer versions.
SendersHaveVersions ==
  \A m \in msgs : \A a \in IF m.type = "Digest" THEN m.digest ELSE m.delta :
    \E b \in store[m.from] : b.key = a.key /\ ~ Newer(a, b)

\* The version of a user is above all that its replica had of the key.
Stores(r, k, val) ==
  \E a \in store'[r] :
    /\ a.key = k /\ a.val = val /\ a.writer = r
    /\ \A b \in store[r] : b.key = k => b.number < a.number

UpdatesTakeEffect ==
  [][\A r \in Replica, k \in Key :
       /\ \A v \in Value : Write(r, k, v) => Stores(r, k, {v})
       /\ Delete(r, k) => Stores(r, k, {})]_store
=============================================================================
