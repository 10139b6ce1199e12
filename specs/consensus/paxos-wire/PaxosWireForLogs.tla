-------------------------- MODULE PaxosWireForLogs --------------------------
(***************************************************************************)
(* PaxosWire for the validation of logs: it counts acceptors, and does not *)
(* try all subsets of them.                                                *)
(***************************************************************************)
EXTENDS PaxosWire

HasQuorumForLogs(nodes) == IsQuorum(nodes)
=============================================================================
