------------------------ MODULE MCShardHandoffWrites ------------------------
(***************************************************************************)
(* Adds the history variables of the proof to the bounded models of        *)
(* ShardHandoff, so that they can check WritesKept. The module also has a  *)
(* twin (a deliberately wrong variant) that violates it.                   *)
(***************************************************************************)
EXTENDS MCShardHandoff, ShardHandoffProof

\* WritesKept does not need the history variables for linearizability.
WritesSpec ==
  /\ Init /\ HistoryInit /\ OrderInit
  /\ [][Next /\ HistoryNext /\ UNCHANGED orderVars]_<<historyVars, orderVars>>

\* A server acknowledges a write without updating its cache.
NewestIsOwn(own, d) == own
=============================================================================
