------------------------ MODULE LamportClockLatitude ------------------------
(***************************************************************************)
(* What a log of LamportClock may do in addition: an event increases the   *)
(* clock by more than one.                                                 *)
(***************************************************************************)
EXTENDS LamportClock

VARIABLE loggedNumbers      \* the numbers in the event, from which a choice is made

AdvanceAnyAmount(p, t) ==
  \E n \in {Max(clock[p], t) + 1} \cup loggedNumbers :
    /\ n > Max(clock[p], t)
    /\ clock' = [clock EXCEPT ![p] = n]
=============================================================================
