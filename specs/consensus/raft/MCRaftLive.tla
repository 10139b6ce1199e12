----------------------------- MODULE MCRaftLive -----------------------------
(***************************************************************************)
(* Bounds for the walk that checks liveness.  Until the last term begins,  *)
(* servers may time out, step down and crash, and any message may be lost. *)
(* The last election cannot be repeated, so nothing disturbs it.           *)
(***************************************************************************)
EXTENDS MCRaftLossy, MCRaftMinority

CONSTANT MaxFaults
VARIABLE faults \* the number of crashes and lost messages so far

BeforeLast == \A i \in Server : currentTerm[i] < MaxElections
Running    == {i \in Server : Up(i)}

\* No message in flight can still change a vote or a log.
IsQuiet ==
  ~ ENABLED <<\E m \in msgs : \/ RcvRequestVote(m.to, m)
                              \/ RcvAppendEntries(m.to, m)>>_diskVars

\* Candidates compete only in the first term.  Otherwise timeouts would use up
\* the terms before any leader is elected.
LiveTimeout(i) ==
  /\ BeforeLast
  /\ currentTerm[i] = MaxElections - 1 =>
       \A j \in Running \ {i} : ~ MayLead(j) /\ UpToDate(j, LastIndex(i), LastTerm(i))
  /\ currentTerm[i] > 0 =>
       /\ \A j \in Server : role[j] = "candidate" => ~ MayLead(j)
       /\ IsQuiet
  /\ Timeout(i)

LiveStepDown(i) == BeforeLast /\ Plain!StepDown(i)
LiveCrash(i)    == BeforeLast /\ IsQuorum(i, Running \ {i}) /\ Plain!Crash(i)

\* A server that returns during the last election could elect an earlier
\* candidate, whose log would then be too new to vote for the last one.
LiveRestart(i) ==
  /\ \A j \in Server : role[j] = "candidate" => currentTerm[j] < MaxElections
  /\ Plain!Restart(i)

\* The faults are limited, so that a random behaviour settles.
CountFault ==
  IF msgs \subseteq msgs' /\ Running \subseteq Running'
  THEN UNCHANGED faults
  ELSE faults < MaxFaults /\ faults' = faults + 1

LiveSpec ==
  Init /\ faults = 0 /\ [][MCNext /\ CountFault]_<<vars, faults>> /\ MCFairness
=============================================================================
