---------------------- MODULE MCRangeRepartitioningFree ---------------------
(***************************************************************************)
(* The bound for models in which any server may take keys or crash, and    *)
(* any message may be lost.                                                *)
(***************************************************************************)
EXTENDS MCRangeRepartitioning, FiniteSets

CONSTANT MaxInFlight        \* how many messages can be in flight

FewInFlight == Cardinality(msgs) <= MaxInFlight
=============================================================================
