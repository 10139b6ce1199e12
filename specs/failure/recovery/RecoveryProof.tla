---------------------------- MODULE RecoveryProof ---------------------------
(***************************************************************************)
(* The process ends with all effects or with none, for any number of       *)
(* steps.  One message or attempt exists at a time, and it names a step.   *)
(* All steps before that one have their effect, and none after it has.     *)
(***************************************************************************)
EXTENDS Recovery

ASSUME Intermittent \in BOOLEAN /\ Permanent \in BOOLEAN /\ Forward \in BOOLEAN

InFlight == BagToSet(msgs)

\* Each action uses up a message or an attempt, and makes at most one.  This
\* is TakeTurns, said without the size of a bag.
OneAtATime ==
  \A m \in InFlight : attempt = 0 /\ msgs[m] = 1 /\ \A n \in InFlight : n = m

\* The phase changes together with the direction of the messages.
PhaseTellsDirection ==
  /\ Forward => ~ Undoes
  /\ attempt # 0 => phase = "running"
  /\ \A m \in InFlight :
       phase = IF m.type \in {"Compensate", "Compensated"}
               THEN "compensating" ELSE "running"

IsAt(s) ==
  \A t \in Step : (t < s => effects[t] = 1) /\ (t > s => effects[t] = 0)

\* The process moves by one step, and only when the effect of this one is known.
OneStepInDoubt ==
  /\ phase = "new" => IsAt(0)
  /\ attempt # 0 => IsAt(attempt)
  /\ \A m \in InFlight :
       /\ IsAt(m.step)
       /\ m.type = "Done" => effects[m.step] = 1
       /\ m.type = "Compensated" => effects[m.step] = 0

\* The service breaks in a failed attempt, and no attempt succeeds after that.
BrokenNeverSucceeds ==
  broken => phase # "completed" /\ \A m \in InFlight : m.type # "Done"

Inv ==
  /\ TypeOK /\ OneAtATime /\ PhaseTellsDirection /\ OneStepInDoubt
  /\ BrokenNeverSucceeds /\ EffectsAtMostOnce /\ InOrder /\ TotalSuccessOrUndo

LEMMA PhaseTellsDirection /\ BrokenNeverSucceeds => NoWayForward

AllOrNothingSafety == Problem!Init /\ [][Problem!Next]_(Problem!vars)

THEOREM Spec => [](Inv /\ NoWayForward) /\ UndoesForReason /\ AllOrNothingSafety
=============================================================================
