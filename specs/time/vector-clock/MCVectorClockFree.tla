-------------------------- MODULE MCVectorClockFree -------------------------
(***************************************************************************)
(* The bound of the free models: a limit on the messages in flight leaves  *)
(* room for more events.                                                   *)
(***************************************************************************)
EXTENDS MCVectorClock, FiniteSets

CONSTANT MaxInFlight        \* how many messages are in flight, at most

FewInFlight == Cardinality(msgs) <= MaxInFlight

=============================================================================
