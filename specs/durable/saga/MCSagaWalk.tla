----------------------------- MODULE MCSagaWalk -----------------------------
(***************************************************************************)
(* Definitions for the random walks, whose sagas are long.                 *)
(***************************************************************************)
EXTENDS MCSaga

CurrentStep == {s \in Step : s = Current(log)}

\* The spec has six conditions of strong fairness for each step, which TLC
\* rejects for more than four steps.  Asking for them only at the current step
\* is a weaker assumption, because the log eventually stops changing.  The
\* premise of Ends implies fair restarts, and stating them guides the search.
FairnessOfCurrentStep ==
  /\ WF_vars(Ask)
  /\ WF_vars(Restart)
  /\ \A s \in Step : WF_vars(ServiceRestart(s))
  /\ SF_vars(\E s \in CurrentStep : RcvExecute(s))
  /\ SF_vars(\E s \in CurrentStep : RcvCancel(s))
  /\ SF_vars(\E s \in CurrentStep : RcvCompensate(s))
  /\ SF_vars(\E s \in CurrentStep : LearnDone(s))
  /\ SF_vars(\E s \in CurrentStep : LearnFailed(s))
  /\ SF_vars(\E s \in CurrentStep : LearnCompensated(s))

\* Only the last step is refused, and only the last four are given up.  Without
\* this constraint, random behaviours turn back long before these steps.
FailsLate ==
  /\ \A s \in 1 .. LastStep - 1 : record[s] # "failed"
  /\ log.phase = "cancelling" => Current(log) > LastStep - 4
=============================================================================
