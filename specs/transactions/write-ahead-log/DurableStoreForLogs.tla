------------------------- MODULE DurableStoreForLogs ------------------------
(***************************************************************************)
(* DurableStore for the validation of logs: a commit has the written keys  *)
(* as an argument.                                                         *)
(***************************************************************************)
EXTENDS DurableStore

NextForLogs == \E t \in Txn, keys \in Seq(Key) : Commit(t, keys)
=============================================================================
