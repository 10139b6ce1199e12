----------------------------- MODULE MCSagaFree -----------------------------
(***************************************************************************)
(* The bound of the free models.  Most states differ only in which old     *)
(* messages are still in flight, so a limit on their number leaves room    *)
(* for longer runs.                                                        *)
(***************************************************************************)
EXTENDS MCSaga, FiniteSets

CONSTANT MaxInFlight        \* how many messages are in flight, at most

FewInFlight == Cardinality(msgs) <= MaxInFlight

=============================================================================
