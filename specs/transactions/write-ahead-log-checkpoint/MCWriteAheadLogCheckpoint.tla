---------------------- MODULE MCWriteAheadLogCheckpoint ---------------------
(***************************************************************************)
(* Models of WriteAheadLogCheckpoint, and the probes.  The only bound is   *)
(* on the number of the record with which new work begins.  It is a guard, *)
(* so that liveness can be checked.  Nothing bounds crashes.               *)
(***************************************************************************)
EXTENDS WriteAheadLogCheckpoint, TLC

CONSTANT MaxLsn             \* the last number for an update or the beginning of a checkpoint

MCSet(t, k)       == LastLsn < MaxLsn /\ Set(t, k)
MCBeginCheckpoint == LastLsn < MaxLsn /\ BeginCheckpoint

MCNext ==
  \/ \E t \in Txn, k \in Key : MCSet(t, k)
  \/ \E t \in Txn : Commit(t) \/ Acknowledge(t) \/ Abort(t) \/ Undo(t)
  \/ \E k \in Key : FlushPage(k) \/ TearPage(k)
  \/ Sync \/ MCBeginCheckpoint \/ Checkpointing \/ Truncate \/ Crash \/ Recovering

MCSpec == Init /\ [][MCNext]_vars /\ Fairness

KeySymmetry == Permutations(Key)
Symmetry    == Permutations(Txn) \cup KeySymmetry

LogShrinks == \A n \in 1..(MaxLsn - 1) : IsTruncatedInTime(n)

-----------------------------------------------------------------------------
(* Probes: each must be violated.                                          *)

\* Recovery yields a committed write whose record is gone.
NeverOutlivesRecord ==
  ~ /\ phase = "undo"
    /\ \A i \in Kept : ~ IsChange(At(i))
    /\ \E k \in Key : buffer[k].value # <<>>

\* The checkpoint lists a transaction that had ended before its end record.
NeverStaleCopy ==
  ~ /\ phase = "analysis" /\ master # 0
    /\ \E i \in master..Min(EndsAfter(master)) :
         At(i).type = "Commit" /\ Saved.txns[At(i).txn] # NoRow

NeverRedoBeforeCheckpoint == [][~ (Redo /\ position' < master /\ buffer' # buffer)]_vars

\* A crash comes between the end record and the master record, during a recovery.
NeverCrashInCheckpoint ==
  [][~ (Crash /\ phase = "undo" /\ checkpoint.stage = "ended" /\ IsComplete)]_vars

\* A torn page is repaired although the log has lost its beginning.
NeverRepaired ==
  [][~ \E k \in torn : /\ Redo /\ buffer[k] = Empty /\ buffer'[k] # Empty
                       /\ At(position + 1).image[1].lsn \in 1..truncated]_vars
=============================================================================
