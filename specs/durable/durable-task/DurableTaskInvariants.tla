------------------------ MODULE DurableTaskInvariants -----------------------
(***************************************************************************)
(* Why a version identifies one worker.  The proof says so of grants and   *)
(* claims; these invariants add the other messages, and what a step needs  *)
(* in order to change a task.                                              *)
(***************************************************************************)
EXTENDS DurableTaskProof

\* Who has, shows or is told which version of t.
Bearers(t) ==
  {<<w, claim[w][t].version>> : w \in {v \in Worker : claim[v][t] # NoClaim}}
    \cup {<<IF m.type \in {"Acquired", "Lost"} THEN m.to ELSE m.from, m.version>> :
            m \in {n \in msgs : n.task = t /\ n.type \notin {"Offer", "Acquire"}}}

\* Each version is granted once, and is only copied from then on.
OneBearerPerVersion ==
  \A t \in Task :
    LET bearers == Bearers(t)
    IN  \A a \in bearers : /\ a[2] \in 1 .. version[t]
                           /\ \A b \in bearers : a[2] = b[2] => a = b

IsInForce(t, v) == taskState[t] = "acquired" /\ version[t] = v /\ IsOpen(t)

\* A claim is called lost, and its task offered, only after it has ended.
EndedStaysEnded ==
  \A m \in msgs : m.type \in {"Lost", "Offer", "Acquire"} =>
    m.version <= version[m.task] /\ ~ IsInForce(m.task, m.version)

\* A task that has been woken does not wait, and one that is over needs nothing.
WakeUpIsUsed ==
  \A t \in Task : resumed[t] => taskState[t] \in {"pending", "acquired", "halted"}

\* Claims are in memory.
CrashedHasNoClaim == \A w \in Worker, t \in Task : ~ Up(w) => claim[w][t] = NoClaim

VersionsTellClaims ==
  /\ GrantsAreGiven /\ GrantsAgree /\ ClaimsAgree /\ OneBearerPerVersion
  /\ EndedStaysEnded /\ WakeUpIsUsed /\ CrashedHasNoClaim

-----------------------------------------------------------------------------

\* A request under a claim that has ended changes nothing.
RequestsAreFenced ==
  storeVars' # storeVars =>
    \A m \in msgs :
      (RcvHeartbeat(m) \/ RcvRelease(m) \/ RcvSuspend(m) \/ RcvFulfill(m)) =>
        IsInForce(m.task, m.version)

\* A task that is taken, waits or is halted is not to be had.
OnlyPendingIsGranted ==
  \A t \in Task : version'[t] # version[t] =>
    /\ taskState[t] = "pending"
    /\ \E m \in msgs : m.type = "Acquire" /\ m.task = t /\ m.version = version[t]

\* Only the operator who has halted a task lets it go on.
HaltedStays ==
  \A t \in Task :
    taskState[t] = "halted" /\ taskState'[t] \notin {"halted", "fulfilled"} =>
      Proceed(t)

\* Nobody would wake a task that waited only because its worker has gone.
ExpiredIsPending ==
  \A t \in Task :
    taskState'[t] \notin {taskState[t], "pending"} => ~ ExpireLease(t)

\* A late answer neither brings back an old claim nor ends a new one.
ClaimsMoveOn ==
  \A w \in Worker, t \in Task : Up(w)' /\ claim'[w][t] # claim[w][t] =>
    IF claim'[w][t].isHeld
    THEN claim'[w][t].version > claim[w][t].version
    ELSE /\ claim'[w][t].version = claim[w][t].version
         /\ ~ IsInForce(t, claim[w][t].version)

ChangesAreEntitled ==
  [][/\ RequestsAreFenced /\ OnlyPendingIsGranted /\ HaltedStays
     /\ ExpiredIsPending /\ ClaimsMoveOn]_vars

=============================================================================
