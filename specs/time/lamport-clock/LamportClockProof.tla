-------------------------- MODULE LamportClockProof -------------------------
(***************************************************************************)
(* Lamport's clock, for any number of processes.  SentBefore needs no      *)
(* help: a message gets the clock of its sender, which then only grows.    *)
(***************************************************************************)
EXTENDS LamportClock

THEOREM Spec => []TypeOK /\ []SentBefore /\ ClockAdvances /\ ReceivedAfter
=============================================================================
