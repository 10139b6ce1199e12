------------------- MODULE DurableExecutionInvariantsTwins ------------------
(***************************************************************************)
(* Mistakes for DurableExecutionInvariants to find.                        *)
(***************************************************************************)
EXTENDS MCDurableExecution

\* The report of a mismatch counts even after the lease has ended.
IsValidForLateMismatch(m) ==
  /\ m.type # "Mismatch" => taskState[m.execution] = "acquired"
  /\ version[m.execution] = m.version
  /\ IsOpen(m.execution)

\* The problem shares this definition, so the refinement still holds.
ResultStateUnlessRejected(s) ==
  IF s[Len(s)].promise.state = "rejected" THEN "rejected" ELSE "resolved"

=============================================================================
