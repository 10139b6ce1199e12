--------------------- MODULE ExactlyOnceProcessingProof ---------------------
(***************************************************************************)
(* No request takes effect twice, for any window and any number of         *)
(* requests.  A request that has begun is running, has a recorded          *)
(* response, or is forgotten, and the server begins none of these.  The    *)
(* window tells it which responses the client has got, and it forgets only *)
(* those.                                                                  *)
(***************************************************************************)
EXTENDS ExactlyOnceProcessing

\* Numbers come from the client's counter.
NumbersAreIssued ==
  /\ \A m \in msgs : m.number \in 1..requested
  /\ \A i \in DOMAIN running : running[i] \in 1..requested
  /\ DOMAIN responses \subseteq 1..requested
  /\ forgotten <= requested

\* The client waits for room.  So a request shows the server that all those a
\* window before it are answered.
OpenIsInWindow == \A n \in Open : requested < n + Window

\* An effect and its response are written in one step.
DoneIsRemembered ==
  \A i \in DOMAIN effects :
    effects[i] <= forgotten \/ effects[i] \in DOMAIN responses

\* So a request that looks new is neither running nor done.
RunningIsNew ==
  \A i \in DOMAIN running :
    /\ \A j \in DOMAIN running : running[i] = running[j] => i = j
    /\ \A j \in DOMAIN effects : running[i] # effects[j]

\* A result is the place of the effect, and is only copied from then on.
IsResult(n, r) == r \in DOMAIN effects /\ effects[r] = n
ResultsAreTrue ==
  /\ \A n \in DOMAIN responses : IsResult(n, responses[n])
  /\ \A m \in msgs : m.type = "Response" => IsResult(m.number, m.result)
  /\ \A n \in DOMAIN answers : IsResult(n, answers[n])

Inv ==
  /\ TypeOK /\ NumbersAreIssued /\ OpenIsInWindow /\ OpenIsRemembered
  /\ DoneIsRemembered /\ RunningIsNew /\ AtMostOnce /\ ResultsAreTrue

LEMMA ResultsAreTrue /\ AtMostOnce => AnsweredIsDone /\ SameResponse

THEOREM Spec => [](Inv /\ AnsweredIsDone /\ SameResponse) /\ EffectOnceSpec
=============================================================================
