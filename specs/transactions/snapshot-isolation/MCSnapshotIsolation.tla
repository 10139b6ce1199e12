------------------------- MODULE MCSnapshotIsolation ------------------------
(***************************************************************************)
(* Models of SnapshotIsolation. This module also defines limits            *)
(* (properties that the protocol does not guarantee) and probes            *)
(* (reachability checks). All bounds are guards of actions, so that        *)
(* liveness can be checked.                                                *)
(***************************************************************************)
EXTENDS SnapshotIsolation, TLC

CONSTANT Reclaims           \* whether the store reclaims versions

MayReclaimIfAsked == Reclaims

TxnSymmetry == Permutations(Txn)
Symmetry    == TxnSymmetry \cup Permutations(Key)

\* Keeps one transaction open until all have begun, and lets the others write
\* and commit, at most two at a time. Otherwise, a random search would begin
\* most transactions at once, and few of them would commit a write.
LongReader ==
  LET reader == CHOOSE t \in Txn : TRUE
  IN  /\ (\E t \in Txn : status[t] = "idle") => reader \in Open'
      /\ Cardinality(Open') <= 3
      /\ \A t \in (Open \ Open') \ {reader} :
           writes[t] # {} /\ (IsFirst(t) => t \in Committed')

-----------------------------------------------------------------------------
(* Limits: properties that the protocol does not guarantee.                *)

\* Violated when the writers have a serial order, but a read-only transaction
\* has seen a state that fits no such order.
NoReadOnlyAnomaly == HaveOrder({t \in Committed : writes[t] # {}}) => Serializable

-----------------------------------------------------------------------------
(***************************************************************************)
(* The properties below are probes. A probe shows that a situation can     *)
(* occur: it claims that the situation never occurs, and is expected to be *)
(* violated. Its counterexample is the shortest run that reaches the       *)
(* situation. The comment on each probe describes the situation.           *)
(***************************************************************************)

\* Violated when a transaction reads a version that has been replaced.
NeverOldRead ==
  [][\A t \in Txn : \A r \in reads'[t] \ reads[t] : r.from = Latest(r.key).from]_vars

\* Violated when two concurrent transactions both commit writes.
NeverConcurrentWriters ==
  \A t \in Committed : writes[t] # {} => commitTime[t] = snapshot[t] + 1

\* Violated when a version is reclaimed while an older version of the same key
\* is still needed.
NeverGap ==
  \A k \in Key : \A v \in versions[k] :
    v.until # Never /\ ~ IsGarbage(v) => \E w \in versions[k] : w.from = v.until
=============================================================================
