-------------------------- MODULE MCMultiPaxosFree --------------------------
(***************************************************************************)
(* Bounds for the free models and the walks: those of Paxos, and the       *)
(* length of a log.                                                        *)
(***************************************************************************)
EXTENDS MultiPaxos, MCPaxosFree

CONSTANT MaxSlot            \* how long a log can get

LogsInBounds == InBounds /\ \A i \in Server : Len(maxVal[i]) <= MaxSlot
=============================================================================
