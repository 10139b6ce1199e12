----------------------------- MODULE OutboxProof ----------------------------
(***************************************************************************)
(* Only committed rows take effect, at most once and in order, for any     *)
(* number of transactions.  The relay sends a row only when all committed  *)
(* rows before it are marked, and a row is marked only after its effect.   *)
(***************************************************************************)
EXTENDS Outbox

\* Both sequences grow in the same step.
RowsTypeOK == Len(before) = Len(transactions)

\* What had committed when a row was inserted is older, and stays committed.
BeforeIsOlder ==
  \A n \in DOMAIN before : \A k \in before[n] : k < n /\ k \in Committed

\* The receiver writes an effect and its number in one transaction.
InboxIsApplied == inbox = Applied

\* It acknowledges only after that, and a mark needs the acknowledgement.
MarkedIsInInbox ==
  /\ \A m \in msgs : m.type = "Ack" => m.number \in inbox
  /\ marked \subseteq inbox

\* The relay takes the oldest committed row that has no mark.
SentInTurn ==
  \A m \in msgs : m.type = "Data" =>
    m.number \in Committed /\ before[m.number] \subseteq marked

Inv ==
  /\ TypeOK /\ RowsTypeOK /\ BeforeIsOlder /\ InboxIsApplied
  /\ MarkedIsInInbox /\ SentInTurn

THEOREM Spec => /\ [](Inv /\ AtMostOnce /\ OnlyCommitted /\ InOrder)
                /\ MessageOnCommitSpec
=============================================================================
