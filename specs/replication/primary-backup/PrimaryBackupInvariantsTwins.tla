-------------------- MODULE PrimaryBackupInvariantsTwins --------------------
(***************************************************************************)
(* Wrong versions that PrimaryBackupInvariants rejects with two nodes and  *)
(* one failover.                                                           *)
(***************************************************************************)
EXTENDS MCPrimaryBackup

\* The old and the new primary share an epoch.
PromoteInSameEpoch(n) ==
  /\ MayRemove(view.primary)
  /\ n \in view.backups
  /\ view' = [view EXCEPT !.primary = n, !.backups = @ \ {n}]
  /\ msgs' = msgs \cup {NewView(view')}
  /\ UNCHANGED nodeVars

\* The sender may have dropped the entries since.
RcvAckOfAnyEpoch(n, m) ==
  /\ up[n]
  /\ m.type = "Ack" /\ m.to = n
  /\ m.length > acked[n][m.from]
  /\ acked' = [acked EXCEPT ![n][m.from] = m.length]
  /\ UNCHANGED <<view, known, log, commit, joining, waiting, up, msgs>>
=============================================================================
