----------------------- MODULE PrimaryBackupInvariants ----------------------
(***************************************************************************)
(* What the invariants of PrimaryBackupProof say about the present state,  *)
(* without a history.  A wrong step breaks them long before a failover     *)
(* loses a write.                                                          *)
(***************************************************************************)
EXTENDS PrimaryBackup

EpochOf(n) == known[n].epoch
IsPrimary(n) == known[n].primary = n
Sent(type) == {m \in msgs : m.type = type}

-----------------------------------------------------------------------------
\* An epoch has one primary, and one log.

Views ==
  {view} \cup {known[n] : n \in Node}
    \cup {m.view : m \in Sent("NewView") \cup Sent("Entries")}

\* The authority numbers its views, and the primary is the first to get one.
OneViewPerEpoch ==
  /\ \A v, w \in Views : v.epoch <= view.epoch /\ (v.epoch = w.epoch => v = w)
  /\ \A m \in Sent("NewView") : m.to = m.view.primary
  /\ \A n \in Node : EpochOf(n) <= EpochOf(known[n].primary)

\* Only the primary sends entries, and its log only grows during the epoch.
EntriesAreOfPrimary ==
  \A m \in Sent("Entries") :
    /\ m.from = m.view.primary /\ m.to # m.from
    /\ m.view.epoch <= EpochOf(m.from)
    /\ m.view.epoch = EpochOf(m.from) => IsPrefix(m.log, log[m.from])

\* So the epoch and the index of an entry determine the log up to it.
LogsMatch ==
  \A n, k \in Node : \A i \in DOMAIN log[n] \cap DOMAIN log[k] :
    /\ log[n][i].epoch <= EpochOf(n)
    /\ log[n][i].epoch = log[k][i].epoch => \A j \in 1..i : log[n][j] = log[k][j]

\* A primary answers in order, and drops its clients when it stops leading.
ClientsWaitAtPrimary ==
  \A n \in Node : \A i \in waiting[n] : up[n] /\ IsPrimary(n) /\ i > commit[n]

OneLogPerEpoch ==
  OneViewPerEpoch /\ EntriesAreOfPrimary /\ LogsMatch /\ ClientsWaitAtPrimary

-----------------------------------------------------------------------------
\* What a node has sent or counted is true.

HasStored(n, e, length) ==
  EpochOf(n) > e \/ (EpochOf(n) = e /\ Len(log[n]) >= length)

\* A node stores before it confirms, and that counts only in the same epoch.
ConfirmedIsStored ==
  /\ \A m \in Sent("Ack") : HasStored(m.from, m.epoch, m.length)
  /\ \A n, b \in Node :
       acked[n][b] # Unknown => HasStored(b, EpochOf(n), acked[n][b])

\* The authority may admit a proposed node at any time.  So the node has
\* caught up, and the primary waits for it from then on.
ProposedAreInSync ==
  /\ \A m \in Sent("Join") :
       /\ m.epoch <= EpochOf(m.from)
       /\ m.epoch = EpochOf(m.from) => m.node \in joining[m.from]
  /\ \A n \in Node : \A b \in joining[n] :
       /\ IsPrimary(n) /\ HasStored(b, EpochOf(n), 0)
       /\ Synchronous /\ known[n] = view => HasAcknowledged(b)

ClaimsAreTrue == ConfirmedIsStored /\ ProposedAreInSync

-----------------------------------------------------------------------------
\* Only a later epoch takes anything from a disk; a crash does not.
EpochsOnlyAdd ==
  [][\A n \in Node : EpochOf(n)' <= EpochOf(n) =>
       /\ known'[n] = known[n] /\ IsPrefix(log[n], log'[n])
       /\ commit[n] <= commit'[n] /\ joining[n] \subseteq joining'[n]]_vars
=============================================================================
