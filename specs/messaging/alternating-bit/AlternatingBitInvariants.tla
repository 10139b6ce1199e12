---------------------- MODULE AlternatingBitInvariants ----------------------
(***************************************************************************)
(* What each side and each channel can hold.  A wrong step breaks one of   *)
(* these invariants at once, long before a message is repeated or skipped. *)
(***************************************************************************)
EXTENDS AlternatingBit

Outbound == msgs["sender"]["receiver"]
Inbound  == msgs["receiver"]["sender"]

\* The sender sends nothing but data.
ChannelTypeOK == \A i \in DOMAIN Outbound : Outbound[i].type = "Data"

\* Each side flips its bit as it counts a message, and they take turns.
AtMostOneAhead ==
  IF bit = expected THEN waiting /\ accepted = delivered + 1
                    ELSE accepted = delivered

\* Nothing overtakes in a channel, so no old bit follows a new one.
IsSorted(c) == \A i, j \in DOMAIN c : i < j /\ c[i].bit = bit => c[j].bit = bit
OldBitsComeFirst == IsSorted(Outbound) /\ IsSorted(Inbound)

\* So a channel has no old bit left once the new one has come out of it.
OldBitsAreGone ==
  /\ bit # expected => \A i \in DOMAIN Outbound : Outbound[i].bit = bit
  /\ ~ waiting => \A i \in DOMAIN Inbound : Inbound[i].bit = bit

\* The receiver acknowledges only what it has delivered.
NoEarlyAck == bit = expected => \A i \in DOMAIN Inbound : Inbound[i].bit # bit

\* What has the sender's bit was sent since the last flip.
BitTellsPayload ==
  \A i \in DOMAIN Outbound :
    Outbound[i].bit = bit => Outbound[i].payload = accepted

Inv ==
  /\ TypeOK /\ ChannelTypeOK /\ AtMostOneAhead /\ OldBitsComeFirst
  /\ OldBitsAreGone /\ NoEarlyAck /\ BitTellsPayload

=============================================================================
