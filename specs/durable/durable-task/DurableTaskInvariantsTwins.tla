--------------------- MODULE DurableTaskInvariantsTwins ---------------------
(***************************************************************************)
(* A mistake for DurableTaskInvariants to find.                            *)
(***************************************************************************)
EXTENDS MCDurableTask

\* The task of a worker that has gone waits, and nothing will wake it.
ExpireLeaseAndWait(t) ==
  /\ taskState[t] = "acquired"
  /\ IsOpen(t)
  /\ now >= leaseUntil[t]
  /\ Leave(t, IF resumed[t] THEN "pending" ELSE "suspended")
  /\ UNCHANGED <<now, promise, resumed, workerVars, msgs>>

=============================================================================
