------------------------------ MODULE Recovery ------------------------------
(***************************************************************************)
(* Two ways to recover when a step of a task fails: forward, by retrying   *)
(* the step until it succeeds, or backward, by undoing the steps executed  *)
(* so far.  The kind of fault determines which of them can work:           *)
(*                                                                         *)
(*   transient     disappears, and does not return    both ways            *)
(*   intermittent  comes and goes                     both ways            *)
(*   permanent     stays                              only backward        *)
(*                                                                         *)
(* The client that runs the task knows neither the kind of fault nor       *)
(* whether a failed attempt took effect before it failed.  A step must     *)
(* therefore be idempotent to be retried, and a failed step is undone just *)
(* like a successful one.                                                  *)
(*                                                                         *)
(* Solves:  AllOrNothing.                                                  *)
(* Source:  B. Randell, "System Structure for Software Fault Tolerance",   *)
(*          IEEE TSE 1(2), 1975, for backward recovery. See also "Think    *)
(*          Distributed Systems", chapter 3.                               *)
(*                                                                         *)
(* Left out: client crashes and network failures, which Saga and Restart   *)
(*           cover; and faults during compensation.  If such a fault is    *)
(*           permanent, the task cannot end.                               *)
(***************************************************************************)
EXTENDS Naturals, Bags

CONSTANTS
  LastStep,                 \* the steps are 1 to LastStep
  Intermittent,             \* whether the fault comes and goes for ever
  Permanent,                \* whether the fault is permanent; a fault that is neither intermittent
                            \* nor permanent is transient
  Forward                   \* whether the client recovers forward or backward

Step == 1 .. LastStep

ASSUME SomeStep == LastStep \in Nat \ {0}
ASSUME ChoicesAreBoolean == {Intermittent, Permanent, Forward} \subseteq BOOLEAN
ASSUME FaultIsOfOneClass == ~ (Intermittent /\ Permanent)

Message ==
       [type : {"Execute", "Compensate"}, step : Step]       \* to the service
  \cup [type : {"Done", "Failed", "Compensated"}, step : Step]  \* to the client

-----------------------------------------------------------------------------
VARIABLES
  phase,                    \* the progress of the client's task
  attempt,                  \* the step that the service is working on, or 0
  effects,                  \* effects[s]: how many times step s has taken effect
  broken,                   \* whether a permanent fault has occurred
  msgs                      \* the message in flight, if there is one

serviceVars == <<attempt, effects, broken>>
vars        == <<phase, serviceVars, msgs>>

\* The network is a bag that never loses a message.

-----------------------------------------------------------------------------
TypeOK ==
  /\ phase \in {"new", "running", "compensating", "completed", "compensated"}
  /\ attempt \in {0} \cup Step
  /\ effects \in [Step -> Nat]
  /\ broken \in BOOLEAN
  /\ IsABag(msgs) /\ BagToSet(msgs) \subseteq Message

Init ==
  /\ phase = "new"
  /\ attempt = 0
  /\ effects = [s \in Step |-> 0]
  /\ broken = FALSE
  /\ msgs = EmptyBag

-----------------------------------------------------------------------------
(* Helpers. *)

Msg(type, s) == [type |-> type, step |-> s]

Arrives(type, s) == BagIn(Msg(type, s), msgs)

\* Consumes the message that has arrived and sends another one.
Reply(arrived, type, s) ==
  msgs' = (msgs (-) SetToBag({arrived})) (+) SetToBag({Msg(type, s)})

-----------------------------------------------------------------------------
(* The client. *)

\* The client starts the task, and requests its first step.
Begin ==
  /\ phase = "new"
  /\ phase' = "running"
  /\ msgs' = msgs (+) SetToBag({Msg("Execute", 1)})
  /\ UNCHANGED serviceVars

\* Step s has succeeded.  The client requests the next step, or completes the
\* task.
Advance(s) ==
  /\ Arrives("Done", s)
  /\ IF s < LastStep
     \* Step s has succeeded, so the client requests the next step.
     THEN /\ Reply(Msg("Done", s), "Execute", s + 1)
          /\ UNCHANGED phase
     \* The last step has succeeded, so the task is complete.
     ELSE /\ msgs' = msgs (-) SetToBag({Msg("Done", s)})
          /\ phase' = "completed"
  /\ UNCHANGED serviceVars

\* Forward recovery: the client retries the failed step s.
Retry(s) ==
  /\ Forward
  /\ Arrives("Failed", s)
  /\ Reply(Msg("Failed", s), "Execute", s)
  /\ UNCHANGED <<phase, serviceVars>>

\* The first step to undo after step s has failed.  It is s itself, because s
\* may have taken effect.
FirstToUndo(s) == s

\* Backward recovery: the client starts undoing the steps in reverse order.
TurnBack(s) ==
  /\ ~ Forward
  /\ Arrives("Failed", s)
  /\ phase' = "compensating"
  /\ Reply(Msg("Failed", s), "Compensate", FirstToUndo(s))
  /\ UNCHANGED serviceVars

\* Step s has been undone.  The client undoes the previous step, or ends the
\* task.
StepBack(s) ==
  /\ Arrives("Compensated", s)
  /\ IF s > 1
     \* Step s has been undone, so the client asks to undo the previous step.
     THEN /\ Reply(Msg("Compensated", s), "Compensate", s - 1)
          /\ UNCHANGED phase
     \* The first step has been undone, so the task ends.
     ELSE /\ msgs' = msgs (-) SetToBag({Msg("Compensated", s)})
          /\ phase' = "compensated"
  /\ UNCHANGED serviceVars

-----------------------------------------------------------------------------
(* The service. *)

\* The service starts executing step s.
Attempt(s) ==
  /\ Arrives("Execute", s)
  /\ attempt' = s
  /\ msgs' = msgs (-) SetToBag({Msg("Execute", s)})
  /\ UNCHANGED <<phase, effects, broken>>

\* Steps are idempotent: executing a step twice has the same effect as executing
\* it once.
Effect(s) == effects' = [effects EXCEPT ![s] = 1]

\* The service ends the attempt and reports its result to the client.
End(type) ==
  /\ attempt # 0
  /\ attempt' = 0
  /\ msgs' = msgs (+) SetToBag({Msg(type, attempt)})
  /\ UNCHANGED phase

\* The attempt succeeds. The step takes effect, and the service reports it.
Succeed ==
  /\ End("Done")
  /\ ~ broken
  /\ Effect(attempt)
  /\ UNCHANGED broken

\* The attempt fails before the step takes effect.
FailBefore ==
  /\ End("Failed")
  /\ broken' = Permanent
  /\ UNCHANGED effects

\* The attempt fails after the step has taken effect.
FailAfter ==
  /\ End("Failed")
  /\ broken' = Permanent
  /\ Effect(attempt)

\* The service undoes step s.  This is harmless if the step never took effect.
\* If nothing changes: step s has no effect that could be undone.
Compensate(s) ==
  /\ Arrives("Compensate", s)
  /\ effects' = [effects EXCEPT ![s] = 0]
  /\ Reply(Msg("Compensate", s), "Compensated", s)
  /\ UNCHANGED <<phase, attempt, broken>>

-----------------------------------------------------------------------------
Fault == FailBefore \/ FailAfter

Work ==
  \/ Begin
  \/ Succeed
  \/ \E s \in Step :
       \/ Advance(s)
       \/ Retry(s)
       \/ TurnBack(s)
       \/ StepBack(s)
       \/ Attempt(s)
       \/ Compensate(s)

Next == Work \/ Fault

(***************************************************************************)
(* Fairness.  The client and the service take turns, so weak fairness of   *)
(* Work is enough to keep both running.                                    *)
(*                                                                         *)
(* Faults are not required to occur, with one exception.  After a          *)
(* permanent fault, an attempt can end only by failing, so Fault needs     *)
(* weak fairness.                                                          *)
(*                                                                         *)
(* A transient fault eventually stops.  An intermittent fault may recur    *)
(* for ever, but if there are infinitely many attempts, some of them       *)
(* succeed.                                                                *)
(***************************************************************************)
FaultIsOver == ~ Intermittent /\ ~ Permanent => <>[][~ Fault]_vars
FaultHasGaps == Intermittent => SF_vars(Succeed)
FaultStrikes == Permanent => WF_vars(Fault)

Fairness == WF_vars(Work) /\ FaultIsOver /\ FaultHasGaps /\ FaultStrikes

Spec == Init /\ [][Next]_vars /\ Fairness

-----------------------------------------------------------------------------
(* Safety. *)

\* No step takes effect twice.
EffectsAtMostOnce == \A s \in Step : effects[s] <= 1

\* A step has an effect only if all earlier steps do.  Steps are executed in
\* order and undone in reverse order.
InOrder == \A s, t \in Step : t < s /\ effects[s] > 0 => effects[t] > 0

\* At any time there is at most one message in flight or one attempt in
\* progress.
TakeTurns == BagCardinality(msgs) + (IF attempt = 0 THEN 0 ELSE 1) <= 1

\* When the task has ended, either every step has taken effect, or no step has
\* any remaining effect.
TotalSuccessOrUndo ==
  /\ phase = "completed" => \A s \in Step : effects[s] = 1
  /\ phase = "compensated" => \A s \in Step : effects[s] = 0

Ended == phase \in {"completed", "compensated"}

\* Forward recovery never ends after a permanent fault.
NoWayForward == Forward /\ broken => ~ Ended

Undoes == phase \in {"compensating", "compensated"}

\* The client starts to undo steps only if it uses backward recovery and a step
\* has failed.  Whenever a Compensate request is in flight, the client's phase
\* is "compensating" or "compensated".
UndoesForReason ==
  [][/\ Undoes' # Undoes => ~ Forward /\ \E s \in Step : Arrives("Failed", s)
     /\ \A s \in Step : Arrives("Compensate", s)' => Undoes']_vars

-----------------------------------------------------------------------------
(* Liveness. *)

\* The task eventually ends.  This does not hold for forward recovery from a
\* permanent fault.
Ends == <>Ended

-----------------------------------------------------------------------------
(* Refinement. *)

Problem == INSTANCE AllOrNothing WITH outcome <- IF Ended THEN phase ELSE "open"

\* Every step is allowed by AllOrNothing, the spec of the problem.
AllOrNothingSpec == Problem!Spec

CanEnd == Permanent => ~ Forward

THEOREM Spec => /\ []TypeOK
                /\ []EffectsAtMostOnce
                /\ []InOrder
                /\ []TakeTurns
                /\ UndoesForReason
                /\ []TotalSuccessOrUndo
                /\ []NoWayForward
                /\ CanEnd => Ends /\ AllOrNothingSpec
=============================================================================
