------------------------ MODULE ReplicatedLogForLogs ------------------------
(***************************************************************************)
(* ReplicatedLog for the validation of logs: a step has the chosen entries *)
(* as its argument.                                                        *)
(***************************************************************************)
EXTENDS ReplicatedLog

NextForLogs == \E entries \in Seq(Entry) : Choose(entries)
=============================================================================
