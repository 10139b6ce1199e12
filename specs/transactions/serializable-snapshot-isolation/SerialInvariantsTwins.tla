------------------------ MODULE SerialInvariantsTwins -----------------------
(***************************************************************************)
(* A wrong version that breaks the auxiliary invariants with fewer         *)
(* transactions than a cycle needs.                                        *)
(***************************************************************************)
EXTENDS MCSerializableSnapshotIsolation

\* The store forgets what a commit has missed when the next one comes.
NextOutConflictOfLast(t) ==
  IF writes[t] = {} THEN outConflict
  ELSE Append([n \in 1..clock |-> Never], OutConflict(t))
=============================================================================
