------------------------ MODULE RestartLivenessProof ------------------------
(***************************************************************************)
(* Proof that every process ends if the service and one runner eventually  *)
(* stay up.  That runner starts the process, asks for each step until the  *)
(* answer arrives, and then repeats the result until it is received.       *)
(***************************************************************************)
EXTENDS RestartProof

\* A run begins with a draw.
ASSUME Draw # {}

Serve(r, p) ==
  \E m \in msgs : /\ m.type = "Request" /\ m.from = r /\ m.process = p
                  /\ m.step = NextStep(r, p)
                  /\ RcvRequest(m)

EveryProcessEndsActions(r, p) ==
  <<\E draw \in Draw : Start(r, p, draw),
    Ask(r, p),
    Serve(r, p),
    \E m \in msgs : m.type = "Answer" /\ m.process = p /\ RcvAnswer(r, m),
    Finish(r, p),
    \E m \in msgs : m.type = "Result" /\ m.process = p /\ RcvResult(m)>>

EveryProcessEndsRank(r, p) ==
  <<IF run[r][p] = NoRun THEN 1 ELSE 0,
    Steps - Len(run[r][p].outcomes),
    IF IsRecorded(KeyOf(p, NextStep(r, p))) THEN 0 ELSE 1>>

THEOREM Spec => []Inv /\ EveryProcessEnds
=============================================================================
