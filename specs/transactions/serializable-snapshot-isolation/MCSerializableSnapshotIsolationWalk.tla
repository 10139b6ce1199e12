----------------- MODULE MCSerializableSnapshotIsolationWalk ----------------
(***************************************************************************)
(* Walks (random searches) in which dangerous structures are frequent.     *)
(***************************************************************************)
EXTENDS MCSerializableSnapshotIsolation, FiniteSets

\* Without this constraint, most random transactions end before they conflict.
EndsAfterTwoOperations ==
  \A t \in Open : status'[t] # "open" => Cardinality(reads[t]) + Cardinality(writes[t]) >= 2
=============================================================================
