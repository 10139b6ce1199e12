------------------------------ MODULE Barrier ------------------------------
(***************************************************************************)
(* A reusable barrier that breaks if a waiting party is interrupted, as    *)
(* the documentation of java.util.concurrent.CyclicBarrier describes it.   *)
(* Timeouts and the barrier's own action are left out.                     *)
(***************************************************************************)
CONSTANT Party

VARIABLES
  call,   \* The state of each party's call of await.
  broken  \* Whether the barrier turns every party away.

Waiting == {p \in Party : call[p] = "waiting"}

Init == call = [p \in Party |-> "none"] /\ broken = FALSE

Await(p) ==
  /\ call[p] = "none"
  /\ call' = [call EXCEPT ![p] = "waiting"]
  /\ UNCHANGED broken

Open ==
  /\ Waiting = Party
  /\ call' = [p \in Party |-> "returned"]
  /\ UNCHANGED broken

TurnAway(p) ==
  /\ p \in Waiting
  /\ call' = [call EXCEPT ![p] = "failed"]
  /\ UNCHANGED broken

Interrupt ==
  \E p \in Waiting :
    /\ call' = [call EXCEPT ![p] = "failed"]
    /\ broken' = TRUE

Leave(p) ==
  /\ call[p] \in {"returned", "failed"}
  /\ call' = [call EXCEPT ![p] = "none"]
  /\ UNCHANGED broken

Reset ==
  /\ Waiting = {}
  /\ broken' = FALSE
  /\ UNCHANGED call

Next ==
  \/ \E p \in Party : Await(p) \/ Leave(p)
  \/ IF broken THEN Reset \/ \E p \in Party : TurnAway(p)
               ELSE Open \/ Interrupt
=============================================================================
