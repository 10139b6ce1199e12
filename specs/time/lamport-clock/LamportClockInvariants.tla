----------------------- MODULE LamportClockInvariants -----------------------
(***************************************************************************)
(* What ties the number in a message to the event that sent it.  With      *)
(* ClockAdvances and ReceivedAfter, this gives the clock condition without *)
(* a history of events.                                                    *)
(***************************************************************************)
EXTENDS LamportClock

\* Each sending is an event of its own, and events are numbered from 1.
StampsAreEvents ==
  \A m \in msgs :
    /\ m.clock \in 1 .. clock[m.from]
    /\ \A n \in msgs : n.from = m.from /\ n.clock = m.clock => n = m

\* An older number would let the receipt tie with the sending, or precede it.
SendingIsStamped ==
  [][\A m \in msgs' \ msgs :
       m.clock = clock'[m.from] /\ m.clock > clock[m.from]]_vars

=============================================================================
