--------------------- MODULE DurableExecutionInvariants ---------------------
(***************************************************************************)
(* What makes each message true, and what a step needs in order to change  *)
(* an execution.  A wrong message breaks these invariants when it is sent, *)
(* whether or not it ever takes effect.                                    *)
(***************************************************************************)
EXTENDS DurableExecution

\* Who has, shows or is told which version of e.
Bearers(e) ==
  {<<w, run[w][e].version>> : w \in {v \in Worker : run[v][e] # NoRun}}
    \cup {<<IF "to" \in DOMAIN m THEN m.to ELSE m.from, m.version>> :
            m \in {n \in msgs : n.execution = e /\ n.type # "Acquire"}}

\* Each version is granted once, and is only copied from then on.
OneBearerPerVersion ==
  \A e \in Execution :
    LET bearers == Bearers(e)
    IN  \A a \in bearers : /\ a[2] \in 1 .. version[e]
                           /\ \A b \in bearers : a[2] = b[2] => a = b

IsInForce(e, v) == taskState[e] = "acquired" /\ version[e] = v /\ IsOpen(e)

\* A run is called lost only after it has ended, and it never comes back.
LostHasEnded ==
  \A m \in msgs : m.type = "Lost" => ~ IsInForce(m.execution, m.version)

\* Runs are in memory.
CrashedHasNoRun == \A w \in Worker, e \in Execution : ~ Up(w) => run[w][e] = NoRun

\* A journal only gets longer, and a step in it only gets settled.
JournalsArePast ==
  \A m \in msgs : m.type \in {"Acquired", "Journal"} =>
    /\ Len(m.steps) <= Len(steps[m.execution])
    /\ \A i \in DOMAIN m.steps :
         LET p == steps[m.execution][i].promise
         IN  /\ m.steps[i].name = steps[m.execution][i].name
             /\ m.steps[i].promise \in {AtTime(p, now), Pending(p.deadline, p.timer)}

\* The first n steps of the journal are those of the sender's program.
FitsUpTo(m, n) ==
  /\ n <= Len(steps[m.execution])
  /\ \A i \in 1 .. n : steps[m.execution][i].name = Name(CodeOf(m.from), i)

\* So what a worker has concluded from its copy is true of the journal.
RequestsFollowJournal ==
  \A m \in msgs :
    LET journal == ProjectedSteps(m.execution)
    IN  /\ m.type \in {"Done", "Create"} =>
             /\ m.index \in 1 .. Length /\ FitsUpTo(m, m.index - 1)
             /\ m.name = Name(CodeOf(m.from), m.index)
             /\ m.type = "Done" <=> m.index \in Local
        /\ m.type = "Create" => (m.timer <=> m.index \in Timer)
        /\ m.type = "Suspend" => m.on # {} /\ m.on \subseteq DOMAIN journal \ Local
        /\ m.type = "Mismatch" => ~ FitsUpTo(m, Len(journal))
        /\ m.type = "Fulfill" =>
             /\ FitsUpTo(m, Length)
             /\ \A i \in 1 .. Length : journal[i].promise.state # "pending"
             /\ m.state = "resolved" <=> journal[Length].promise.state = "resolved"
             /\ m.value = journal[Length].promise.value

MessagesAreTrue ==
  /\ OneBearerPerVersion /\ LostHasEnded /\ CrashedHasNoRun
  /\ JournalsArePast /\ RequestsFollowJournal

-----------------------------------------------------------------------------

\* A request of a run that has ended changes nothing.
RequestsAreFenced ==
  storeVars' # storeVars =>
    \A m \in msgs :
      (RcvDone(m) \/ RcvCreate(m) \/ RcvSuspend(m) \/ RcvFulfill(m) \/ RcvMismatch(m))
        => IsInForce(m.execution, m.version)

\* An execution that runs, waits or is halted is not to be had, and each run
\* has a new version.
OnlyPendingIsGranted ==
  \A e \in Execution :
    IF taskState[e] # "acquired" /\ taskState'[e] = "acquired"
    THEN taskState[e] = "pending" /\ version'[e] = version[e] + 1
    ELSE version'[e] = version[e]

\* A replay takes a recorded step for what has happened, so it has to be that.
RecordedAsReported ==
  \A e \in Execution : \A i \in DOMAIN steps'[e] \ DOMAIN steps[e] :
    \E m \in msgs :
      LET p == steps'[e][i].promise
      IN  /\ m.type \in {"Done", "Create"} /\ m.execution = e
          /\ m.index = i /\ m.name = steps'[e][i].name
          /\ IF m.type = "Done" THEN p.state = m.state /\ p.value = m.value
                                ELSE p = Pending(m.deadline, m.timer)

\* A late answer neither brings back an old run nor ends a new one.
RunsMoveOn ==
  \A w \in Worker, e \in Execution : Up(w)' /\ run'[w][e] # run[w][e] =>
    \/ run'[w][e].version > run[w][e].version
    \/ /\ run'[w][e].version = run[w][e].version /\ run[w][e].isHeld
       /\ IsInForce(e, run[w][e].version) => run'[w][e].isHeld

ChangesAreEntitled ==
  [][RequestsAreFenced /\ OnlyPendingIsGranted /\ RecordedAsReported /\ RunsMoveOn]_vars

=============================================================================
