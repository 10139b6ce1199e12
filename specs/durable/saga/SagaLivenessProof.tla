-------------------------- MODULE SagaLivenessProof -------------------------
(***************************************************************************)
(* Proof that a saga of any length ends if all processes eventually stay   *)
(* up.  The orchestrator repeats its request until the answer arrives.  It *)
(* moves forward at most once for each step, and then only backward.       *)
(***************************************************************************)
EXTENDS SagaProof

AllUp == position # Down /\ \A s \in Step : ServiceUp(s)

Waits(phase, s) == log.phase = phase /\ Current(log) = s

ExecuteIsAnswered == <>[]AllUp => \A s \in Step : []<>(~ Waits("running", s))
CancelIsAnswered == <>[]AllUp => \A s \in Step : []<>(~ Waits("cancelling", s))
CompensateIsAnswered ==
  <>[]AllUp => \A s \in Step : []<>(~ Waits("compensating", s))

\* The service writes its record of the step before it answers.
ExecuteIsAnsweredRank(s) == IF record[s] = "none" THEN 1 ELSE 0
CancelIsAnsweredRank(s) == IF record[s] = "none" THEN 1 ELSE 0
CompensateIsAnsweredRank(s) == IF record[s] = "compensated" THEN 0 ELSE 1

ExecuteIsAnsweredActions(s)    == <<LearnDone(s), LearnFailed(s), RcvExecute(s), Ask>>
CancelIsAnsweredActions(s)     == <<LearnDone(s), LearnFailed(s), RcvCancel(s), Ask>>
CompensateIsAnsweredActions(s) == <<LearnCompensated(s), RcvCompensate(s), Ask>>

EndsActions == <<>>
EndsRank ==
  <<CASE log.phase = "running" -> 2 [] log.phase = "cancelling" -> 1 [] OTHER -> 0,
    IF IsUndoing THEN LastLogged ELSE LastStep - Logged>>

THEOREM Spec => /\ []Inv
                /\ ExecuteIsAnswered /\ CancelIsAnswered /\ CompensateIsAnswered
                /\ Ends
=============================================================================
