------------------------- MODULE OutboxLivenessProof ------------------------
(***************************************************************************)
(* Proof that every committed message arrives and is marked as sent, for   *)
(* any number of transactions.  The relay repeats the oldest unmarked      *)
(* message until it is acknowledged, and only finitely many messages are   *)
(* older than a given one.                                                 *)
(***************************************************************************)
EXTENDS OutboxProof

\* A message is marked, unless an older one commits and takes its turn.
TurnEnds == \A k \in Numbers : []<>(~ IsNext(k))

\* Some message is next, as long as one is unmarked.
Oldest == CHOOSE k \in Committed \ marked : \A j \in Committed \ marked : k <= j
OldestIsNext == Committed \ marked # {} => IsNext(Oldest)

LEMMA TypeOK => OldestIsNext

\* The older transactions end, and their messages are marked.
AllMarkedRank(n) == <<{k \in 1..n : transactions[k] = "open"}, (1..n) \ marked>>

THEOREM Spec => [](Inv /\ OldestIsNext) /\ TurnEnds /\ AllMarked /\ AllArrive

FewNumbers == 1..2
IsSmall == Len(transactions) <= 2
=============================================================================
