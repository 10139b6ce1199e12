------------------- MODULE SnapshotIsolationLivenessProof -------------------
(***************************************************************************)
(* Proof that every open transaction ends, for any number of transactions  *)
(* and keys.  It can commit until another one overwrites one of its keys,  *)
(* and from then on it can be refused.                                     *)
(***************************************************************************)
EXTENDS SnapshotIsolationProof

OneLatest ==
  \A k \in Key : \A v \in versions[k] : v.until = Never => v = Latest(k)

LEMMA LatestExists /\ VersionsFollowWrites => OneLatest

TerminationUses == <<LatestExists, OneLatest, LatestExists'>>

TerminationRank(t) == IF IsFirst(t) THEN 1 ELSE 0

THEOREM Spec => [](Inv /\ OneLatest) /\ Termination
=============================================================================
