---------------------- MODULE GlobalSnapshotInvariants ----------------------
(***************************************************************************)
(* What holds of a snapshot while it is still being taken.  Conserved      *)
(* speaks only of one that is complete everywhere, many steps later.       *)
(***************************************************************************)
EXTENDS GlobalSnapshot

\* Messages travel only on channels that exist.
ChannelsAreUsedRightly ==
  \A p, q \in Process : \A i \in DOMAIN msgs[p][q] :
    q \in To[p] /\ msgs[p][q][i].from = p /\ msgs[p][q][i].to = q

MarkersIn(channel, s) ==
  Len(SelectSeq(channel, LAMBDA m : m.type = "Marker" /\ m.snapshot = s))

\* A process puts one marker into each channel as it records its state, and
\* nothing but the receipt of that marker closes the channel.
OneMarkerPerChannel ==
  \A s \in Snapshot, p \in Process : \A q \in To[p] :
    LET taken == IF Has(q, s) /\ p \notin recorded[q][s].open THEN 1 ELSE 0
    IN  MarkersIn(msgs[p][q], s) + taken = IF Has(p, s) THEN 1 ELSE 0

MarkersAreAccountedFor == ChannelsAreUsedRightly /\ OneMarkerPerChannel

=============================================================================
