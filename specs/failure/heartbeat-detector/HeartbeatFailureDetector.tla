---------------------- MODULE HeartbeatFailureDetector ----------------------
(***************************************************************************)
(* A heartbeat failure detector.  One process sends heartbeats regularly.  *)
(* Another process, the detector, suspects that the sender has crashed     *)
(* when no heartbeat has arrived for too long.                             *)
(*                                                                         *)
(* A crashed process is indistinguishable from a slow one, unless there is *)
(* a bound on how long a live process is silent.  If the detector knows    *)
(* the bound, it waits longer than the bound and never suspects a live     *)
(* process. If the bound is unknown, or holds only eventually, the         *)
(* detector adapts: it increases its timeout whenever a heartbeat shows    *)
(* that a suspicion was false.  Once the bound holds and the timeout       *)
(* exceeds it, false suspicions end.  The detector is therefore wrong only *)
(* finitely often.                                                         *)
(*                                                                         *)
(* Solves:  EventuallyPerfectDetector; and PerfectDetector, if the bound   *)
(*          holds from the start and the first timeout exceeds it.         *)
(* Source:  T. Chandra, S. Toueg, "Unreliable Failure Detectors for        *)
(*          Reliable Distributed Systems", JACM 43(2), 1996. See also      *)
(*          "Think Distributed Systems", chapter 3.                        *)
(*                                                                         *)
(* Time:    the detector counts the ticks of its own clock since the last  *)
(*          heartbeat, and stops counting when a larger number would make  *)
(*          no difference.  The environment keeps a separate count of the  *)
(*          silence.  The bound applies to the environment's count, so a   *)
(*          detector that miscounts does not affect the environment.  The  *)
(*          silence includes the pause between two heartbeats, message     *)
(*          delay, and lost messages.                                      *)
(*                                                                         *)
(* Left out: processes that restart after a crash; and groups in which all *)
(*           processes observe each other, because the pairs are           *)
(*           independent.                                                  *)
(***************************************************************************)
EXTENDS Naturals, Bags

CONSTANTS
  Delta,                    \* the bound on the silence of a live process: the maximum number of
                            \* ticks without a heartbeat.  The detector does not read this constant
  FirstTimeout,             \* the initial timeout, in ticks
  MaxTimeout,               \* the maximum timeout, in ticks
  Synchronous               \* whether the bound Delta holds from the start

ASSUME TimesArePositive ==
  /\ {Delta, FirstTimeout, MaxTimeout} \subseteq Nat \ {0}
  /\ FirstTimeout <= MaxTimeout
ASSUME PatienceSuffices == Delta < MaxTimeout
ASSUME SynchronousIsBoolean == Synchronous \in BOOLEAN

\* The only message: a heartbeat from the observed process.
Alive == [type |-> "Alive"]

-----------------------------------------------------------------------------
VARIABLES
  up,                       \* whether the observed process is running
  silence,                  \* the number of ticks that the detector has counted since the last
                            \* heartbeat, or since the start if no heartbeat has arrived
  timeout,                  \* the number of ticks without a heartbeat after which the detector
                            \* suspects the process
  suspected,                \* whether the detector suspects the process
  gst,                      \* whether the global stabilisation time has passed, after which the
                            \* bound Delta always holds
  quiet,                    \* the true number of ticks since the last heartbeat arrived, or since
                            \* the start
  msgs                      \* the messages in flight

detectorVars == <<silence, timeout, suspected>>
worldVars    == <<gst, quiet>>
vars         == <<up, detectorVars, worldVars, msgs>>

(***************************************************************************)
(* The network is a bag: each heartbeat arrives once, in any order, or is  *)
(* lost.  If the network were a set from which receiving removes nothing,  *)
(* a heartbeat could be delivered again and again, long after its sender   *)
(* has crashed.                                                            *)
(***************************************************************************)

-----------------------------------------------------------------------------
TypeOK ==
  /\ up \in BOOLEAN
  /\ silence \in 0 .. MaxTimeout
  /\ timeout \in FirstTimeout .. MaxTimeout
  /\ suspected \in BOOLEAN
  /\ gst \in BOOLEAN
  /\ quiet \in 0 .. MaxTimeout
  /\ IsABag(msgs) /\ BagToSet(msgs) \subseteq {Alive}

Init ==
  /\ up = TRUE
  /\ silence = 0
  /\ timeout = FirstTimeout
  /\ suspected = FALSE
  /\ gst = Synchronous
  /\ quiet = 0
  /\ msgs = EmptyBag

-----------------------------------------------------------------------------
(* Helpers. *)

Min(a, b) == IF a < b THEN a ELSE b

\* A count of n ticks after one more tick.  The count stops at MaxTimeout.
Counted(n) == Min(n + 1, MaxTimeout)

\* The increased timeout after a false suspicion.
Longer(t) == Min(t + 1, MaxTimeout)

-----------------------------------------------------------------------------
(* The observed process. *)

\* Whether it is time for a heartbeat.  This is always true, because the spec
\* leaves it to the sender how often to send one.
IsTime == TRUE

\* The observed process sends a heartbeat.
Heartbeat ==
  /\ up
  /\ IsTime
  /\ msgs' = msgs (+) SetToBag({Alive})
  /\ UNCHANGED <<up, detectorVars, worldVars>>

-----------------------------------------------------------------------------
(* The detector. *)

\* The detector receives a heartbeat.  If it suspected the process, it withdraws
\* the suspicion and increases its timeout.
\* If nothing changes: the detector's timer is already at zero.
Receive(m) ==
  /\ BagIn(m, msgs)
  /\ silence' = 0
  \* THEN: A heartbeat arrives. The detector withdraws its suspicion, and increases its timeout
  \* unless the model limits it.
  \* ELSE: The detector receives a heartbeat in time.
  /\ timeout' = IF suspected THEN Longer(timeout) ELSE timeout
  /\ suspected' = FALSE
  /\ quiet' = 0
  /\ msgs' = msgs (-) SetToBag({m})
  /\ UNCHANGED <<up, gst>>

\* The detector suspects the process when the silence reaches the timeout.
Suspect ==
  /\ ~ suspected
  /\ silence >= timeout
  /\ suspected' = TRUE
  /\ UNCHANGED <<up, silence, timeout, worldVars, msgs>>

-----------------------------------------------------------------------------
(* The environment. *)

\* Whether time may advance.  After the global stabilisation time, the clock
\* cannot tick while a live process has been silent for Delta ticks.  A
\* heartbeat must arrive first.
WithinBound == gst /\ up => quiet < Delta

\* The clock of the detector advances.
Tick ==
  /\ WithinBound
  /\ silence' = Counted(silence)
  /\ quiet' = Min(quiet + 1, MaxTimeout)
  /\ UNCHANGED <<up, timeout, suspected, gst, msgs>>

\* The global stabilisation time arrives.  From now on, a live process is never
\* silent for more than Delta ticks.
Gst ==
  /\ ~ gst
  /\ gst' = TRUE
  /\ UNCHANGED <<up, detectorVars, quiet, msgs>>

\* The observed process crashes, and never restarts.
Crash ==
  /\ up
  /\ up' = FALSE
  /\ UNCHANGED <<detectorVars, worldVars, msgs>>

\* The network loses a heartbeat.
LoseMessage(m) ==
  /\ BagIn(m, msgs)
  /\ msgs' = msgs (-) SetToBag({m})
  /\ UNCHANGED <<up, detectorVars, worldVars>>

-----------------------------------------------------------------------------
Next ==
  \/ Heartbeat
  \/ \E m \in BagToSet(msgs) : Receive(m)
  \/ Suspect
  \/ Tick
  \/ Gst
  \/ Crash
  \/ \E m \in BagToSet(msgs) : LoseMessage(m)

(***************************************************************************)
(* The fairness assumptions are as follows.  A live process keeps sending  *)
(* heartbeats.  If heartbeats are sent infinitely often, some of them      *)
(* arrive.  Time keeps passing.  From some point on, a live process is     *)
(* never silent for more than Delta ticks.  Nothing forces the process to  *)
(* crash.                                                                  *)
(***************************************************************************)
Fairness ==
  /\ WF_vars(Heartbeat)
  /\ SF_vars(Receive(Alive))
  /\ WF_vars(Suspect)
  /\ WF_vars(Tick)
  /\ WF_vars(Gst)

Spec == Init /\ [][Next]_vars /\ Fairness

-----------------------------------------------------------------------------
(* Safety. *)

\* A suspected process has really been silent for at least the current timeout.
OnlySilentSuspected == suspected => quiet >= timeout

\* Suppose that a live process is never silent for more than Delta ticks, and
\* that the detector's first timeout is greater than Delta.  Then the detector
\* never suspects a live process.
BoundIsKnown == Synchronous /\ Delta < FirstTimeout

\* If the bound on the silence always holds and the first timeout exceeds it,
\* the detector suspects the process only after a crash.
NoFalseSuspicion == BoundIsKnown /\ suspected => ~ up

\* The timeout grows only after a false suspicion.  If it also grew at other
\* times, it would soon reach its maximum, and every crash would be detected as
\* late as possible.
PatientForReason == [][timeout' # timeout => suspected /\ ~ suspected']_vars

-----------------------------------------------------------------------------
(* Liveness. *)

\* A crashed process is eventually suspected permanently.
Completeness == <>[](~ up) => <>[]suspected

\* A process that never crashes is eventually trusted permanently.
Accuracy == []up => <>[](~ suspected)

\* Time keeps passing while the process is alive: infinitely often the process
\* is silent for at least one tick, and infinitely often a heartbeat arrives.
\* Without this property, a model could simply stop time, so that no silence
\* would ever exceed the bound Delta.  The detector would then look accurate.
TimeGoesOn == []up => []<>(quiet = 0) /\ []<>(quiet > 0)

-----------------------------------------------------------------------------
(* Refinement of the two problem specs.  Each of their variables is mapped to
   the variable of the same name in this module. *)

EP == INSTANCE EventuallyPerfectDetector
P  == INSTANCE PerfectDetector

\* The detector is eventually perfect: from some time on, it suspects the
\* process if and only if the process has crashed.
EventuallyPerfectSpec == EP!Spec

\* This refinement holds only if the detector knows how long a live process can
\* be silent (see BoundIsKnown).
PerfectSpec == P!Spec

THEOREM Spec => /\ []TypeOK
                /\ []OnlySilentSuspected
                /\ []NoFalseSuspicion
                /\ PatientForReason
                /\ Completeness
                /\ Accuracy
                /\ TimeGoesOn
                /\ EventuallyPerfectSpec
                /\ BoundIsKnown => PerfectSpec
=============================================================================
