---------------------------- MODULE RestartProof ----------------------------
(***************************************************************************)
(* A program that is started again looks like one that never failed, for   *)
(* any number of runners, processes and steps.  The service does a step    *)
(* once and answers every repetition with the same value.  So every run    *)
(* holds a prefix of the same values, and asks for the same next step.     *)
(***************************************************************************)
EXTENDS Restart

ASSUME Value # {}

\* Every process has its effects.
DomainTypeOK == DOMAIN effects = Process

CameOf(p, k, value) == k \in DOMAIN effects[p] /\ effects[p][k].value = value

\* An effect and its key are written in one step.
RecordsAreEffects ==
  /\ \A e \in recorded : CameOf(e.key.process, e.key.step, e.value)
  /\ \A p \in Process : \A k \in DOMAIN effects[p] :
       [key |-> KeyOf(p, k), value |-> effects[p][k].value] \in recorded

\* The service answers with the recorded value.
AnswersAreEffects ==
  \A m \in msgs : m.type = "Answer" => CameOf(m.process, m.step, m.value)

IsPrefix(values, p) ==
  /\ Len(values) <= Len(effects[p])
  /\ \A k \in DOMAIN values : values[k] = effects[p][k].value

\* A run takes its draw, and then the answers in the order of the steps.
RunsArePrefixes ==
  \A r \in Runner, p \in Process :
    /\ IsPrefix(run[r][p].outcomes, p)
    /\ run[r][p].draw = NoValue => run[r][p].outcomes = <<>>

ValueBefore(p, k) == IF k = 1 THEN NoValue ELSE effects[p][k - 1].value

\* So it asks for a step only after the one before, and with that one's value.
RequestsFollowEffects ==
  \A m \in msgs : m.type = "Request" =>
    /\ m.key = KeyOf(m.process, m.step)
    /\ m.step <= Len(effects[m.process]) + 1
    /\ m.argument.last = ValueBefore(m.process, m.step)

\* So a request whose key is not recorded is for the very next step.
EffectsAreSteps ==
  \A p \in Process :
    /\ Len(effects[p]) <= Steps
    /\ \A k \in DOMAIN effects[p] :
         /\ effects[p][k].step = k
         /\ effects[p][k].argument.last = ValueBefore(p, k)

\* A result is a run that has all values.
ResultsAreWhole ==
  \A m \in msgs : m.type = "Result" =>
    Len(m.result) = Steps /\ IsPrefix(m.result, m.process)

Inv ==
  /\ DomainTypeOK /\ TypeOK /\ RecordsAreEffects /\ AnswersAreEffects
  /\ RunsArePrefixes /\ RequestsFollowEffects /\ EffectsAreSteps
  /\ ResultsAreWhole /\ ResultIsOfEffects

Consequences == AtMostOnce /\ InOrder /\ EffectsAreRecorded /\ KnownIsDone

LEMMA Inv => Consequences

THEOREM Spec => [](Inv /\ Consequences) /\ ResultIsFinal

\* Steps of different runs fit together only if all runs draw the same.
IsDeterministic == \E draw \in Draw : Draw = {draw}

THEOREM Spec /\ IsDeterministic => []OfOneRun /\ FailureFreeSpec
=============================================================================
