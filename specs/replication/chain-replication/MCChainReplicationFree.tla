----------------------- MODULE MCChainReplicationFree -----------------------
(***************************************************************************)
(* Bounds for the free models and the walks, in which every step of the    *)
(* spec may happen.  They limit only sizes and counts.                     *)
(***************************************************************************)
EXTENDS ChainReplication

CONSTANTS
  MaxOperations,            \* how many operations all clients begin together
  MaxInFlight               \* how many messages the network holds

Three == [s1 |-> 1, s2 |-> 2, s3 |-> 3]
Five  == [s1 |-> 1, s2 |-> 2, s3 |-> 3, s4 |-> 4, s5 |-> 5]

InBounds ==
  /\ Cardinality(msgs) <= MaxInFlight
  /\ Cardinality(UNION {{c} \X (1..id[c]) : c \in Client}) <= MaxOperations
=============================================================================
