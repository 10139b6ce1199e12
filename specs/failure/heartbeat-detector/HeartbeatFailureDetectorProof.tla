-------------------- MODULE HeartbeatFailureDetectorProof -------------------
(***************************************************************************)
(* With a known bound the detector suspects only the crashed, for any      *)
(* bound and any timeouts.  It counts the true time since the last         *)
(* heartbeat, and while the process is up that time stays below the        *)
(* timeout.                                                                *)
(***************************************************************************)
EXTENDS HeartbeatFailureDetector

ASSUME Delta \in Nat /\ FirstTimeout \in Nat /\ MaxTimeout \in Nat

\* Both count the same ticks, and the same heartbeat resets them.
SilenceIsTrue == silence = quiet

\* In a synchronous network time cannot pass the bound without a heartbeat.
BoundHolds == Synchronous => gst /\ (up => quiet <= Delta)

Inv == TypeOK /\ SilenceIsTrue /\ BoundHolds /\ OnlySilentSuspected

LEMMA BoundHolds /\ OnlySilentSuspected => NoFalseSuspicion

EventuallyPerfectSafety == EP!Init /\ [][EP!Next]_(EP!vars)
PerfectSafety == P!Init /\ [][P!Next]_(P!vars)

THEOREM Spec => /\ [](Inv /\ NoFalseSuspicion)
                /\ PatientForReason
                /\ EventuallyPerfectSafety

THEOREM Spec /\ BoundIsKnown => PerfectSafety
=============================================================================
