------------------------- MODULE MCShardHandoffFree -------------------------
(***************************************************************************)
(* Models of ShardHandoff in which every node may do everything.  Only     *)
(* counts bound them.                                                      *)
(***************************************************************************)
EXTENDS ShardHandoff, FiniteSets

CONSTANTS
  MaxEpoch,                 \* how often the directory assigns the shard
  MaxOperations,            \* how many operations each client begins
  MaxMessages               \* how many messages are in flight

WithinBounds ==
  /\ assigned.epoch <= MaxEpoch
  /\ \A c \in Client : number[c] <= MaxOperations
  /\ Cardinality(msgs) <= MaxMessages
=============================================================================
