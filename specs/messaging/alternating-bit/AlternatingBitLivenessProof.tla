--------------------- MODULE AlternatingBitLivenessProof --------------------
(***************************************************************************)
(* Proof that every accepted payload is delivered and acknowledged,        *)
(* however long the channels are.  The messages with the old bit are at    *)
(* the front of each channel.  Once they are gone, the next message that   *)
(* arrives brings progress.                                                *)
(***************************************************************************)
EXTENDS AlternatingBitInvariants

\* The place of the last message with the old bit, or 0.
LastOld(channel) ==
  LET old == {i \in 0..Len(channel) : i = 0 \/ channel[i].bit # bit}
  IN  CHOOSE i \in old : \A j \in old : j <= i

AllDeliveredRank == LastOld(Outbound)

\* The receiver answers an old message with an old acknowledgement.
AllAcknowledgedRank == <<accepted - delivered, LastOld(Outbound), LastOld(Inbound)>>

THEOREM Spec => []Inv /\ AllDelivered /\ AllAcknowledged

IsSmall == accepted <= 3 /\ Len(Outbound) <= 2 /\ Len(Inbound) <= 2
=============================================================================
