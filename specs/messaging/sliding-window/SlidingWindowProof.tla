------------------------- MODULE SlidingWindowProof -------------------------
(***************************************************************************)
(* The sliding window delivers in order, for any size of the window.  The  *)
(* numbers never wrap around, so a number stands for one payload for ever. *)
(***************************************************************************)
EXTENDS SlidingWindow

\* Only the sender makes data, from a payload that it has accepted.
DataIsGenuine ==
  \A m \in msgs \cup early :
    m.type = "Data" => m.payload = m.number /\ m.number <= accepted

\* The receiver buffers nothing but data, so it delivers nothing else.
OnlyDataIsDelivered ==
  delivered <= accepted /\ \A m \in early : m.type = "Data"

Inv == TypeOK /\ DataIsGenuine /\ OnlyDataIsDelivered

THEOREM Spec => [](Inv /\ InOrder /\ OpenFits /\ EarlyFits) /\ FDSpec
=============================================================================
